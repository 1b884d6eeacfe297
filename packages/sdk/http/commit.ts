import { HoldfastError, invalid } from "../core/errors.ts";
import { asksForCorrection } from "../runs/results/response-rule.ts";
import { type Hold, strictestOf } from "./claim.ts";
import { isCorrectable } from "./key-reuse.ts";
import { withOuter } from "./nesting.ts";
import { repeatsAfterCutOff, type StoredOutcome } from "./remember.ts";
import { INTERRUPTED, type Kept, type StoredResponse, withheld } from "./stored-response.ts";

// `commit` doesn't send a request. The store already knows the run started, and treats a run with no recorded end as
// interrupted. Only this process could release the key, and it does so only in `settle`.

export function commit(hold: Hold): void {
  // A request keeps exposing its latest wrapper's run, so `hold` may belong to an inner wrapper that has already
  // responded. In that case, outer code made this call, so commit the nearest outer run that hasn't ended.
  const running = withOuter(hold.outer).find(({ ending }) => !ending);
  if (running && (hold.ending || hold.isAnswered())) commit(running);
  else checkCommit(hold);
  hold.isCommitted = true;
}

function checkCommit(hold: Hold): void {
  // The key can't be protected if another wrapped handler ran for this request. On a retry, that handler's wrapper may
  // replay its response, and this wrapper would then look for its key under a different name.
  if (hold.hasSibling)
    throw invalid(
      "commit() can't protect a request that goes to multiple handlers, each with its own wrapper. Wrap the " +
        "handler that calls them, and call commit() there.",
    );
  // Leave out the `remember` functions in `hold.joined`. They belong to inner wrappers, and after a crash, the retry
  // reaches this wrapper before any of them.
  if (repeatsAfterCutOff(strictestOf(hold.remembers)))
    throw invalid(
      'commit() prevents reruns, but your "remember" option returns false for a 500, which allows a rerun after a ' +
        'crash. Remove one or the other. If nested wrappers share a scope, the outer one\'s "remember" applies.',
    );
  hold.run.signal.throwIfAborted();
  if (hold.ending === "reusable")
    throw new HoldfastError(
      "lost",
      "commit() was called too late: an earlier response freed the idempotency key for retries. Don't start the work.",
    );
}

export function remembers(hold: Hold, response: Response): boolean {
  return hold.isCommitted ?? strictestOf([...hold.remembers, ...hold.joined]).remember(response);
}

/**
 * Returns what to store for the key, or `undefined` to release it.
 *
 * @param fingerprint - The request's canonical fingerprint.
 */
export function settle(hold: Hold, verdict: StoredOutcome, fingerprint: string): StoredResponse | undefined {
  const kept = keptOf(hold, verdict);
  const stored = kept && toStored(kept, hold, fingerprint);
  hold.ending = stored && !isCorrectable(stored) ? "used" : "reusable";
  return stored;
}

function keptOf({ isCommitted, isSuperseded, run }: Hold, verdict: StoredOutcome): StoredOutcome {
  if (!isCommitted) return isSuperseded ? undefined : verdict;
  // An interrupted run is committed only by `join`, to report the crash.
  if (!verdict || run.interrupted) return INTERRUPTED;
  return isSuperseded ? withheld(verdict) : verdict;
}

/**
 * The fingerprint lets a corrected request reuse the key. Every Holdfast version rejects a corrected request when the
 * stored response has no fingerprint.
 */
function toStored(
  { mayHaveWorked, ...response }: Kept,
  { isCommitted }: Hold,
  fingerprint: string,
): StoredResponse {
  const forbidsCorrection = (isCommitted || mayHaveWorked) && asksForCorrection(response.status);
  return forbidsCorrection ? response : { ...response, fingerprint };
}
