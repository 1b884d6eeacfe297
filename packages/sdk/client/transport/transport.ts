import { raceTimeout } from "../../core/clock.ts";
import { hasCode, invalid } from "../../core/errors.ts";
import { platformFetch } from "../../core/store/http-request.ts";
import {
  type Clock,
  exchange,
  HoldfastError,
  type RetryPolicy,
  retryAfterMs,
  type TryFailure,
  type TryOutcome,
  withRetries,
} from "../../core/store/index.ts";
import { withExplanation } from "../../core/store/redact.ts";
import type { RunOptions } from "../../core/store/store.ts";
import {
  explanationOf,
  isFromProxy,
  isOutage,
  isTemporary,
  ownTitle,
  type Problem,
  problemError,
} from "./problems.ts";
import type { Tokens } from "./tokens.ts";

export interface Call {
  readonly method?: "GET" | "DELETE";
  /** Includes the query. */
  readonly path: string;
  readonly body?: object;
  readonly name?: string | undefined;
}

/** For errors, the body is a `Problem`. */
export interface ServiceResponse {
  readonly status: number;
  readonly body: Record<string, unknown> & Problem;
}

export type Transport = ReturnType<typeof createTransport>;

export interface TransportOptions {
  /** Ends with a slash. A relative URL stays a bare path if there's no browser page to resolve it against. */
  readonly url: string;
  readonly fetch: typeof globalThis.fetch;
  readonly tokens: Tokens;
  readonly tenant?: string | undefined;
  readonly timeoutMs: number;
  readonly retry: Required<RetryPolicy>;
  readonly clock: Clock;
  /** Requests must wait for this to resolve. */
  readonly ready?: Promise<void> | undefined;
}

