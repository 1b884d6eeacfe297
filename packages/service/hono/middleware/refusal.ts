import type { Context } from "hono";
import { HTTPException } from "hono/http-exception";
import { HoldfastError, LockTimeoutError } from "../../../sdk/core/index.ts";

const REFUSALS = {
  "key-missing": [400, "Idempotency-Key is missing"],
  "key-malformed": [400, "Idempotency-Key is malformed"],
  "in-progress": [409, "A request is outstanding for this Idempotency-Key"],
  "answer-not-kept": [409, "The response for this Idempotency-Key was not stored"],
  "body-too-large": [413, "Content too large"],
  "key-reused": [422, "Idempotency-Key is already used"],
  held: [409, "The resource is locked by another request"],
  lost: [503, "The lock was lost"],
  unavailable: [503, "The lock store did not answer"],
  timeout: [504, "The request is taking too long"],
} as const;

/** Why a request was refused, or its response discarded. */
export type RefusalCode = keyof typeof REFUSALS;

const MIN_PAUSE_S = 1;
/** Runs usually end long before their lease, which is renewed. */
const MAX_PAUSE_S = 5;

/**
 * The error that the middleware throws: an `HTTPException` of Hono, so that `app.onError` can change its format. By
 * default, the response is `application/problem+json` (RFC 9457).
 */
export class Refusal extends HTTPException {
  readonly code: RefusalCode;
  readonly #extras: RefusalExtras;

  constructor(code: RefusalCode, detail: string, extras: RefusalExtras = {}) {
    const [status, title] = REFUSALS[code];
    const { retryAfterS, cause, type, link } = extras;
    const body = { type: type ?? `urn:holdfast:problem:${code}`, title, status, code, detail };
    const headers = new Headers({
      "content-type": "application/problem+json",
      "content-language": "en",
      "cache-control": "no-store",
    });
    if (retryAfterS !== undefined) headers.set("retry-after", String(retryAfterS));
    if (link !== undefined) headers.set("link", `<${link}>; rel="describedby"; type="text/html"`);
    super(status, { res: new Response(JSON.stringify(body), { status, headers }), message: detail, cause });
    this.name = "Refusal";
    this.code = code;
    this.#extras = extras;
  }

  /** Returns this refusal with a link to the page that explains it. */
  describedBy(documentation: string | undefined): Refusal {
    const links = documentation
      ? {
          link: documentation,
          type: documentation.includes("#") ? documentation : `${documentation}#${this.code}`,
        }
      : { link: DRAFT };
    return new Refusal(this.code, this.message, { ...this.#extras, ...links });
  }
}

/** The link for APIs without their own documentation of the header. */
const DRAFT = "https://datatracker.ietf.org/doc/draft-ietf-httpapi-idempotency-key-header/";

interface RefusalExtras {
  readonly retryAfterS?: number;
  readonly cause?: unknown;
  readonly type?: string;
  readonly link?: string;
}

/** @param busy - The code if another request has the lock. Errors that are not about the lock are returned unchanged. */
export function refusalFor(error: unknown, busy: "in-progress" | "held"): unknown {
  if (error instanceof LockTimeoutError) {
    const retryAfterS = Math.min(Math.max(Math.ceil(error.freeInMs / 1000), MIN_PAUSE_S), MAX_PAUSE_S);
    const detail =
      busy === "held"
        ? "Another request has the lock. Try again later."
        : "The first request with this key is still running. Try again later, with the same key.";
    return new Refusal(busy, detail, { retryAfterS, cause: error });
  }
  if (!(error instanceof HoldfastError)) return error;
  const again = { retryAfterS: MIN_PAUSE_S, cause: error };
  const lost = "The lock was lost before the request was completed, so it may or may not have taken effect.";
  if (error.code === "lost") return new Refusal("lost", lost, again);
  if (error.code !== "unavailable") return error;
  return new Refusal("unavailable", "The lock store could not be reached in time.", again);
}

/** Returns an empty response for a caller that has disconnected while it waited. The status 499 is that of nginx. */
export function responseToDisconnected({ req }: Context, error: unknown): Response | undefined {
  const { signal } = req.raw;
  return signal.aborted && error === signal.reason ? new Response(null, { status: 499 }) : undefined;
}

/** Browsers need these headers to show any response to the page. An outer `cors()` sets them. */
const FOR_BROWSERS = /^(access-control-.*|vary)$/;

/**
 * Removes the response from the context and returns it, since its headers would be added to the next one. CORS headers
 * are kept, and without a response all are.
 */
export function dropAnswer(c: Context): Response | undefined {
  if (!c.finalized) return undefined;
  const dropped = c.res;
  c.res = undefined;
  c.finalized = false;
  for (const [name, value] of dropped.headers) if (FOR_BROWSERS.test(name)) c.header(name, value);
  return dropped;
}
