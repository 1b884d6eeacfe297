import { type Clock, elapsedMs, type Instant, instant } from "../clock.ts";
import { type HeldLease, isHeldLease } from "./held-lease.ts";
import type { Lease } from "./lease.ts";
import { typicalDelayMs } from "./lease-info.ts";

// When multiple leases are granted at once, their callbacks start one after another. If one callback blocks the thread,
// the other leases use up part of their TTL before their callbacks start.

/** A period when a callback blocked the thread before its first `await`. */
interface Block {
  readonly began: Instant;
  readonly ms: number;
}

/** Recent blocks, shared by all clients with the same clock. */
const blocksByClock = new WeakMap<Clock, Block[]>();
const MIN_BLOCK_MS = 5;
const MAX_BLOCKS = 1000;

/**
 * Calls `work`. If other callbacks blocked the thread for much of the lease's TTL, extends the lease first. This
 * function isn't async, because nothing may run between that check and `work`. The caller must release the lease
 * afterward, because `close()` waits for the release.
 *
 * @throws LockLostError if the lease has ended, or the error from extending it. In either case, `work` hasn't started.
 */
export function beginWork<T>(lease: Lease, work: () => T | Promise<T>): T | Promise<T> {
  // Skip the checks for a nested lease, which ends with the outer one.
  if (!isHeldLease(lease)) return work();
  lease.leaseState.checkHeld();
  if (wasStalled(lease)) return lease.extend().then(() => beginWork(lease, work));
  lease.leaseState.openWork++;
  const { clock } = lease.keeper;
  const began = instant(clock);
  try {
    return work();
  } finally {
    recordBlock(clock, { began, ms: elapsedMs(clock, began) });
  }
}

export async function beginStoredWork<T>(lease: Lease, work: () => Promise<T>): Promise<T> {
  if (!isHeldLease(lease)) return work();
  lease.leaseState.storesResult = true;
  try {
    return await beginWork(lease, work);
  } finally {
    lease.leaseState.storesResult = false;
  }
}

/**
 * Whether the lease has used up more of its TTL than usual because other callbacks blocked the thread. Time spent on a
 * slow network doesn't count, because an extension would be just as slow.
 */
function wasStalled({ keeper: { clock }, leaseState: state }: HeldLease): boolean {
  const ttlMs = state.allowedTtlMs(state.terms.ttlMs);
  const excessMs = ttlMs - state.leftMs() - Math.min(typicalDelayMs(ttlMs), ttlMs / 2);
  return excessMs > 0 && excessMs <= blockedMsSince(clock, state.deadline.from);
}

function recordBlock(clock: Clock, block: Block): void {
  if (block.ms < MIN_BLOCK_MS) return;
  blocksByClock.set(clock, [...(blocksByClock.get(clock) ?? []), block].slice(-MAX_BLOCKS));
}

function blockedMsSince(clock: Clock, since: Instant): number {
  const later = blocksByClock.get(clock)?.filter(({ began }) => began.now >= since.now) ?? [];
  return later.reduce((sum, { ms }) => sum + ms, 0);
}
