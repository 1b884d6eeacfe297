import { HoldfastError, invalid } from "../core/errors.ts";
import { isCorrectableStatus } from "../runs/results/classify-response.ts";
import { combineRememberFns, type GrantedKeyClaim } from "./idempotency-key-claim.ts";
import { allowsCorrectedRequest } from "./idempotency-key-reuse.ts";
import { withOuterKeyClaims } from "./nested-wrappers.ts";
import { allowsRerunIfInterrupted, type OutcomeToStore } from "./response-storage-rules.ts";
import {
  INTERRUPTED_RESPONSE,
  type ResponseToStore,
  type StoredResponse,
  withheldResponse,
} from "./stored-response.ts";

// `commit` doesn't send a request. The store already knows the run started, and treats a run with no recorded end as
// interrupted. Only this process could release the key, and it does so only in `finalizeKeyClaim`.

export function commit(keyClaim: GrantedKeyClaim): void {
  // A request keeps exposing its latest wrapper's run, so `keyClaim` may belong to an inner wrapper that has already
  // responded. In that case, outer code made this call, so commit the nearest outer run that hasn't ended.
  const activeOuterKeyClaim = withOuterKeyClaims(keyClaim.outer).find(({ keyState }) => !keyState);
  if (activeOuterKeyClaim && (keyClaim.keyState || keyClaim.hasResponded())) commit(activeOuterKeyClaim);
  else assertCanCommit(keyClaim);
  keyClaim.isCommitted = true;
}

function assertCanCommit(keyClaim: GrantedKeyClaim): void {
  // The key can't be protected if another wrapped handler ran for this request. On a retry, that handler's wrapper may
  // replay its response, and this wrapper would then look for its key under a different name.
  if (keyClaim.hasSibling)
    throw invalid(
      "commit() can't protect a request that goes to multiple handlers, each with its own wrapper. Wrap the " +
        "handler that calls them, and call commit() there.",
    );
  // Leave out the `remember` functions in `keyClaim.joined`. They belong to inner wrappers, and after a crash, the
  // retry reaches this wrapper before any of them.
  if (allowsRerunIfInterrupted(combineRememberFns(keyClaim.rememberFns)))
    throw invalid(
      'commit() prevents reruns, but your "remember" option returns false for a 500, which allows a rerun after a ' +
        'crash. Remove one or the other. If nested wrappers share a scope, the outer one\'s "remember" applies.',
    );
  keyClaim.run.signal.throwIfAborted();
  if (keyClaim.keyState === "reusable")
    throw new HoldfastError(
      "lost",
      "commit() was called too late: an earlier response freed the idempotency key for retries. Don't start the work.",
    );
}

export function shouldStoreResponse(keyClaim: GrantedKeyClaim, response: Response): boolean {
  return (
    keyClaim.isCommitted ??
    combineRememberFns([...keyClaim.rememberFns, ...keyClaim.joined]).remember(response)
  );
}

/**
 * Returns what to store for the key, or `undefined` to release it.
 *
 * @param fingerprint - The request's canonical fingerprint.
 */
export function finalizeKeyClaim(
  keyClaim: GrantedKeyClaim,
  outcome: OutcomeToStore,
  fingerprint: string,
): StoredResponse | undefined {
  const responseToStore = resolveOutcome(keyClaim, outcome);
  const storedResponse = responseToStore && toStoredResponse(responseToStore, keyClaim, fingerprint);
  keyClaim.keyState = storedResponse && !allowsCorrectedRequest(storedResponse) ? "used" : "reusable";
  return storedResponse;
}

function resolveOutcome(
  { isCommitted, isSuperseded, run }: GrantedKeyClaim,
  outcome: OutcomeToStore,
): OutcomeToStore {
  if (!isCommitted) return isSuperseded ? undefined : outcome;
  // An interrupted run is committed only by `join`, to report the crash.
  if (!outcome || run.interrupted) return INTERRUPTED_RESPONSE;
  return isSuperseded ? withheldResponse(outcome) : outcome;
}

/**
 * The fingerprint lets a corrected request reuse the key. Every Holdfast version rejects a corrected request when the
 * stored response has no fingerprint.
 */
function toStoredResponse(
  { mayHaveWorked, ...response }: ResponseToStore,
  { isCommitted }: GrantedKeyClaim,
  fingerprint: string,
): StoredResponse {
  const forbidsCorrection = (isCommitted || mayHaveWorked) && isCorrectableStatus(response.status);
  return forbidsCorrection ? response : { ...response, fingerprint };
}
