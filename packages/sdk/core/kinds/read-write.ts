import { type LockVerbs, lockVerbs } from "../client/calls.ts";
import type { LocksContext } from "../client/context.ts";
import { HoldfastError, invalid } from "../errors.ts";
import { type HeldLease, isHeldLease } from "../lease/held-lease.ts";
import type { Lease } from "../lease/lease.ts";
import { READ_WRITE_CAPACITY } from "../limits.ts";
import type { LeaseMode } from "../values.ts";

/**
 * Many readers or one writer, strictly first come, first served: a reader that arrives after a waiting writer waits
 * behind it.
 */
export interface ReadWriteLock {
  readonly read: LockVerbs;
  readonly write: LockVerbs;
  /**
   * Turns a write lease into a read lease in one step: other readers may join, but no writer can come in between.
   *
   * @returns the same lease.
   * @throws LockLostError when the lease is lost.
   */
  downgrade(lease: Lease): Promise<Lease>;
  /**
   * Turns a read lease into a write lease with a new fencing token, if there are no other readers, and no lock-delay of
   * one. It does not wait for them, since two readers that wait for each other would deadlock.
   *
   * @returns the same lease.
   * @throws HoldfastError `refused` when there are any; LockLostError when the lease is lost.
   */
  upgrade(lease: Lease): Promise<Lease>;
}

const WEIGHTS = { shared: 1, exclusive: READ_WRITE_CAPACITY };

/** Conversions that got no answer. The server may have carried them out. */
const unanswered = new WeakMap<HeldLease, LeaseMode>();

export function readWriteLock(context: LocksContext, name: string): ReadWriteLock {
  const verbs = (mode: LeaseMode) =>
    lockVerbs(context, name, (name, weight) => {
      if (weight !== undefined) throw invalid("weight is an option of semaphores.");
      return { name, kind: "readwrite", capacity: READ_WRITE_CAPACITY, weight: WEIGHTS[mode], mode };
    });

  /** Sends one conversion. Returns false if it was refused. */
  async function send(lease: HeldLease, mode: LeaseMode): Promise<boolean> {
    const { claim, fence } = lease;
    const weight = WEIGHTS[mode];
    // From now on other readers may join, so the lease must no longer count as exclusive.
    if (mode === "shared") lease.convert(mode, weight);
    unanswered.set(lease, mode);
    const options = { budgetMs: lease.budgetMs() };
    const reply = await context.commands.convert(name, claim, fence, mode, weight, options);
    unanswered.delete(lease);
    if (reply.status === "converted") lease.convert(mode, weight, reply.fence);
    if (reply.status === "lost") lease.lose("taken");
    return reply.status !== "refused";
  }

  const convertTo = (mode: LeaseMode) => async (lease: Lease) => {
    if (!isHeldLease(lease) || lease.name !== name)
      throw invalid(`this is not an outermost lease of the read/write lock ${JSON.stringify(name)}.`);
    lease.checkHeld();
    // The previous conversion got no answer. Repeat it first, to learn the current fencing token.
    const last = unanswered.get(lease) ?? mode;
    if (last !== mode) {
      await send(lease, last);
      lease.checkHeld();
    }
    if (!(await send(lease, mode)))
      throw new HoldfastError("refused", `${JSON.stringify(name)} has other readers, or a lock-delay.`);
    lease.checkHeld();
    return lease;
  };

  return {
    read: verbs("shared"),
    write: verbs("exclusive"),
    downgrade: convertTo("shared"),
    upgrade: convertTo("exclusive"),
  };
}
