import { isResponse } from "../runs/results/response-rule.ts";
import type { Hold } from "./claim.ts";
import { type Remember, repeatsAfterCutOff } from "./remember.ts";
import type { RequestHead } from "./request.ts";
import { interruptedProblem } from "./stored-response.ts";

// An app and its route may both be wrapped. A replay of the outer wrapper would skip the inner one, whose scope may tell
// more callers apart. So the innermost wrapper decides, and those around it remember nothing of the request. Only if it
// has the very same scope and key does it join the wrapper around it. Either way, the stricter `remember` wins.

/** Returns a hold and all those around it. */
export function withOuter(hold: Hold | undefined): Hold[] {
  return hold ? [hold, ...withOuter(hold.outer)] : [];
}

export function supersede(hold: Hold | undefined): void {
  for (const each of withOuter(hold)) each.isSuperseded = true;
}

/** Returns the rule that remembers a response if this wrapper or one around it does. */
export function stricterRemember(own: Remember, outer: Hold | undefined): Remember {
  const rules = outer ? [own, outer.remember, ...outer.joined] : [own];
  return (response) => rules.some((rule) => rule(response));
}

/**
 * Leaves the request to the wrapper around this one.
 *
 * @throws Problem 409 if that wrapper repeats a request after a crash, and this one does not.
 */
export function join(outer: Hold, remember: Remember): void {
  outer.joined.push(remember);
  if (!outer.run.interrupted || repeatsAfterCutOff({ remember })) return;
  outer.isCommitted = true;
  throw interruptedProblem();
}

/** Two scopes may return the same text for different callers, so wrappers that share a key never share a name. */
export function nameFor(hash: string, key: string, outer: Hold | undefined): string {
  const depth = withOuter(outer).filter((each) => each.key === key).length;
  return `http:${hash}${":inner".repeat(depth)}`;
}

// A fetch handler may pass on a copy of its request, which has no run. Then only the answer shows the inner wrapper.

interface Answered {
  readonly wrapper: object;
  readonly header: string | null;
  readonly method: string;
  readonly url: string;
}

const answers = /* @__PURE__ */ new WeakMap<object, Answered>();

/** Middleware that adds a header makes a new response with the same body. */
function coreOf(answer: unknown): object {
  return Object(isResponse(answer) ? (answer.body ?? answer) : answer);
}

/** @param answer - What the wrapper returns or throws for a request with a key. */
export function noteAnswer(answer: unknown, wrapper: object, { headers, method, url }: RequestHead): void {
  answers.set(coreOf(answer), { wrapper, header: headers.get("idempotency-key"), method, url });
}

/**
 * Returns whether another wrapper has given this answer for the same `Idempotency-Key`. If that wrapper had this request,
 * it supersedes the hold. If it had another one, the handler has called a second route, and its own key stays used.
 */
export function acceptInnerAnswer(
  answer: unknown,
  wrapper: object,
  request: RequestHead,
  hold: Hold,
): boolean {
  const given = answers.get(coreOf(answer));
  if (!given?.header || given.wrapper === wrapper) return false;
  if (given.header !== request.headers.get("idempotency-key")) return false;
  // A mounted app gets the end of the path.
  const hasSamePath = new URL(request.url).pathname.endsWith(new URL(given.url).pathname);
  if (hasSamePath && given.method === request.method) supersede(hold);
  return true;
}
