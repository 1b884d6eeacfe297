import { HoldfastError, LockTimeoutError } from "../core/errors.ts";
import { ClosedError } from "../runs/graceful-shutdown.ts";

const PROBLEM_DEFINITIONS = {
  "key-missing": [400, "Idempotency-Key is missing"],
  "key-malformed": [400, "Idempotency-Key is malformed"],
  "caller-unknown": [401, "The caller is unknown"],
  "in-progress": [409, "A request is outstanding for this Idempotency-Key"],
  "answer-not-kept": [409, "The response for this Idempotency-Key was not stored"],
  "body-too-large": [413, "Content too large"],
  "key-reused": [422, "Idempotency-Key is already used"],
  held: [409, "The resource is locked by another request"],
  lost: [503, "The lock was lost"],
  unavailable: [503, "The lock store did not respond"],
  timeout: [504, "The request is taking too long"],
} as const;

/** Why a request was rejected or its response discarded. */
export type RefusalCode = keyof typeof PROBLEM_DEFINITIONS;

/** For routes that don't get their key from the header. */
const CUSTOM_KEY_TITLES: Partial<Record<RefusalCode, string>> = {
  "key-missing": "The request has no valid key",
  "key-malformed": "The request's key is malformed",
  "in-progress": "A request with this key is in progress",
  "answer-not-kept": "The response for this key was not stored",
  "key-reused": "The key was already used",
};

const MIN_RETRY_AFTER_S = 1;
/**
 * The maximum Retry-After, in seconds. The time left on a lease is a poor estimate of the wait: leases are renewed, and
 * a run usually ends long before its lease expires.
 */
const MAX_RETRY_AFTER_S = 5;

/** Fallback link for APIs that don't document the header. */
const IETF_DRAFT_URL = "https://datatracker.ietf.org/doc/draft-ietf-httpapi-idempotency-key-header/";

export interface ProblemExtras {
  readonly retryAfterS?: number;
  readonly cause?: unknown;
  readonly type?: string;
  readonly link?: string;
  /** Whether the route sets the `key` option. */
  readonly hasOwnKey?: boolean;
}

/** An error returned instead of the handler's response. Each adapter sends it using its framework's conventions. */
export class Problem extends Error {
  readonly code: RefusalCode;
  readonly extras: ProblemExtras;

  constructor(code: RefusalCode, detail: string, extras: ProblemExtras = {}) {
    super(detail);
    this.code = code;
    this.extras = extras;
  }

  get status() {
    return PROBLEM_DEFINITIONS[this.code][0];
  }

  describedBy(documentation: string | undefined, { hasOwnKey = false } = this.extras): Problem {
    const documentationLinks = documentation
      ? {
          link: documentation,
          type: documentation.includes("#") ? documentation : `${documentation}#${this.code}`,
        }
      : !hasOwnKey && { link: IETF_DRAFT_URL };
    return new Problem(this.code, this.message, { ...this.extras, ...documentationLinks, hasOwnKey });
  }

  /** Serializes as `application/problem+json` (RFC 9457). */
  toResponse(): Response {
    const { code, message: detail } = this;
    const { retryAfterS, type, link, hasOwnKey } = this.extras;
    const [status, defaultTitle] = PROBLEM_DEFINITIONS[code];
    const title = (hasOwnKey && CUSTOM_KEY_TITLES[code]) || defaultTitle;
    const body = { type: type ?? `urn:holdfast:problem:${code}`, title, status, code, detail };
    const headers = new Headers({
      "content-type": "application/problem+json",
      "content-language": "en",
      "cache-control": "no-store",
    });
    if (retryAfterS !== undefined) headers.set("retry-after", String(retryAfterS));
    if (link !== undefined) headers.set("link", `<${link}>; rel="describedby"; type="text/html"`);
    return new Response(JSON.stringify(body), { status, headers });
  }
}

/** @param busyCode - The code to use if another request holds the lock. */
export function toHttpProblem(error: unknown, busyCode: "in-progress" | "held"): unknown {
  if (error instanceof LockTimeoutError) {
    const retryAfterS = Math.min(
      Math.max(Math.ceil(error.freeInMs / 1000), MIN_RETRY_AFTER_S),
      MAX_RETRY_AFTER_S,
    );
    const detail =
      busyCode === "held"
        ? "Another request has the lock. Try again later."
        : "The first request with this key is still running. Try again later with the same key.";
    return new Problem(busyCode, detail, { retryAfterS, cause: error });
  }
  if (!(error instanceof HoldfastError)) return error;
  const retryExtras = { retryAfterS: MIN_RETRY_AFTER_S, cause: error };
  const lostMessage = "The request lost its lock before completing and may or may not have taken effect.";
  if (error.code === "lost") return new Problem("lost", lostMessage, retryExtras);
  if (error instanceof ClosedError)
    return new Problem("unavailable", "This server is shutting down.", retryExtras);
  if (error.code !== "unavailable") return error;
  return new Problem("unavailable", "The lock store could not be reached in time.", retryExtras);
}

/** Returns an empty response, with nginx's 499 status, if the client disconnected while waiting. */
export function responseIfDisconnected(
  { signal }: Pick<Request, "signal">,
  error: unknown,
): Response | undefined {
  return signal.aborted && error === signal.reason ? new Response(null, { status: 499 }) : undefined;
}
