import { isResponse } from "../runs/results/response-rule.ts";
import { type Claim, type Hold, holdOf } from "./claim.ts";
import { type Remember, repeatsAfterCutOff } from "./remember.ts";
import type { RequestHead } from "./request.ts";
import { onceKeyOf } from "./request-key.ts";
import { idempotentRun } from "./run.ts";
import { INTERRUPTED, replay } from "./stored-response.ts";

// An app and its route can both be wrapped. Normally the innermost wrapper stores and replays the response, and outer
// wrappers store nothing. A replay by an outer wrapper would skip the inner one, whose scope may distinguish more
// callers.
//
// If both wrappers have the same scope and key, the inner one defers to the outer one instead. In both cases, the key
// is kept if any wrapper's `remember` would keep it.

export function withOuter(hold: Hold | undefined): Hold[] {
  return hold ? [hold, ...withOuter(hold.outer)] : [];
}

export function supersede(hold: Hold | undefined): void {
  for (const each of withOuter(hold)) each.isSuperseded = true;
}

/**
 * Lets the outer wrapper handle the key for an inner wrapper that has the same scope and key.
 *
 * @throws Problem 409 if the outer wrapper is rerunning the request after a crash and the inner one doesn't allow that.
 */
export async function join(
  outer: Hold,
  remember: Remember,
  request: RequestHead,
): Promise<Response | "unguarded"> {
  outer.joined.push(remember);
  if (!outer.run.interrupted || repeatsAfterCutOff({ remember })) return "unguarded";
  outer.isCommitted = true;
  return replay(INTERRUPTED, request);
}

/**
 * Returns the `once` key for a wrapper. Nested wrappers with the same idempotency key get different `once` keys,
 * because their scopes may return the same string for different callers.
 */
export function nameFor(hash: string, key: string, outer: Hold | undefined): string {
  const depth = withOuter(outer).filter((each) => each.key === key).length;
  return onceKeyOf(hash, depth);
}

/**
 * Whether this request object was also passed to a wrapper beside this one, rather than around it. Once all of a
 * request's runs have ended, the object can be reused and the earlier runs don't count.
 */
export function hasSibling({ outer }: Claim, request: RequestHead): boolean {
  const enclosing = withOuter(outer);
  const others = withOuter(holdOf(idempotentRun(request))).filter((hold) => !enclosing.includes(hold));
  return enclosing.some(({ ending }) => ending) || others.some(({ ending }) => !ending);
}

// A handler may pass a copied or new request to an inner wrapper. The outer wrapper can't detect that from its own
// request object, so this map records which wrapper produced each response.

const responses = /* @__PURE__ */ new WeakMap<object, { wrapper: object; request: RequestHead }>();

/**
 * Identifies a response by its body, if it has one. Middleware that adds a header creates a new response but keeps the
 * same body.
 */
function coreOf(answer: unknown): object {
  return Object(isResponse(answer) ? (answer.body ?? answer) : answer);
}

/** @param answer - What the wrapper returns or throws for a keyed request. */
export function recordResponse(answer: unknown, wrapper: object, request: RequestHead): void {
  responses.set(coreOf(answer), { wrapper, request });
}

/** If another wrapper produced this response for the same `Idempotency-Key`, returns the kind of request it handled. */
export function findInnerRequest(
  answer: unknown,
  wrapper: object,
  request: RequestHead,
): "a copy" | "another route" | undefined {
  const given = responses.get(coreOf(answer));
  if (!given || given.wrapper === wrapper || given.request === request) return undefined;
  const { headers, method, url } = given.request;
  const key = headers.get("idempotency-key");
  if (!key || key !== request.headers.get("idempotency-key")) return undefined;
  // Compare only the end of the path, because a mounted app doesn't see the prefix it's mounted under.
  const isCopy = method === request.method && new URL(request.url).pathname.endsWith(new URL(url).pathname);
  return isCopy ? "a copy" : "another route";
}
