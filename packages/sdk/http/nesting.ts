import { isResponse } from "../runs/results/response-rule.ts";
import { type Claim, type Hold, holdOf } from "./claim.ts";
import { type Remember, repeatsAfterCutOff } from "./remember.ts";
import type { RequestHead } from "./request.ts";
import { onceKeyOf } from "./request-key.ts";
import { idempotentRun } from "./run.ts";
import { INTERRUPTED, replay } from "./stored-response.ts";

// An app and its route can both be wrapped. A replay by the outer wrapper would skip the inner one, whose scope may
// distinguish more callers. The innermost wrapper therefore decides, and outer wrappers store nothing. Only if their
// scope and key are identical does the inner wrapper defer to the outer one. Either way, the key is kept if any
// `remember` would keep it.

export function withOuter(hold: Hold | undefined): Hold[] {
  return hold ? [hold, ...withOuter(hold.outer)] : [];
}

export function supersede(hold: Hold | undefined): void {
  for (const each of withOuter(hold)) each.isSuperseded = true;
}

/**
 * Defers to the outer wrapper.
 *
 * @throws Problem 409 if the outer wrapper reruns a request after a crash and this one doesn't.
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

/** Two scopes may return the same string for different callers, so wrappers that share a key never share a name. */
export function nameFor(hash: string, key: string, outer: Hold | undefined): string {
  const depth = withOuter(outer).filter((each) => each.key === key).length;
  return onceKeyOf(hash, depth);
}

/** A request object can be reused, starting fresh, once all its runs have ended. */
export function hasSibling({ outer }: Claim, request: RequestHead): boolean {
  const enclosing = withOuter(outer);
  const others = withOuter(holdOf(idempotentRun(request))).filter((hold) => !enclosing.includes(hold));
  return enclosing.some(({ ending }) => ending) || others.some(({ ending }) => !ending);
}

// If a handler forwards a copied or new request, only the response reveals the inner wrapper.

const responses = /* @__PURE__ */ new WeakMap<object, { wrapper: object; request: RequestHead }>();

/** Middleware that adds a header creates a new response with the same body. */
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
  // A mounted app sees a suffix of the path.
  const isCopy = method === request.method && new URL(request.url).pathname.endsWith(new URL(url).pathname);
  return isCopy ? "a copy" : "another route";
}
