import { MAX_PERMITS } from "../argument-limits.ts";
import type { LocksContext } from "../calls/client-context.ts";
import { createLockMethods, type LockVerbs } from "../calls/lock-methods.ts";
import type { Target } from "../commands/acquire-attempt-fields.ts";
import type { AcquireOptions, TryAcquireOptions } from "../lease/acquire-options.ts";
import { randomToken } from "../random-token.ts";
import { checkKnown, checkWhole } from "../validate-arguments.ts";

/** The additional option that semaphore methods accept. */
export interface Weight {
  /** Number of permits to acquire. Range: 1 to `permits`. Default: 1. */
  readonly weight?: number;
}

/**
 * A lock with multiple permits. Its methods also accept the {@link Weight} option. The server never grants a total
 * weight above `permits`.
 */
export interface Semaphore extends LockVerbs<AcquireOptions & Weight, TryAcquireOptions & Weight> {
  /**
   * Changes the number of permits (1 to 1,000,000) for all callers. Existing leases are unaffected. If they exceed the
   * new limit, new callers wait for releases. Later callers are limited by both this value and their own `permits`
   * until the semaphore's stored state expires, after at least a minute of inactivity.
   */
  resize(permits: number): Promise<void>;
}

export function createSemaphore(
  context: LocksContext,
  name: string,
  options: { permits: number },
): Semaphore {
  const checkPermits = (permits: unknown) => checkWhole("permits", permits, 1, MAX_PERMITS);
  let capacity = checkPermits(checkKnown(options, ["permits"], "semaphore option").permits);
  const createLockTarget = (weight = 1): Target => {
    checkWhole("weight", weight, 1, capacity);
    return { name, kind: "semaphore", capacity, weight, mode: "shared" };
  };
  return {
    ...createLockMethods(context, createLockTarget),
    async resize(permits) {
      checkPermits(permits);
      await context.commands.resize(
        { ...createLockTarget(), capacity: permits },
        randomToken(context.clock),
        {},
      );
      capacity = permits;
    },
  };
}
