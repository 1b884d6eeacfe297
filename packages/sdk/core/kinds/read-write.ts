import { type LockVerbs, lockVerbs } from "../calls/calls.ts";
import type { LocksContext } from "../calls/context.ts";
import { invalid, withLock } from "../errors.ts";
import { convert, MODE_WEIGHTS, type SendConvert } from "../lease/convert.ts";
import { isHeldLease } from "../lease/held-lease.ts";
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
   * Turns a write lease into a read lease in one step: other readers may join, but no writer can come in between. Write
   * leases that are nested in it become read leases, too. Conversions of one lease run in the order of their calls.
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

export function readWriteLock(context: LocksContext, name: string): ReadWriteLock {
  const verbs = (mode: LeaseMode) =>
    lockVerbs(context, (weight) => {
      if (weight !== undefined) throw invalid("weight is an option of semaphores.");
      return { name, kind: "readwrite", capacity: READ_WRITE_CAPACITY, weight: MODE_WEIGHTS[mode], mode };
    });

  const convertTo = (mode: LeaseMode) => async (lease: Lease) => {
    if (!isHeldLease(lease) || lease.name !== name || !lease.leaseState.mayBeReadWrite)
      throw invalid(`this is not an outermost lease of the read/write lock ${JSON.stringify(name)}.`);
    lease.checkHeld();
    context.closing.check();
    // Through the lease's own client: this one may use another namespace or database.
    const { commands } = lease.keeper;
    const sendNow = commands.convert?.bind(commands) as SendConvert;
    // A reader that this client is still releasing would make the store refuse an upgrade.
    const send: SendConvert = (...request) =>
      context.releases.after([name], undefined, () => sendNow(...request));
    await convert(send, lease.leaseState, mode).catch((error) => {
      throw withLock(error, [name]);
    });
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
