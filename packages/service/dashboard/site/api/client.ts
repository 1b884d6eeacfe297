import { systemClock } from "@holdfast/sdk";
import { randomToken } from "@holdfast/sdk/internal";
import type { ProblemBody } from "../../../protocol/index.ts";
import { syncClock } from "./server-clock.ts";

const REQUEST_TIMEOUT_MS = 15_000;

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
  get isRejection(): boolean {
    return this.status >= 400 && this.status < 500 && this.status !== 429 && this.code !== "unknown";
  }
}

export type QueryParams = Readonly<Record<string, string | number | undefined>>;

export function newRequestId(): string {
  return randomToken(systemClock);
}

export class Api {
  readonly #headers: Record<string, string>;
  readonly #onUnauthorized: (error: ApiError) => void;

  /** @param onUnauthorized - Called when the key is no longer valid. */
  constructor({ key, tenant }: Credentials, onUnauthorized: (error: ApiError) => void) {
    this.#headers = { authorization: `Bearer ${key}` };
    if (tenant !== "") this.#headers["holdfast-tenant"] = tenant;
    this.#onUnauthorized = onUnauthorized;
  }

  async get<T extends object>(path: string, query: QueryParams = {}, signal?: AbortSignal): Promise<T> {
    const requestedAt = Date.now();
    const body = await readJson<T>(
      await this.#fetch(withQuery(path, query), { signal: withTimeout(signal) }),
    );
    syncClock(body, requestedAt);
    return body;
  }

  /** @param requestId - Must be the same for every try of an action, so that the service performs it once. */
  async send<T>(requestId: string, method: "POST" | "DELETE", path: string, body?: object): Promise<T> {
    const response = await this.#fetch(path, {
      method,
      signal: withTimeout(),
      // A request that's sent as the page closes must still arrive.
      keepalive: true,
      headers: { "idempotency-key": requestId, ...(body && { "content-type": "application/json" }) },
      ...(body && { body: JSON.stringify(body) }),
    });
    return response.status === 204 ? (undefined as T) : readJson<T>(response);
  }

  /** Opens a stream of server-sent events. `EventSource` cannot send the key. */
  async open(path: string, query: QueryParams, lastEventId: string, signal: AbortSignal): Promise<Response> {
    return this.#fetch(withQuery(path, query), {
      signal,
      headers: {
        accept: "text/event-stream",
        ...(lastEventId === "" ? {} : { "last-event-id": lastEventId }),
      },
    });
  }

  async #fetch(path: string, init: RequestInit): Promise<Response> {
    let response: Response;
    try {
      // Use a relative URL, because a reverse proxy may mount the service under a subpath. Send cookies for SSO
      // proxies.
      response = await fetch(`.${path}`, {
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
    const isHtml = response.headers.get("content-type")?.startsWith("text/html");
    // The service never redirects or returns HTML, so this came from a proxy.
    if (response.type === "opaqueredirect" || (response.ok && isHtml)) throw proxySignInError();
    if (response.ok) return response;
    const error = await toApiError(response);
    if (error.code === "unknown" && (error.status === 401 || error.status === 403)) throw proxySignInError();
    if (error.status === 401) this.#onUnauthorized(error);
    throw error;
  }
}

/**
 * The error for when a proxy requires its own sign-in, possibly because the user's session with the proxy expired. The
 * API key is still valid.
 */
function proxySignInError(): ApiError {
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
const UNSAFE_PATH_SEGMENT = /(?:^|\/)\.{0,2}(?:\/|$)/;

export function buildResourcePath(resourceType: "locks" | "jobs", name: string): string {
  const encodedName = encodeURIComponent(name);
  if (!UNSAFE_PATH_SEGMENT.test(name)) return `/v1/${resourceType}/${encodedName}`;
  return `/v1/${resourceType}/-?${resourceType === "jobs" ? "job" : "name"}=${encodedName}`;
}

async function readJson<T>(response: Response): Promise<T> {
  try {
    return (await response.json()) as T;
  } catch {
    throw new ApiError(0, "unreachable", "The service's response was incomplete.");
  }
}

function withQuery(path: string, query: QueryParams): string {
  const parameters = new URLSearchParams();
  for (const [name, value] of Object.entries(query))
    if (value !== undefined && value !== "") parameters.set(name, String(value));
  return parameters.size === 0 ? path : `${path}${path.includes("?") ? "&" : "?"}${parameters}`;
}

function withTimeout(signal?: AbortSignal): AbortSignal {
  // Use a timer instead of `AbortSignal.timeout`. That signal can be garbage-collected before it fires if only
  // `AbortSignal.any` references it.
  const timeoutController = new AbortController();
  setTimeout(
    () => timeoutController.abort(new DOMException("signal timed out", "TimeoutError")),
    REQUEST_TIMEOUT_MS,
  );
  return signal === undefined
    ? timeoutController.signal
    : AbortSignal.any([signal, timeoutController.signal]);
}

async function toApiError(response: Response): Promise<ApiError> {
  const retryAfterSeconds = Number(response.headers.get("retry-after") ?? Number.NaN);
  const retryAfterMs = Number.isFinite(retryAfterSeconds) ? retryAfterSeconds * 1000 : undefined;
  const problemBody = (await response.json().catch(() => null)) as Partial<ProblemBody> | null;
  const problemText =
    problemBody?.detail ?? problemBody?.title ?? `The service returned HTTP ${response.status}.`;
  return new ApiError(response.status, problemBody?.code ?? "unknown", problemText, retryAfterMs);
}
