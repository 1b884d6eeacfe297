import { isHeldLease } from "./held-lease.ts";
import type { Lease } from "./lease.ts";
import { WHOLE_SHARE } from "./terms.ts";

/** A shorter delay is not worth a request. */
const MIN_DELAY_MS = 100;

/**
 * Calls `work` under a whole lease. Grants that arrive together start their work one after the other, so a lease may have
 * waited for other work that blocked the thread. It is then extended first.
 *
 * Not an async function: nothing must run between the check and the work.
 *
 * @throws LockLostError if the lease has ended, or the error of its extension. The work has then not begun.
 */
export function beginWork<T>(lease: Lease, work: () => T | Promise<T>): T | Promise<T> {
  // A nested lease ends with the outer one.
  if (!isHeldLease(lease)) return work();
  lease.checkHeld();
  const state = lease.leaseState;
  const maxDelayMs = Math.max(state.terms.ttlMs * (1 - WHOLE_SHARE), MIN_DELAY_MS);
  if (state.sinceReplyMs() <= maxDelayMs) return work();
  return lease.extend().then(() => beginWork(lease, work));
}
