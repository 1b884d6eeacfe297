import {
  acquireLock,
  type CreateTarget,
  type RequestArguments,
  requestLock,
  tryAcquireLock,
} from "../calls/calls.ts";
import { type ClientContext, connectToStore, createContext, type LocksOptions } from "../calls/context.ts";
import { allowWork } from "../calls/work.ts";
import { leaseCommands, leaseCommandsWithoutValues } from "../commands/lease-scripts.ts";
import { mutex } from "../commands/target.ts";
import { disposable } from "../disposable.ts";
import { invalid } from "../errors.ts";
import type { Lease } from "../lease/lease.ts";
import type { AcquireOptions, RequestOptions, TryAcquireOptions } from "../lease/options.ts";
import { checkName } from "../names.ts";
import { type UpdateFunction, type UpdateOptions, update } from "./update.ts";

/** Exclusive locks by name. Arguments are checked before any request is sent. */
export interface Mutexes extends AsyncDisposable {
  /**
   * Waits in the queue and takes the lock.
   *
   * @throws LockTimeoutError when the lock was busy for `waitMs`; HoldfastError `unavailable` when the store did not
   * answer in time (a lease that it may have granted is released); the signal's reason when it aborts.
   * @example
   * ```ts
   * await using lease = await locks.acquire("invoice:42");
   * await fetch(url, { signal: lease.signal, headers: { "x-fence": String(lease.fence) } });
   * ```
   */
  acquire(name: string, options?: AcquireOptions): Promise<Lease>;
  /**
   * Takes the lock if it is free and has no waiters; otherwise returns `null`. One request.
   *
   * @throws HoldfastError `unavailable` when the store did not answer, so `null` always means busy.
   */
  tryAcquire(name: string, options?: TryAcquireOptions): Promise<Lease | null>;
  /**
   * Acquires the lock, runs `fn`, and releases the lock when `fn` settles. The lease is renewed meanwhile. Returns the
   * result of `fn` even if the lease was lost: `lease.signal` notifies `fn`, and the fencing token protects its writes.
   *
   * @throws The error of `fn`, after the release. Before `fn` has run: LockTimeoutError when the lock was busy for
   * `waitMs`; HoldfastError `unavailable` when the store did not answer in time; the signal's reason when it aborts.
   * @example
   * ```ts
   * const total = await locks.request("invoice:42", async (lease) => charge(lease.fence));
   * ```
   */
  request<T>(name: string, fn: (lease: Lease) => T | Promise<T>): Promise<T>;
  request<T>(name: string, options: RequestOptions, fn: (lease: Lease) => T | Promise<T>): Promise<T>;
  /**
   * Changes one Redis string under the lock of that name, in two round trips, and returns what it then holds. It is
   * written only if the lease is still held and the key still holds what `fn` was given, so `fn` needs no fencing token.
   *
   * @param key - 1 to 512 UTF-16 units, as it is in Redis: no namespace is added.
   * @throws HoldfastError `unknown-outcome` if the key may have been written. After any other error it was not: those of
   * `acquire` and of `fn`, LockLostError, `conflict` if the key expired or another writer changed it meanwhile,
   * `kind-mismatch` for another data type or bytes that are not UTF-8, and `invalid-argument` for a store that keeps no
   * values.
   * @example
   * ```ts
   * const balance = await locks.update("balance:42", (value) => String(Number(value) + 10));
   * ```
   */
  update(key: string, fn: UpdateFunction, options?: UpdateOptions): Promise<string | null>;
  /**
   * Releases everything, leaves all queues and ends the client: waits and later calls reject with `invalid-argument`, and
   * signals abort with a `LockLostError` (`taken`). A running function keeps its lock until the signal `until` aborts. The
   * signal of `update` and `transaction` aborts only then, and their function gets another half second to clean up; what it
   * returns after that abort is not written. All other signals abort at once. Any other lease whose JSON was taken is left
   * to its adopter, and no longer renewed here. For the end of a process. Calling it again has no further effect.
   *
   * @throws HoldfastError `unavailable` when a lease could not be released in time, which is less than a second after
   * `until`. The lease then expires.
   * @example
   * ```ts
   * const until = AbortSignal.timeout(25_000);
   * for (const client of [once, locks]) await client.close({ until }).catch(console.error);
   * ```
   */
  close(options: { readonly until?: AbortSignal | undefined }): Promise<void>;
  /** The same with 4 seconds in place of `until`. `await using` does this. */
  close(): Promise<void>;
}

/**
 * Creates exclusive locks only, for a smaller bundle: `acquire`, `tryAcquire`, `request` and `update` of
 * `createLocks`. Both share names within a namespace. Does no I/O.
 *
 * @throws HoldfastError `invalid-argument` for options that cannot work.
 * @example
 * ```ts
 * import { createMutexes } from "holdfast/mutex";
 *
 * const locks = createMutexes();
 * await locks.request("invoice:42", async (lease) => charge(lease.fence));
 * ```
 */
export function createMutexes(options: LocksOptions = {}): Mutexes {
  return createMutexesFor("createMutexes", options);
}

/** The same for another public function or class, which messages then name. */
export function createMutexesFor(maker: string, options: LocksOptions): Mutexes {
  const connection = connectToStore(maker, options, leaseCommands);
  return mutexes(createContext(connection, options));
}

/** What jobs and `once` need of exclusive locks. */
export type TaskMutexes = Pick<Mutexes, "acquire" | "tryAcquire" | "close">;

/** Leaves `update` and `request` out of their bundles. The store must keep values. */
export function createTaskMutexes(maker: string, options: LocksOptions): TaskMutexes {
  const context = createContext(connectToStore(maker, options, leaseCommandsWithoutValues), options);
  const { close } = context.closing;
  allowWork({ close }, context);
  return {
    acquire: (name, given) => acquireLock(context, mutexTarget(name), given),
    tryAcquire: (name, given) => tryAcquireLock(context, mutexTarget(name), given),
    close,
  };
}

/** The exclusive locks of a client. */
export function mutexes(context: ClientContext): Mutexes {
  const { close } = context.closing;
  if ("values" in context.commands) allowWork({ close }, context);
  return disposable<Omit<Mutexes, typeof Symbol.asyncDispose>>(
    {
      acquire: (name, given) => acquireLock(context, mutexTarget(name), given),
      tryAcquire: (name, given) => tryAcquireLock(context, mutexTarget(name), given),
      request: <T>(name: string, ...args: RequestArguments<RequestOptions, T>) =>
        requestLock(context, mutexTarget(name), args, "request(name, options, fn)"),
      update: (key, fn, given) => update(context, key, fn, given),
      close,
    },
    // What could not be released expires.
    () => close().catch(() => {}),
  );
}

function mutexTarget(name: string): CreateTarget {
  return (weight) => {
    checkName(name);
    if (weight !== undefined) throw invalid("weight is an option of semaphores.");
    return mutex(name);
  };
}
