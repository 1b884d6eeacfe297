import type { WritingCommands } from "../commands/work.ts";
import { HoldfastError, hasCode, LockLostError, UnacknowledgedError, withLock } from "../errors.ts";
import type { HeldLease } from "../lease/held-lease.ts";
import { requestFailed } from "../store/redact.ts";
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
  { reportsRetries }: WritingCommands,
  lease: HeldLease,
  doubts: Doubts,
  send: ReleaseWork<T>,
): Promise<T> {
  lease.checkHeld();
  const { name, names, fence, leaseState: state } = lease;
  if (state.isGivenUp) throw lease.signal.reason;
  const unknownOutcome = (cause: unknown) => withLock(describeDoubt(doubts, cause), names);
  /** An earlier try may have written. */
  let wasRetried = false;
  const onRetry = () => {
    wasRetried = true;
  };
  const sendOnce: ReleaseWork<T> = (held, claim, options) => send(held, claim, { ...options, onRetry });
  let reply: T;
  try {
    reply = await releaseWith(lease, (...request) =>
      sendOnce(...request).catch((error) => {
        if (!isTooLarge(error)) throw error;
        // That may have been the reply, after the writes. A repetition gets a short one.
        onRetry();
        return sendOnce(...request);
      }),
    );
  } catch (error) {
    const wasTurnedAway = cannotBeSent(error) || (reportsRetries && isPlainRefusal(error));
    // An error speaks only of the last try. But if even the repetition is too large, so was each request.
    const mayHaveRun = !isTooLarge(error) && (wasRetried || !wasTurnedAway);
    throw mayHaveRun ? unknownOutcome(error) : error;
  }
  const { status } = reply;
  if (status === "uncertain") throw unknownOutcome(doubts.stopped);
  if (status !== "lost") return reply;
  // A script that was stopped has left no receipt, and a database may lose one.
  if (wasRetried) throw unknownOutcome(LEASE_ENDED);
  throw new LockLostError(name, fence, state.loss ?? (state.leftMs() > 0 ? "taken" : "expired"));
}

function isTooLarge(error: unknown): boolean {
  return hasCode(error, "refused") && error.reason === "too-large";
}

/** Whether the Redis client is closed, or the keys are in several slots. */
function cannotBeSent(error: unknown): boolean {
  return hasCode(error, "invalid-argument");
}

/** Whether the database has refused a try before its first write. An unknown command may be found in the middle. */
function isPlainRefusal(error: unknown): boolean {
  if (error instanceof UnacknowledgedError) return false;
  return hasCode(error, "unauthorized") || (hasCode(error, "refused") && error.reason !== undefined);
}

/** `cause`: the error of the request, or a sentence about its answer. */
function describeDoubt({ outcome }: Doubts, cause: unknown): HoldfastError {
  if (typeof cause === "string") return new HoldfastError("unknown-outcome", `${outcome} Cause: ${cause}`);
  const why = cause instanceof HoldfastError ? cause.message : requestFailed(cause);
  return new HoldfastError("unknown-outcome", `${outcome} Cause: ${why}`, { cause });
}
