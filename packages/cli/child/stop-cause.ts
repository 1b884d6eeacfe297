import { type Lease, LockLostError } from "@holdfast/sdk";
import { HeldLease } from "@holdfast/sdk/internal";

export type StopCause = "lost" | "not-renewed" | "time-limit";

/** Call when the lease has ended or is about to. */
export function findStopCause(lease: Lease): StopCause {
  const { aborted, reason } = lease.signal;
  if (aborted) return reason instanceof LockLostError && reason.reason === "max-hold" ? "time-limit" : "lost";
  return lastsUntilTimeLimit(lease) ? "time-limit" : "not-renewed";
}

/** Whether the lease was granted or renewed up to its time limit, so that no renewal could extend it. */
function lastsUntilTimeLimit(lease: Lease): boolean {
  if (!(lease instanceof HeldLease)) return false;
  const { maxHold, terms } = lease.leaseState;
  return maxHold !== undefined && (maxHold.isReached || maxHold.deadline.ms <= terms.ttlMs);
}

export function describeStopCause(cause: StopCause, limitFlag: string): string {
  if (cause === "time-limit") return `the ${limitFlag} time limit was reached`;
  return cause === "lost" ? "the lock was lost" : "the lock couldn't be renewed in time";
}
