import { warnOnce } from "../core/warn-once.ts";
import type { OnceRun } from "../once/outcome-types.ts";
import { isResponse } from "../runs/results/classify-response.ts";
import type { IdempotentRun } from "./idempotent-handler-context.ts";
import type { RefusalCode } from "./problem-details.ts";
import {
  interruptedOutcome,
  lateOutcome,
  type OutcomeToStore,
  type ShouldStoreResponse,
  shouldReleaseKey,
} from "./response-storage-rules.ts";

// Once a handler starts, its key is used. This file holds every exception, except for the `remember` option.

export interface Claim {
  readonly wrapper: object;
  /** The function that identified the caller. */
  readonly scope: unknown;
  readonly caller: string | number;
  readonly key: string;
  /** The `once` key. */
  readonly name: string;
  readonly outer: GrantedKeyClaim | undefined;
}

/** A granted claim, whose handler runs. */
export interface GrantedKeyClaim extends Claim {
  readonly run: OnceRun;
  /** The `remember` functions of this wrapper and of inner wrappers that deferred to it. */
  readonly rememberFns: ShouldStoreResponse[];
  /** Set by `release()`, or when an inner wrapper takes over. */
  isReleased?: true;
  /** What an inner wrapper, such as `lockRoute`, reported about the work that it guards. */
  innerWork?: "started" | "finished" | "refused" | "interrupted";
  /** Whether an inner wrapper's `timeoutMs` has responded. */
  hasInnerTimeout?: true;
  /** What the last inner handler to settle returned, unless it threw. */
  innerResult?: unknown;
  /** The handlers of inner wrappers, which can outlive a timeout's response. These never reject. */
  readonly innerHandlers: Promise<unknown>[];
  /** Set once the outcome has been chosen. */
  hasEnded?: true;
}

/** Returns the claim and those that enclose it, except for any that have ended. The innermost comes first. */
export function activeKeyClaims(keyClaim: GrantedKeyClaim | undefined): GrantedKeyClaim[] {
  if (!keyClaim) return [];
  return [...(keyClaim.hasEnded ? [] : [keyClaim]), ...activeKeyClaims(keyClaim.outer)];
}

/** Frees the key in every wrapper, since an outer one would otherwise keep the retry from reaching the handler. */
export function releaseKeyClaims(keyClaim: GrantedKeyClaim | undefined): void {
  for (const activeClaim of activeKeyClaims(keyClaim)) activeClaim.isReleased = true;
}

/** Implements `run.release()`. Doesn't throw, because a late call often comes from an event listener. */
export function release(keyClaim: GrantedKeyClaim): void {
  if (!keyClaim.isReleased && activeKeyClaims(keyClaim).length === 0)
    warnOnce(
      "release() came after the response, so the idempotency key stays used. Call it before you respond.",
    );
  releaseKeyClaims(keyClaim);
}

/** Problems that can follow the start of the work. All others are refusals. */
const CODES_AFTER_START: readonly RefusalCode[] = ["lost", "timeout", "answer-not-kept"];

/** Tells the enclosing wrappers how far an inner one's work has come, or which problem it has responded with. */
export function reportInnerWork(
  keyClaim: GrantedKeyClaim | undefined,
  report: "started" | "finished" | "refused" | RefusalCode,
): void {
  const wasInterrupted = CODES_AFTER_START.some((code) => code === report);
  for (const activeClaim of activeKeyClaims(keyClaim)) {
    if (report === "timeout") activeClaim.hasInnerTimeout = true;
    if (wasInterrupted) activeClaim.innerWork = "interrupted";
    // Once some work may be done, a refusal no longer comes before it.
    else if (activeClaim.innerWork !== "interrupted" && activeClaim.innerWork !== "finished")
      activeClaim.innerWork = report === "started" || report === "finished" ? report : "refused";
  }
}

/** Keeps the key in progress until the handler settles, so that a retry isn't told to check too early. */
export function waitForInnerHandler(
  keyClaim: GrantedKeyClaim | undefined,
  handlerResult: Promise<unknown>,
): void {
  for (const activeClaim of activeKeyClaims(keyClaim)) {
    const noteResult = (innerResult: unknown) => Object.assign(activeClaim, { innerResult });
    activeClaim.innerHandlers.push(handlerResult.catch(() => {}).then(noteResult));
  }
}

/** Call it once the response is known. A refusal after that comes from a handler that has outlived a timeout. */
export function innerHandlersSettled(keyClaim: GrantedKeyClaim): Promise<unknown> {
  if (keyClaim.innerWork === "started") keyClaim.innerWork = "finished";
  return Promise.all(keyClaim.innerHandlers);
}

/** A response is stored if any of the claim's wrappers would store it. */
export function rulesOf({ rememberFns }: GrantedKeyClaim): { readonly remember: ShouldStoreResponse } {
  return {
    remember: (response) => rememberFns.some((remember) => !shouldReleaseKey(response, { remember })),
  };
}

/** Returns what to store for the key, or `undefined` to free it. */
export function endKeyClaim(keyClaim: GrantedKeyClaim, outcome: OutcomeToStore): OutcomeToStore {
  keyClaim.hasEnded = true;
  if (keyClaim.isReleased) return undefined;
  if (keyClaim.hasInnerTimeout && isResponse(keyClaim.innerResult))
    return lateOutcome({ response: keyClaim.innerResult }, rulesOf(keyClaim));
  if (keyClaim.innerWork === "interrupted") return interruptedOutcome(rulesOf(keyClaim));
  // A success means that some code caught the refusal and went on without the inner wrapper.
  if (keyClaim.innerWork === "refused" && outcome && outcome.status >= 400) return undefined;
  return outcome;
}

const keyClaimsByRun = /* @__PURE__ */ new WeakMap<IdempotentRun, GrantedKeyClaim>();

export function attachKeyClaim(run: IdempotentRun, keyClaim: GrantedKeyClaim): void {
  keyClaimsByRun.set(run, keyClaim);
}

export function getKeyClaim(run: IdempotentRun | undefined): GrantedKeyClaim | undefined {
  return run && keyClaimsByRun.get(run);
}