export function createTransport({
  url,
  fetch,
  tokens,
  tenant,
  timeoutMs,
  retry,
  clock,
  ready,
}: TransportOptions) {
  /** True once any response has been read, which proves that CORS allows the page's origin. */
  let originAllowed = false;
  /**
   * True once the service itself has responded. That proves the URL is correct, so a later proxy response means an
   * outage.
   */
  let hasAnswered = false;
  /**
   * True if the last call failed with `unavailable`. While it's true, calls that don't wait for a lock skip their
   * retries, to let the service recover.
   */
  let unreachable = false;

  const buildHeaders = (token: string, call: Call): Record<string, string> => ({
    authorization: `Bearer ${token}`,
    ...(tenant !== undefined && { "holdfast-tenant": tenant }),
    ...(call.body && { "content-type": "application/json" }),
  });

  function resolveUrl({ path }: Call): string {
    if (url.startsWith("/"))
      throw invalid(
        `the relative url ${JSON.stringify(url)} only works in a page. On a server, pass an absolute URL to createClient, or use the client only in the browser.`,
      );
    return url + path;
  }

  const post = (call: Call, init: RequestInit) => fetch(resolveUrl(call), { ...postOf(call), ...init });

  async function getTokenWithin(limitMs: number, { signal }: RunOptions): Promise<string | TryFailure> {
    const token = ready ? ready.then(() => tokens.get()) : tokens.get();
    const failed: TryFailure = {
      retry: "network",
      text: "getToken failed, or did not return a token",
      isOutage: false,
    };
    const settled = token.catch(() => failed);
    const text = `getToken returned no token within ${Math.round(limitMs)} ms`;
    return (
      (await raceTimeout(clock, limitMs, settled, signal)) ?? { retry: "timeout", text, isOutage: false }
    );
  }

  async function tryOnce<T>(
    call: Call,
    options: RunOptions,
    read: (answer: ServiceResponse) => T | undefined,
    limitMs: number,
    mayRefresh: boolean,
  ): Promise<TryOutcome<T>> {
    const startedAt = clock.now();
    const to = resolveUrl(call);
    const token = await getTokenWithin(limitMs, options);
    if (typeof token !== "string") return token;
    options.onSend?.();
    const leftMs = () => limitMs - (clock.now() - startedAt);
    const asked = call.body && JSON.stringify(call.body);
    const method = call.method ?? "POST";
    const send: typeof fetch = (input, init) => fetch(input, { ...init, method, body: asked ?? null });
    const sent = await exchange(clock, send, to, buildHeaders(token, call), asked ?? "", leftMs(), options);
    if ("retry" in sent) return sent;

    originAllowed = true;
    const { status, headers, text } = sent;
    const body = parseJson(text) ?? {};
    // On a 403 for a lock, try a fresh token. It may grant access that this token lacks, such as to a new document.
    const lacksName = status === 403 && call.name !== undefined;
    const hasNextToken = lacksName
      ? mayRefresh && (await raceTimeout(clock, leftMs(), tokens.replace(), options.signal))
      : status === 401 && tokens.refuse(token);
    if (hasNextToken && mayRefresh)
      // Skip `onSend` for the retry, because the rejected request had no effect and leaves nothing to withdraw.
      return tryOnce(call, { ...options, onSend() {} }, read, leftMs(), false);
    if (isTemporary(status, body))
      return {
        retry: "status",
        text: withExplanation(`HTTP ${status}${ownTitle(body)}`, explanationOf(body, text)),
        isOutage: isOutage(status, body),
        afterMs: retryAfterMs(headers.get("retry-after"), clock),
      };
    const isSuccess = status >= 200 && status < 300;
    const result = isSuccess || status === 409 ? read({ status, body }) : undefined;
    hasAnswered ||= result !== undefined || ownTitle(body) !== "";
    if (result !== undefined) return { answer: result };
    if (isSuccess)
      return { retry: "network", text: "the response is not from a lock service", isOutage: false };
    if (hasAnswered && isFromProxy(status, body))
      return {
        retry: "status",
        text: withExplanation(`a different server responded (HTTP ${status})`, explanationOf(body, text)),
        isOutage: true,
      };
    throw problemError(status, body, call.name, text);
  }

  return {
    url,
    /**
     * Sends a request, and retries until `read` accepts the response. `read` receives successful responses and
     * conflicts (409). It must return `undefined` for anything that the service wouldn't send. This method rejects with
     * the same errors as a store's `run`.
     */
    async call<T>(
      call: Call,
      options: RunOptions,
      read: (answer: ServiceResponse) => T | undefined,
    ): Promise<T> {
      const run = unreachable && !options.patienceMs ? { ...options, retryWhile: () => false } : options;
      /** Whether CORS may have blocked the last try. Browsers report that as an immediate network error. */
      let mayBeRefused = false;
      try {
        const answer = await withRetries(clock, retry, timeoutMs, run, async (limitMs) => {
          const outcome = await tryOnce(call, run, read, limitMs, true);
          mayBeRefused = !originAllowed && "retry" in outcome && outcome.retry === "network";
          return outcome;
        });
        unreachable = false;
        return answer;
      } catch (error) {
        if (!options.signal?.aborted) unreachable = hasCode(error, "unavailable");
        const origin = mayBeRefused && !options.signal?.aborted ? await refusedOrigin(fetch, url) : undefined;
        if (origin === undefined) throw error;
        throw new HoldfastError(
          "unavailable",
          `the lock service does not allow requests from ${origin}: add this origin to its allowedOrigins (HOLDFAST_ALLOWED_ORIGINS).`,
          { cause: error },
        );
      }
    },
    async open(call: Call, signal: AbortSignal): Promise<Response> {
      for (let tries = 1; ; tries++) {
        const token = await getTokenWithin(timeoutMs, { signal });
        if (typeof token !== "string") throw new Error(token.text);
        const headers = { ...buildHeaders(token, call), accept: "text/event-stream" };
        const response = await post(call, { headers, signal });
        hasAnswered ||= response.headers.get("content-type")?.startsWith("text/event-stream") === true;
        if (response.status !== 401 || !tokens.refuse(token) || tries > 1) return response;
        await response.body?.cancel();
      }
    },
    /** Returns `fetch` arguments for another thread, or `undefined` if there's no token or `fetch` is custom. */
    prepare(call: Call): { readonly url: string; readonly init: RequestInit } | undefined {
      const token = tokens.current;
      if (token === undefined || fetch !== platformFetch) return undefined;
      return { url: resolveUrl(call), init: { ...postOf(call), headers: buildHeaders(token, call) } };
    },
    /** Sends a request that outlives the page, if a token is available. Failures are ignored. */
    async beacon(call: Call): Promise<void> {
      const token = tokens.current;
      if (token === undefined) return;
      try {
        await post(call, { headers: buildHeaders(token, call), keepalive: true });
      } catch {}
    },
  };
}

function postOf({ body }: Call): RequestInit {
  return { method: "POST", body: JSON.stringify(body), redirect: "manual" };
}

export function parseJson(text: string): Record<string, unknown> | undefined {
  try {
    const value: unknown = JSON.parse(text);
    return typeof value === "object" && value !== null ? (value as Record<string, unknown>) : undefined;
  } catch {
    return undefined;
  }
}

const PROBE_MS = 3000;

/**
 * Returns the page's origin if the service's CORS policy blocks it. A blocked request looks like a network failure, so
 * this sends a `no-cors` request, which succeeds if the service is reachable.
 */
async function refusedOrigin(fetch: typeof globalThis.fetch, url: string): Promise<string | undefined> {
  const origin = globalThis.location?.origin;
  if (!origin || origin === new URL(url).origin) return undefined;
  try {
    const { type } = await fetch(`${url}healthz`, { mode: "no-cors", signal: AbortSignal.timeout(PROBE_MS) });
    return type === "opaque" ? origin : undefined;
  } catch {
    return undefined;
  }
}
