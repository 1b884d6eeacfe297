import { READ_WRITE_CAPACITY } from "../argument-limits.ts";
import type { LocksContext } from "../calls/client-context.ts";
import { createLockMethods, type LockVerbs } from "../calls/lock-methods.ts";
import { invalid, withLockNames } from "../errors.ts";
import { isHeldLease } from "../lease/held-lease.ts";
import type { Lease } from "../lease/lease.ts";
import { convertLeaseMode, type SendModeConversion, WEIGHT_BY_MODE } from "../lease/upgrade-and-downgrade.ts";
import type { LeaseMode } from "../types.ts";

/**
 * A lock that allows multiple readers or one writer, in strict FIFO order. A reader that arrives after a waiting writer
 * queues behind it.
 */
export interface ReadWriteLock {
  readonly read: LockVerbs;
  readonly write: LockVerbs;
  /**
   * Atomically converts a write lease to a read lease. Other readers can join, but no writer can acquire the lock in
   * between. Nested write leases also become read leases. Conversions of the same lease run in call order.
   *
   * @returns The same lease.
   * @throws LockLostError if the lease is lost.
   */
  downgrade(lease: Lease): Promise<Lease>;
  /**
   * Converts a read lease to a write lease with a new fencing token. Doesn't wait for other readers, because two
   * readers waiting for each other would deadlock.
   *
   * @returns The same lease.
   * @throws HoldfastError `refused` if there are other readers or another reader's lock-delay is active; LockLostError
   * if the lease is lost.
   */
  upgrade(lease: Lease): Promise<Lease>;
}

export function createReadWriteLock(context: LocksContext, name: string): ReadWriteLock {
  const methodsForMode = (mode: LeaseMode) =>
    createLockMethods(context, (weight) => {
      if (weight !== undefined) throw invalid("weight is only for semaphores.");
      return { name, kind: "readwrite", capacity: READ_WRITE_CAPACITY, weight: WEIGHT_BY_MODE[mode], mode };
    });

  const createModeConverter = (mode: LeaseMode) => async (lease: Lease) => {
    if (!isHeldLease(lease) || lease.name !== name || !lease.leaseState.mayBeReadWrite)
      throw invalid(
        `the lease must be for the read/write lock ${JSON.stringify(name)} and not nested using "within".`,
      );
    lease.checkHeld();
    context.closeController.check();
    // Use the client that owns the lease. The client in `context` may use a different namespace or database.
    const { commands } = lease.keeper;
    const sendConvertNow = commands.convert?.bind(commands) as SendModeConversion;
    // Wait for this client's pending releases. The store would reject an upgrade while another read lease remains.
    const sendAfterReleases: SendModeConversion = (...convertArgs) =>
      context.backgroundReleases.after([name], undefined, () => sendConvertNow(...convertArgs));
    await convertLeaseMode(sendAfterReleases, commands, lease.leaseState, mode).catch((error) => {
      throw withLockNames(error, [name]);
    });
    lease.checkHeld();
    return lease;
  };

  return {
    read: methodsForMode("shared"),
    write: methodsForMode("exclusive"),
    downgrade: createModeConverter("shared"),
    upgrade: createModeConverter("exclusive"),
  };
}
