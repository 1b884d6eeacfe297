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

const refusalsBeforeHandler = new WeakSet<Refusal>();

/**
 * Like `asRefusal`, for middleware that hasn't called `next`. Marks the error as thrown before the handler ran, so the
 * key is released no matter what response `onError` returns.
 */
export function refusalBeforeHandler(error: unknown): unknown {
  const refusal = asRefusal(error);
  if (refusal instanceof Refusal) refusalsBeforeHandler.add(refusal);
  return refusal;
}

export function isRefusalBeforeHandler(error: unknown): boolean {
  return error instanceof Refusal && refusalsBeforeHandler.has(error);
}

const skipStatusByContext = new WeakMap<Context, number>();

/** Like `refusalBeforeHandler`, for middleware that returns a response because the client is no longer waiting. */
export function skipHandler(c: Context, response: Response): Response {
  skipStatusByContext.set(c, response.status);
  return response;
}

/** Checks the response too, because a handler that calls `lockRoute` itself can ignore the result and continue. */
export function isHandlerSkipped(c: Context, handlerResponse: Response | undefined): boolean {
  return handlerResponse !== undefined && handlerResponse.status === skipStatusByContext.get(c);
}

/** CORS headers, as set by an outer `cors()`. Without them, browsers don't let the page read any response. */
const CORS_HEADERS = /^(access-control-.*|vary)$/;

/**
 * Removes and returns the context's response, so Hono doesn't merge its headers into the next response. Only the CORS
 * headers stay on the context. If there's no response yet, the context keeps all its headers.
 */
export function dropResponse(c: Context): Response | undefined {
  if (!c.finalized) return undefined;
  const droppedResponse = c.res;
  c.res = undefined;
  c.finalized = false;
  for (const [name, value] of droppedResponse.headers) if (CORS_HEADERS.test(name)) c.header(name, value);
  return droppedResponse;
}
