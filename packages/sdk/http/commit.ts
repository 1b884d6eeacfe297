import { HoldfastError, invalid } from "../core/errors.ts";
import { asksForCorrection } from "../runs/results/response-rule.ts";
import { type Hold, strictestOf } from "./claim.ts";
import { isCorrectable } from "./key-reuse.ts";
import { withOuter } from "./nesting.ts";
import { repeatsAfterCutOff, type Verdict } from "./remember.ts";
import { INTERRUPTED, type Kept, type StoredResponse, withheld } from "./stored-response.ts";

// `commit` needs no request: the store already knows that the run has begun, and a run that records no end counts as cut
// off. So only this process could free the key, and `settle` is the one place where it does.

/** The `commit` of a run. */
export function commit(hold: Hold): void {
  // A request shows the run of its latest wrapper, also to the code that goes on after that wrapper has answered.
  const running = withOuter(hold.outer).find(({ ending }) => !ending);
  if (running && (hold.ending || hold.isAnswered())) commit(running);
  else checkCommit(hold);
  hold.isCommitted = true;
}

function checkCommit(hold: Hold): void {
  // The other wrapper may replay in the next try, and then this one would look for its key under another name.
  if (hold.hasSibling)
    throw invalid(
      "commit() cannot protect a request that is passed to several wrapped handlers side by side. Wrap the one " +
        "handler that calls them all, and commit there.",
    );
  // After a crash, the next request meets this wrapper before any that has joined it.
  if (repeatsAfterCutOff(strictestOf(hold.remembers)))
    throw invalid(
      "commit() says that the handler must not run again, but the option remember lets it run again after a crash, " +
        "since it returns false for a 500. Remove one of the two. If wrappers share a scope, the outer one's option counts.",
    );
  hold.run.signal.throwIfAborted();
  if (hold.ending === "reusable")
    throw new HoldfastError(
      "lost",
      "commit() came after a response that lets the next request with this key run. Do not begin the work.",
    );
}

/** Whether the key remembers this response of the handler. */
export function remembers(hold: Hold, response: Response): boolean {
  return hold.isCommitted ?? strictestOf([...hold.remembers, ...hold.joined]).remember(response);
}

/**
 * Returns what to store for the key, or `undefined` to free it.
 *
 * @param fingerprint - The canonical one of the request.
 */
export function settle(hold: Hold, verdict: Verdict, fingerprint: string): StoredResponse | undefined {
  const kept = keptOf(hold, verdict);
  const stored = kept && toStored(kept, hold, fingerprint);
  hold.ending = stored && !isCorrectable(stored) ? "used" : "reusable";
  return stored;
}

function keptOf({ isCommitted, isSuperseded, run }: Hold, verdict: Verdict): Verdict {
  if (!isCommitted) return isSuperseded ? undefined : verdict;
  // Only `join` commits a run that follows a crash, in order to report that crash.
  if (!verdict || run.interrupted) return INTERRUPTED;
  return isSuperseded ? withheld(verdict) : verdict;
}

/** Every version allows a corrected request only after a response that has a fingerprint. */
function toStored(
  { mayHaveWorked, ...response }: Kept,
  { isCommitted }: Hold,
  fingerprint: string,
): StoredResponse {
  const forbidsCorrection = (isCommitted || mayHaveWorked) && asksForCorrection(response.status);
  return forbidsCorrection ? response : { ...response, fingerprint };
}
