import { type Clock, elapsedMs, type Instant, instant } from "../clock.ts";
import { type HeldLease, isHeldLease } from "./held-lease.ts";
import type { Lease } from "./lease.ts";
import { usualDelayMs } from "./terms.ts";

// Grants that arrive together start their work one after the other. If that work blocks the thread, the later leases
// run down before their own has begun.

/** Work that has blocked the thread, until its first `await`. */
interface Block {
  readonly began: Instant;
  readonly ms: number;
}

/** The latest blocks, which all clients with one clock share. */
const blocksByClock = new WeakMap<Clock, Block[]>();
const MIN_BLOCK_MS = 5;
const MAX_BLOCKS = 1000;

/**
 * Calls `work`, after extending the lease if other work has used up much of it. Not an async function: nothing must run
 * between the check and the work. The caller must release the lease after the work, since `close()` waits for that.
 *
 * @throws LockLostError if the lease has ended, or the error of its extension. The work has then not begun.
 */
export function beginWork<T>(lease: Lease, work: () => T | Promise<T>): T | Promise<T> {
  // A nested lease ends with the outer one.
  if (!isHeldLease(lease)) return work();
  lease.leaseState.checkHeld();
  if (wasHeldUp(lease)) return lease.extend().then(() => beginWork(lease, work));
  lease.leaseState.openWork++;
  const { clock } = lease.keeper;
  const began = instant(clock);
  try {
    return work();
  } finally {
    noteBlock(clock, { began, ms: elapsedMs(clock, began) });
  }
}

/** Like `beginWork`, for a function and the storing of its result. */
export async function beginStoredWork<T>(lease: Lease, work: () => Promise<T>): Promise<T> {
  if (!isHeldLease(lease)) return work();
  lease.leaseState.storesResult = true;
  try {
    return await beginWork(lease, work);
  } finally {
    lease.leaseState.storesResult = false;
  }
}

/** Whether the lease would be whole but for other work. What a slow network has taken, an extension would lose again. */
function wasHeldUp({ keeper: { clock }, leaseState: state }: HeldLease): boolean {
  const ttlMs = state.allowedTtlMs(state.terms.ttlMs);
  const excessMs = ttlMs - state.leftMs() - Math.min(usualDelayMs(ttlMs), ttlMs / 2);
  return excessMs > 0 && excessMs <= blockedMsSince(clock, state.deadline.from);
}

function noteBlock(clock: Clock, block: Block): void {
  if (block.ms < MIN_BLOCK_MS) return;
  blocksByClock.set(clock, [...(blocksByClock.get(clock) ?? []), block].slice(-MAX_BLOCKS));
}

function blockedMsSince(clock: Clock, since: Instant): number {
  const later = blocksByClock.get(clock)?.filter(({ began }) => began.now >= since.now) ?? [];
  return later.reduce((sum, { ms }) => sum + ms, 0);
}
