import { elapsedMs, instant } from "../clock.ts";
import { type HeldLease, isHeldLease } from "./held-lease.ts";
import type { Lease } from "./lease.ts";
import { usualDelayMs } from "./terms.ts";

// Grants that arrive together start their work one after the other. If that work blocks the thread, the later leases
// run down before their own has begun.

/** For how long work has blocked this thread so far, until its first `await`. */
let blockedMs = 0;

/**
 * Calls `work`, after extending the lease if much of it is missing. Not an async function: nothing must run between the
 * check and the work.
 *
 * @throws LockLostError if the lease has ended, or the error of its extension. The work has then not begun.
 */
export function beginWork<T>(lease: Lease, work: () => T | Promise<T>): T | Promise<T> {
  // A nested lease ends with the outer one.
  return isHeldLease(lease) ? beginWhenWhole(lease, work, Number.POSITIVE_INFINITY) : work();
}

/** @param heldUpMs - For how long other work has held up the latest extension. */
function beginWhenWhole<T>(lease: HeldLease, work: () => T | Promise<T>, heldUpMs: number): T | Promise<T> {
  lease.checkHeld();
  const excessMs = findExcessMs(lease);
  // What is missing beyond that was lost on a slow network, so another extension would be no better.
  if (excessMs <= 0 || excessMs > heldUpMs) return callMeasured(lease, work);
  const blockedBeforeMs = blockedMs;
  return lease.extend().then(() => beginWhenWhole(lease, work, blockedMs - blockedBeforeMs));
}

/** How much more than usual is missing of the lease. */
function findExcessMs({ leaseState: state }: HeldLease): number {
  const ttlMs = state.allowedTtlMs(state.terms.ttlMs);
  return ttlMs - state.leftMs() - Math.min(usualDelayMs(ttlMs), ttlMs / 2);
}

function callMeasured<T>({ keeper: { clock } }: HeldLease, work: () => T): T {
  const began = instant(clock);
  try {
    return work();
  } finally {
    blockedMs += elapsedMs(clock, began);
  }
}
