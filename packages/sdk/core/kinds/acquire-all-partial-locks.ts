import { DAY_MS } from "../argument-limits.ts";
import type { AttemptTerms } from "../commands/acquire-attempt-fields.ts";
import type { AcquireCall } from "../queue/acquire-call.ts";

// Partial locks are the ones that a call holds while it waits for the rest. The lock service's requests can share an
// attempt ID, and one that gives up can't always free its partial locks, because another may have returned them. So
// they expire soon after the wait, and only get the full TTL and lock-delay once the call has them all.

/** Time to request the remaining locks, which a cluster grants one by one. */
function finishingMs(separateLockCount: number): number {
  return Math.max(2000, 250 * separateLockCount);
}

/**
 * The terms that differ for a partial lock. The TTL doesn't include the wait, because it counts from the grant, which
 * can come at any point in that wait. Renewal covers the rest.
 */
export function partialTerms(
  { options: { attemptId, ttlMs } }: AcquireCall,
  separateLockCount: number,
): Partial<Pick<AttemptTerms, "ttlMs" | "lockDelayMs">> {
  return attemptId === undefined
    ? {}
    : { ttlMs: Math.min(ttlMs, finishingMs(separateLockCount)), lockDelayMs: 0 };
}

/** How long to renew partial locks, from now. */
export function partialHoldMs(call: AcquireCall, separateLockCount: number): number {
  return call.options.attemptId === undefined
    ? DAY_MS
    : Math.max(call.leftMs(), 0) + finishingMs(separateLockCount);
}
