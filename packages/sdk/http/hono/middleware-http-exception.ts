import type { Context } from "hono";
import { HTTPException } from "hono/http-exception";
import { Problem, type ProblemExtras, type RefusalCode } from "../problem-details.ts";

/**
 * The error thrown by the middleware. It extends Hono's `HTTPException`, so `app.onError` can change its format. By
 * default, the response is `application/problem+json` (RFC 9457).
 */
export class Refusal extends HTTPException {
  readonly code: RefusalCode;
  readonly #problem: Problem;

  constructor(code: RefusalCode, detail: string, extras: ProblemExtras = {}) {
    const problem = new Problem(code, detail, extras);
    super(problem.status, { res: problem.toResponse(), message: detail, cause: extras.cause });
    this.name = "Refusal";
    this.code = code;
    this.#problem = problem;
  }

  /** Returns a copy of this error with a documentation link. */
  describedBy(documentation: string | undefined): Refusal {
    return new Refusal(this.code, this.message, this.#problem.describedBy(documentation).extras);
  }
}

export function asRefusal(error: unknown): unknown {
  return error instanceof Problem ? new Refusal(error.code, error.message, error.extras) : error;
}

/** CORS headers, as set by an outer `cors()`. Without them, browsers don't let the page read any response. */
const CORS_HEADERS = /^(access-control-.*|vary)$/;

/**
 * Removes the context's response, so Hono doesn't merge its headers into the next response. Only the CORS headers stay
 * on the context. If there's no response yet, the context keeps all its headers.
 */
export function dropResponse(c: Context): void {
  if (!c.finalized) return;
  const { headers } = c.res;
  c.res = undefined;
  c.finalized = false;
  for (const [name, value] of headers) if (CORS_HEADERS.test(name)) c.header(name, value);
}

/**
 * Call it before responding in place of a handler that's still running. `c.header()` copies the response, which can throw
 * once that has been sent. A handler that did its work would then look as if it had failed.
 */
export function ignoreLateHeaderErrors(c: Context): void {
  const setHeader = c.header.bind(c);
  function header(...args: Parameters<typeof setHeader>): void {
    try {
      setHeader(...args);
    } catch (error) {
      if (!c.finalized) throw error;
    }
  }
  Object.defineProperty(c, "header", { value: header, configurable: true, writable: true });
}
