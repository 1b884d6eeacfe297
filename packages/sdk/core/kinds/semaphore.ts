import { type LockVerbs, lockVerbs } from "../calls/calls.ts";
import type { LocksContext } from "../calls/context.ts";
import { checkKnown, checkWhole } from "../check.ts";
import { randomToken, type Target } from "../commands/target.ts";
import type { AcquireOptions, TryAcquireOptions } from "../lease/options.ts";
import { MAX_PERMITS } from "../limits.ts";

/** The option that the calls of a semaphore have in addition to those of a mutex. */
export interface Weight {
  /** How many permits to take. 1 to `permits`; default 1. */
  readonly weight?: number;
}

/**
 * A lock with several permits. The server never grants more than `permits` of weight at once. Its calls also take the
 * option of {@link Weight}.
 */
export interface Semaphore extends LockVerbs<AcquireOptions & Weight, TryAcquireOptions & Weight> {
  /**
   * Changes the number of permits for everyone: 1 to 1,000,000. Current leases stay; if they take more than the new
   * number, new ones wait for releases. Later callers are limited by both this number and their own `permits`, until
   * the name is forgotten: after a minute without use at the earliest.
   */
  resize(permits: number): Promise<void>;
}

export function semaphore(context: LocksContext, name: string, options: { permits: number }): Semaphore {
  const check = (permits: unknown) => checkWhole("permits", permits, 1, MAX_PERMITS);
  let capacity = check(checkKnown(options, ["permits"], "semaphore option").permits);
  const target = (weight = 1): Target => {
    checkWhole("weight", weight, 1, capacity);
    return { name, kind: "semaphore", capacity, weight, mode: "shared" };
  };
  return {
    ...lockVerbs(context, target),
    async resize(permits) {
      check(permits);
      await context.commands.resize({ ...target(), capacity: permits }, randomToken(context.clock), {});
      capacity = permits;
    },
  };
}
