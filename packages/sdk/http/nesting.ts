import { isResponse } from "../runs/results/response-rule.ts";
import type { RequestHead } from "./request.ts";
import type { IdempotentRun } from "./run.ts";

// An app and its route may both be wrapped. A replay of the outer wrapper would skip the inner one, whose scope may tell
// more callers apart. So the innermost wrapper decides, and those around it remember nothing of the request. Only if it
// has the very same scope and key does it leave the request to the wrapper around it.

/** The hold of one wrapper on one request. */
export interface Claim {
  /** Stands for the wrapper. */
  readonly wrapper: object;
  /** The function that has named the caller. `undefined`: the Authorization header. */
  readonly scope: unknown;
  readonly caller: string;
  readonly key: string;
  /** The key of `once`. */
  readonly name: string;
  readonly outer: Claim | undefined;
  /** Set if a wrapper further in has decided. */
  isSuperseded: boolean;
}

const claims = /* @__PURE__ */ new WeakMap<IdempotentRun, Claim>();

export function setClaim(run: IdempotentRun, claim: Claim): void {
  claims.set(run, claim);
}

export function claimOf(run: IdempotentRun | undefined): Claim | undefined {
  return run && claims.get(run);
}

/** Returns a claim and all those around it. */
export function withOuter(claim: Claim | undefined): Claim[] {
  return claim ? [claim, ...withOuter(claim.outer)] : [];
}

export function supersede(claim: Claim | undefined): void {
  for (const each of withOuter(claim)) each.isSuperseded = true;
}

/** Two scopes may return the same text for different callers, so wrappers that share a key never share a name. */
export function nameFor(hash: string, key: string, outer: Claim | undefined): string {
  const depth = withOuter(outer).filter((each) => each.key === key).length;
  return `http:${hash}${":inner".repeat(depth)}`;
}

// A fetch handler may pass on a copy of its request, which has no run. Then only the answer shows the inner wrapper.

const answers = /* @__PURE__ */ new WeakMap<object, { wrapper: object; header: string | null }>();

/** Middleware that adds a header makes a new response with the same body. */
function coreOf(answer: unknown): object {
  return Object(isResponse(answer) ? (answer.body ?? answer) : answer);
}

/** @param answer - What the wrapper returns or throws for a request with a key. */
export function noteAnswer(answer: unknown, wrapper: object, { headers }: RequestHead): void {
  answers.set(coreOf(answer), { wrapper, header: headers.get("idempotency-key") });
}

/** Whether another wrapper has given this answer to a request with the same `Idempotency-Key`. */
export function isInnerAnswer(answer: unknown, wrapper: object, { headers }: RequestHead): boolean {
  const given = answers.get(coreOf(answer));
  return !!given?.header && given.wrapper !== wrapper && given.header === headers.get("idempotency-key");
}
