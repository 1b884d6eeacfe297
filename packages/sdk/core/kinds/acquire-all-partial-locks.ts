import { DAY_MS } from "../argument-limits.ts";
import type { AttemptTerms } from "../commands/acquire-attempt-fields.ts";
import type { AcquireCall } from "../queue/acquire-call.ts";

// Partial locks are the ones that a call holds while it waits for the rest. The lock service's requests can share an
// attempt ID, and one that gives up can't always free its partial locks, because another may have returned them. So
// they expire soon after the wait, and only get the full TTL and lock-delay once the call has them all.

/**
 * How long to hold partial locks, from now: the rest of the wait, plus time to request the remaining locks, which a
 * cluster grants one by one.
 */
export function partialHoldMs(call: AcquireCall, separateLockCount: number, leftMs = call.leftMs()): number {
  return call.options.isAttemptShared
    ? Math.max(Math.ceil(leftMs), 0) + Math.max(2000, 250 * separateLockCount)
    : DAY_MS;
}

/** The terms that differ for a partial lock. */
export function partialTerms(
  call: AcquireCall,
  separateLockCount: number,
  leftMs?: number,
): Pick<AttemptTerms, "ttlMs" | "lockDelayMs"> {
  const { isAttemptShared, lockDelayMs, ttlMs } = call.options;
  return isAttemptShared
    ? { ttlMs: Math.min(ttlMs, partialHoldMs(call, separateLockCount, leftMs)), lockDelayMs: 0 }
    : { ttlMs, lockDelayMs };
}
