import type { ProblemBody } from "../../../protocol/index.ts";
import { setClock } from "./clock.ts";

const TIMEOUT_MS = 15_000;

/** Sent with every request. The key goes in a header because URLs end up in browser history and logs. */
export interface Credentials {
  readonly key: string;
  /** Empty for the operator's own locks. */
  readonly tenant: string;
}

/**
 * A failed request. `status` is 0 if the service didn't respond. `code` is `unknown` if the response came from
 * something other than the service, such as a proxy.
 */
export class ApiError extends Error {
  readonly status: number;
  readonly code: string;
  readonly retryAfterMs: number | undefined;

  constructor(status: number, code: string, message: string, retryAfterMs?: number) {
    super(message);
    this.name = "ApiError";
    this.status = status;
    this.code = code;
    this.retryAfterMs = retryAfterMs;
  }

  /** Whether the service itself rejected the request, so retrying won't help. */
  get isRefusal(): boolean {
    return this.status >= 400 && this.status < 500 && this.status !== 429 && this.code !== "unknown";
  }
}

export type Query = Readonly<Record<string, string | number | undefined>>;

export class Api {
  readonly #headers: Record<string, string>;
  readonly #refused: (error: ApiError) => void;

  /** @param refused - Called when the key is no longer valid. */
  constructor({ key, tenant }: Credentials, refused: (error: ApiError) => void) {
    this.#headers = { authorization: `Bearer ${key}` };
    if (tenant !== "") this.#headers["holdfast-tenant"] = tenant;
    this.#refused = refused;
  }

  async get<T extends object>(path: string, query: Query = {}, signal?: AbortSignal): Promise<T> {
    const askedAt = Date.now();
    const answer = await readJson<T>(await this.#fetch(withQuery(path, query), { signal: limited(signal) }));
    setClock(answer, askedAt);
    return answer;
  }

  async send<T>(method: "POST" | "DELETE", path: string, body?: object): Promise<T> {
    const answer = await this.#fetch(path, {
      method,
      signal: limited(),
      ...(body === undefined
        ? {}
        : { body: JSON.stringify(body), headers: { "content-type": "application/json" } }),
    });
    return answer.status === 204 ? (undefined as T) : readJson<T>(answer);
  }

  /** Opens a stream of server-sent events. `EventSource` cannot send the key. */
  async open(path: string, query: Query, lastEventId: string, signal: AbortSignal): Promise<Response> {
    return this.#fetch(withQuery(path, query), {
      signal,
      headers: {
        accept: "text/event-stream",
        ...(lastEventId === "" ? {} : { "last-event-id": lastEventId }),
      },
    });
  }

  async #fetch(path: string, init: RequestInit): Promise<Response> {
    let answer: Response;
    try {
      // Use a relative URL, because a reverse proxy may mount the service under a subpath. Send cookies for SSO
      // proxies.
      answer = await fetch(`.${path}`, {
        ...init,
        headers: { ...this.#headers, ...init.headers },
        cache: "no-store",
        credentials: "same-origin",
        redirect: "manual",
      });
    } catch (error) {
      if (init.signal?.aborted && init.signal.reason?.name === "AbortError") throw error;
      throw new ApiError(0, "unreachable", "The service isn't responding.");
    }
    const isPage = answer.headers.get("content-type")?.startsWith("text/html");
    // The service never redirects or returns HTML, so this came from a proxy.
    if (answer.type === "opaqueredirect" || (answer.ok && isPage)) throw signOnNeeded();
    if (answer.ok) return answer;
    const error = await toError(answer);
    if (error.code === "unknown" && (error.status === 401 || error.status === 403)) throw signOnNeeded();
    if (error.status === 401) this.#refused(error);
    throw error;
  }
}

/**
 * The error for when a proxy requires its own sign-in, possibly because the user's session with the proxy expired. The
 * API key is still valid.
 */
function signOnNeeded(): ApiError {
  return new ApiError(
    0,
    "sign-on",
    "The proxy in front of the service requires you to sign in. Reload this page to do so. Your API key stays saved.",
  );
}

/**
 * Matches names that must go in the query string, because proxies merge slashes and remove dot segments (even encoded
 * ones) in paths.
 */
const CHANGED_IN_PATHS = /(?:^|\/)\.{0,2}(?:\/|$)/;

export function buildPath(kind: "locks" | "jobs", name: string): string {
  const encoded = encodeURIComponent(name);
  if (!CHANGED_IN_PATHS.test(name)) return `/v1/${kind}/${encoded}`;
  return `/v1/${kind}/-?${kind === "jobs" ? "job" : "name"}=${encoded}`;
}

async function readJson<T>(answer: Response): Promise<T> {
  try {
    return (await answer.json()) as T;
  } catch {
    throw new ApiError(0, "unreachable", "The service's response was incomplete.");
  }
}

function withQuery(path: string, query: Query): string {
  const parameters = new URLSearchParams();
  for (const [name, value] of Object.entries(query))
    if (value !== undefined && value !== "") parameters.set(name, String(value));
  return parameters.size === 0 ? path : `${path}${path.includes("?") ? "&" : "?"}${parameters}`;
}

function limited(signal?: AbortSignal): AbortSignal {
  // Use a timer instead of `AbortSignal.timeout`. That signal can be garbage-collected before it fires if only
  // `AbortSignal.any` references it.
  const timeout = new AbortController();
  setTimeout(() => timeout.abort(new DOMException("signal timed out", "TimeoutError")), TIMEOUT_MS);
  return signal === undefined ? timeout.signal : AbortSignal.any([signal, timeout.signal]);
}

async function toError(answer: Response): Promise<ApiError> {
  const seconds = Number(answer.headers.get("retry-after") ?? Number.NaN);
  const retryAfterMs = Number.isFinite(seconds) ? seconds * 1000 : undefined;
  const problem = (await answer.json().catch(() => null)) as Partial<ProblemBody> | null;
  const problemText = problem?.detail ?? problem?.title ?? `The service returned HTTP ${answer.status}.`;
  const fields = (problem?.errors ?? []).map(({ field, detail }) => ` ${field} ${detail}.`).join("");
  return new ApiError(answer.status, problem?.code ?? "unknown", `${problemText}${fields}`, retryAfterMs);
}
