import { HoldfastError, hasCode, LockLostError, withLock } from "../errors.ts";
import type { HeldLease } from "../lease/held-lease.ts";
import { type ReleaseWork, releaseWith } from "./work.ts";

// The client's side of `lib/write-once.lua`, which `update` and `transaction` share.

/** The sentences of the error `unknown-outcome`. */
export interface Doubts {
  /** What may have happened, and what to do. */
  readonly outcome: string;
  /** The cause, if the database has stopped the script after it had begun to write. */
  readonly stopped: string;
}

const LEASE_ENDED = "the lease had ended when the request was answered.";

/**
 * Sends writes with the release. Returns the reply if it proves them, or if its status is a failure of the script's own.
 *
 * @throws HoldfastError `unknown-outcome` if something may have been written. After any other error nothing was.
 */
export async function writeOnce<T extends { readonly status: string }>(
  lease: HeldLease,
  doubts: Doubts,
  send: ReleaseWork<T>,
): Promise<T> {
  lease.checkHeld();
  const { name, names, fence, leaseState: state } = lease;
  const unknownOutcome = (cause: unknown) => withLock(describeDoubt(doubts, cause), names);
  /** An earlier try may have written, and have been stopped before its release. */
  let wasRetried = false;
  const onRetry = () => {
    wasRetried = true;
  };
  let reply: T;
  try {
    reply = await releaseWith(lease, (held, claim, options) => send(held, claim, { ...options, onRetry }));
  } catch (error) {
    const mayHaveRun = wasRetried || !refusesEveryTry(error);
    throw mayHaveRun ? unknownOutcome(error) : error;
  }
  const { status } = reply;
  if (status === "uncertain") throw unknownOutcome(doubts.stopped);
  // The release proves the write, unless `close()` or an adopter may have released the lease without one.
  if (status === "repeated" && (state.loss || state.isHandedOver)) throw unknownOutcome(LEASE_ENDED);
  if (status === "forgotten" || (status === "lost" && wasRetried)) throw unknownOutcome(LEASE_ENDED);
  if (status !== "lost") return reply;
  throw new LockLostError(name, fence, state.loss ?? (state.leftMs() > 0 ? "taken" : "expired"));
}

/**
 * A refusal may answer a repetition, since Redis clients repeat requests by themselves. But a request that is too large,
 * or whose keys are in several slots, is refused each time.
 */
function refusesEveryTry(error: unknown): boolean {
  return hasCode(error, "invalid-argument") || (hasCode(error, "refused") && error.reason === "too-large");
}

/** `cause`: the error of the request, or a sentence about its answer. */
function describeDoubt({ outcome }: Doubts, cause: unknown): HoldfastError {
  if (typeof cause === "string") return new HoldfastError("unknown-outcome", `${outcome} Cause: ${cause}`);
  const why = cause instanceof HoldfastError ? cause.message : "the request failed.";
  return new HoldfastError("unknown-outcome", `${outcome} Cause: ${why}`, { cause });
}
