import type { Context, Env, MiddlewareHandler, Next } from "hono";
import type { StatusCode } from "hono/utils/http-status";
import type { OnceCall } from "../../once/options.ts";
import { createGuard, type Guard } from "../guard.ts";
import { findInnerRequest, noteAnswer } from "../nesting.ts";
import type { RequestRules } from "../options.ts";
import { type IdempotentRun, setRun } from "../run.ts";
import { withheld } from "../stored-response.ts";
import { type DefaultStoreOptions, platformOf, type StoreOptions } from "./connection.ts";
import { type Handling, startHandling } from "./follow/handling.ts";
import { readHeaders } from "./follow/late-headers.ts";
import { realContext } from "./follow/mounted.ts";
import { asRefusal, dropAnswer, Refusal } from "./refusal.ts";
import { chooseWhatToStore } from "./remember.ts";
import { readBody } from "./request-body.ts";

/** The store for responses, and how requests are identified. */
export type IdempotencyOptions<E extends Env = Env> = RequestRules<[c: Context<E>]> &
  (
    | StoreOptions<E>
    | DefaultStoreOptions<E>
    | {
        /** An existing `once` of `holdfast/once` instead of a store. */
        readonly once: (c: Context<E>) => OnceCall;
        readonly store?: undefined;
      }
  );

/** The variables in `c.var` for handlers behind {@link idempotency}. */
export interface IdempotencyVariables {
  /** `undefined` for requests without a key. */
  idempotency: IdempotentRun | undefined;
}

/**
 * Runs each request with an `Idempotency-Key` once (draft-ietf-httpapi-idempotency-key-header). Repeated requests get
 * the status, body and headers of the first response, with `Idempotent-Replayed: true`. Once the handler has
 * begun, only its own response can free the key. A request that was cut off, as by a crash, is not repeated.
 *
 * After a 400 or 422, such as that of a validator, a corrected request may use the key. The response of any middleware
 * behind this one is treated like the handler's.
 *
 * Add it after the middleware that authenticates the caller. GET, HEAD and OPTIONS are passed on unchanged; for PUT and
 * DELETE the key is optional.
 *
 * It throws a {@link Refusal}, which Hono returns as a problem (RFC 9457) unless `app.onError` changes that:
 *
 * - 400 without a valid key
 * - 401 if the caller is not known
 * - 409 with Retry-After while the first request runs, and 409 if its response was not stored
 * - 413 if the request is too large
 * - 422 if the key was used for another request
 * - 503 if the store is unavailable or the lease was lost
 * - 504 after `timeoutMs`
 *
 * @throws HoldfastError `invalid-argument` for invalid options.
 * @example
 * ```ts
 * app.post("/payments", idempotency({ store, scope: (c) => c.var.userId }), (c) => pay(c));
 * ```
 */
export function idempotency<E extends Env = Env>(
  options: IdempotencyOptions<E> = {},
): MiddlewareHandler<E & { Variables: IdempotencyVariables }> {
  const guard = createGuard<[c: Context<E>]>("idempotency", options as RequestRules<[c: Context<E>]>);

  return async (given, next) => {
    try {
      return await handle(guard, realContext(given) as unknown as Context<E>, next);
    } catch (error) {
      throw error instanceof Refusal ? error.describedBy(options.documentation) : asRefusal(error);
    }
  };
}

async function handle<E extends Env>(
  guard: Guard<[c: Context<E>]>,
  c: Context<E>,
  next: Next,
): Promise<Response | undefined> {
  const variables = c as unknown as Context<{ Variables: IdempotencyVariables }>;
  const wasAnswered = c.finalized;
  let handling: Handling | undefined;
  let choice: { readonly bodyError?: unknown } = {};

  const outcome = await guard({
    request: c.req.raw,
    args: [c],
    platform: platformOf(c),
    enclosing: variables.get("idempotency"),
    readBody: (limits) => readBody(c, limits),
    isAnswered: () => c.finalized && !wasAnswered,
    start(run, rules) {
      variables.set("idempotency", run);
      setRun(c.req.raw, run);
      const inherited = readHeaders(c);
      handling = startHandling(c, next);
      const verdict = handling.ended.then(async (end) => {
        const isOfOtherRoute = c.finalized && findInnerRequest(c.res, guard, c.req.raw) === "another route";
        const chosen = await chooseWhatToStore(c, end, { ...rules, inherited }, run.signal);
        choice = chosen;
        return isOfOtherRoute && chosen.stored ? withheld(chosen.stored) : chosen.stored;
      });
      return { verdict, mustNotWait: handling.answeredEarly, abandon: () => void dropAnswer(c) };
    },
  });
  if (typeof outcome !== "string") {
    const response = c.finalized ? outcome : withEarlierHeaders(c, outcome);
    noteAnswer(response, guard, c.req.raw);
    return response;
  }
  await (outcome === "unguarded" ? next() : handling?.returned);
  if ("bodyError" in choice) throw choice.bodyError;
  if (handling && c.finalized) noteAnswer(c.res, guard, c.req.raw);
  return undefined;
}

/** Adds the headers that middleware in front has set. As in the first response, those of the handler replace them. */
function withEarlierHeaders(c: Context, response: Response): Response {
  for (const [name, value] of response.headers) c.header(name, value);
  return c.newResponse(response.body, response.status as StatusCode);
}
