import {
  CLIENT_OPTIONS,
  type ClientOptions,
  connectToStore,
  createContext,
  type LocksOptions,
} from "./calls/context.ts";
import { checkKnown, checkWhole } from "./check.ts";
import { latchChannel } from "./commands/channels.ts";
import type { Connection } from "./commands/connection.ts";
import { lockCommands } from "./commands/lock-scripts.ts";
import type { ReadCommand, RepliesTo } from "./commands/reply-types.ts";
import { randomToken } from "./commands/target.ts";
import { invalid } from "./errors.ts";
import { acquireAll, checkNames } from "./kinds/acquire-all.ts";
import { type Election, election } from "./kinds/election.ts";
import {
  type Inspection,
  inspection,
  type ListOptions,
  type LockPage,
  list,
  SHOWN,
} from "./kinds/inspection.ts";
import { type Latch, type LatchOptions, latch } from "./kinds/latch.ts";
import { type Mutexes, mutexes } from "./kinds/mutexes.ts";
import { type ReadWriteLock, readWriteLock } from "./kinds/read-write.ts";
import { type Semaphore, semaphore } from "./kinds/semaphore.ts";
import {
  type TransactionFunction,
  type TransactionOptions,
  type TransactionResult,
  transaction,
} from "./kinds/transaction.ts";
import { type AdoptOptions, adopt } from "./lease/adopt.ts";
import type { Lease } from "./lease/lease.ts";
import { type AcquireOptions, parseOptions } from "./lease/options.ts";
import { checkName } from "./names.ts";
import { WakeUps } from "./queue/wake-ups.ts";
import { perRequest } from "./request-scope.ts";

/** Locks by name: mutexes and all other kinds. Arguments are checked before any request is sent. */
export interface Locks extends Mutexes {
  /**
   * A read/write lock: many readers or one writer. Does no I/O; throws HoldfastError `invalid-argument` for a bad name.
   */
  readWrite(name: string): ReadWriteLock;
  /**
   * A semaphore: a lock with several permits, 1 to 1,000,000. If callers pass different numbers, each respects its own
   * limit, so versions with different numbers can run side by side. Does no I/O; throws HoldfastError
   * `invalid-argument` for a bad name or number.
   */
  semaphore(name: string, options: { readonly permits: number }): Semaphore;
  /**
   * Takes 1 to 100 names as one lease, all or none. One request if all are free; otherwise it waits for them in a fixed
   * order, so two such calls cannot deadlock. Names on different servers of a Redis Cluster are taken in that order
   * from the start. `lease.fence` is the greatest of their fencing tokens.
   *
   * @throws as `acquire`.
   */
  acquireAll(names: readonly string[], options?: AcquireOptions): Promise<Lease>;
  /**
   * Reads and changes any keys under one or several locks, in place of `WATCH`, `MULTI` and `EXEC`. The reads run with the
   * grant, and `fn` gets their replies. The writes that it returns run with the release, in one step, and only if the
   * lease is still held. That takes two round trips if the locks are free. `fn` runs once, and no write is applied twice.
   * Unlike `WATCH`, it keeps away only those writers that take one of the same locks.
   *
   * Reads and writes are up to 1,000 commands each, with up to 999 arguments in a command and 20,000 in all. They may
   * be the commands of strings, hashes, lists, sets, sorted sets, streams and JSON that name their keys and do not
   * block, and `TIME` and `PUBLISH`. Keys get no namespace. Values must be UTF-8 text, and a reply that is an integer is
   * exact up to 2^53. The reply to a read has the type that its command gives, if the reads are written in the call or
   * `as const`.
   *
   * @param locks - The name of a lock, or 1 to 50 names. Name each lock after its key, as `update` does. On a cluster
   * it is one name, which is the hash tag of every key.
   * @throws CommandFailedError if Redis refused a command; the writes before it stay. HoldfastError `unknown-outcome` if
   * all or the first writes may have been applied. After any other error nothing was written: those of `acquire` and of
   * `fn`, LockLostError, and `invalid-argument`, which is also the answer of `memoryStore()`, a quorum and the client of
   * the lock service.
   * @example
   * ```ts
   * const { written } = await locks.transaction(["funds:ada", "funds:bob"], [["GET", "funds:ada"]], ([funds]) => {
   *   if (Number(funds) < 20) return;
   *   return [
   *     ["DECRBY", "funds:ada", 20],
   *     ["INCRBY", "funds:bob", 20],
   *   ];
   * });
   * ```
   */
  transaction<const Reads extends readonly ReadCommand[]>(
    locks: string | readonly string[],
    reads: Reads,
    fn: TransactionFunction<RepliesTo<Reads>>,
    options?: TransactionOptions,
  ): Promise<TransactionResult<RepliesTo<Reads>>>;
  /** An election with one leader at a time. Does no I/O; throws HoldfastError `invalid-argument` for a bad name. */
  election(name: string): Election;
  /**
   * A latch that opens when it has been counted down to zero. All callers must pass the same `count`. Does no I/O;
   * throws HoldfastError `invalid-argument` for a bad name, count or `keepMs`.
   *
   * @example
   * ```ts
   * const latch = locks.latch("import:42", { count: 3 });
   * await latch.countDown(); // in each of the three workers
   * await latch.wait({ waitMs: 60_000 }); // in the process that continues after them
   * ```
   */
  latch(name: string, options: LatchOptions): Latch;
  /** Returns the holders and waiters of a name, with their times. Owners appear as a hash. */
  inspect(name: string): Promise<Inspection>;
  /**
   * Lists the names in use, or used within the last minute, in pages and in no particular order. For operators and
   * dashboards. The memory store and a Durable Object leave out the free locks of keys of `once` and of occurrences.
   */
  list(options?: ListOptions): Promise<LockPage>;
  /**
   * Ends all leases of a name, regardless of their owner. For operators. A holder is notified by its next request; until then
   * only the fencing token stops its writes.
   *
   * @param options.fence - Ends only the lease with this fencing token, as `inspect` shows it. If that has ended
   * meanwhile, the next holder keeps the lock.
   * @returns whether a lease was ended.
   */
  forceRelease(name: string, options?: { readonly fence?: number }): Promise<boolean>;
  /**
   * Continues a lease from another process (`lease.toJSON()`). `remainingMs()` is 0 until the first `extend()` or
   * renewal, since the other process's clock may differ. The store then also decides whether it is a read or a write lease.
   *
   * @throws HoldfastError `invalid-argument` when the value is not a lease's JSON, and for `renew` after `close()`.
   * @example
   * ```ts
   * const lease = locks.adopt(await message.json());
   * await lease.extend();
   * ```
   */
  adopt(json: unknown, options?: AdoptOptions): Lease;
}

/**
 * Creates the locks of one client. Does no I/O, and needs no secrets yet: without a `store`, the first call finds the
 * database in `UPSTASH_REDIS_REST_URL` and `UPSTASH_REDIS_REST_TOKEN`, or in Vercel's `KV_REST_API_…`.
 *
 * @throws HoldfastError `invalid-argument` for options that cannot work.
 * @example
 * ```ts
 * const locks = createLocks(); // in a Worker: createLocks({ env, waitUntil })
 * ```
 */
export function createLocks(options: LocksOptions = {}): Locks {
  return createLocksFor("createLocks", options);
}

/** The same for another public function or class, which messages then name. */
export function createLocksFor(maker: string, options: LocksOptions): Locks {
  return locksOver(connectToStore(maker, options, lockCommands), options);
}

const CONNECTION_PARTS = [
  "commands",
  "subscribe",
  "revocable",
  "closable",
  "maker",
  "onHandOver",
  "owner",
  "staysOpen",
];

/** The locks over a connection. */
function locksOver(connection: Connection, options: ClientOptions): Locks {
  const context = createContext(connection, options);
  const { clock, subscribe } = context;
  connection.revocable?.(() => {
    for (const lease of context.current.keeper.ownLeases()) lease.revoke({ isClosing: false });
  });
  connection.closable?.((sparesWork) => {
    const { keeper } = context.current;
    for (const lease of keeper.ownLeases().filter(({ storesResult }) => !storesResult)) {
      lease.askToStop();
      if (lease.followers.size === 0 && !(sparesWork && lease.openWork > 0))
        lease.revoke({ isClosing: true });
    }
    return keeper.ownLeases().map(({ terms }) => terms.claim);
  });
  return {
    ...mutexes(context),
    readWrite(name) {
      checkName(name);
      return readWriteLock(context, name);
    },
    semaphore(name, options) {
      checkName(name);
      return semaphore(context, name, options);
    },
    election(name) {
      checkName(name);
      return election(context, name);
    },
    latch(name, options) {
      checkName(name);
      const wakeUps = perRequest(() => new WakeUps(clock, subscribe, latchChannel(name)));
      return latch(context, wakeUps, name, options);
    },
    async acquireAll(names, given) {
      const sorted = checkNames(names);
      return context.closing.run(parseOptions(given, context.defaults, false), (options) =>
        context.releases.after(sorted, options.signal, () => acquireAll(context.current, sorted, options)),
      );
    },
    transaction: (locks, reads, fn, given) => transaction(context, locks, reads, fn, given),
    async inspect(name) {
      checkName(name);
      const reply = await context.releases.after([name], undefined, () =>
        context.commands.inspect(name, SHOWN, {}),
      );
      return inspection(name, reply, clock.wall());
    },
    list: async (options) => list(context.commands, clock, options),
    async forceRelease(name, options = {}) {
      checkName(name);
      const { fence } = checkKnown(options, ["fence"], "forceRelease option");
      if (fence !== undefined) checkWhole("fence", fence, 1, Number.MAX_SAFE_INTEGER);
      return context.releases.after([name], undefined, () =>
        context.commands.forceRelease(name, randomToken(clock), {}, fence?.toString()),
      );
    },
    adopt(json, options) {
      // Nothing would end the renewal. Without one, a request that is still open may finish with its lease.
      if (options?.renew) context.closing.check();
      return adopt(context.current.keeper, json, options);
    },
  };
}

/**
 * Creates the locks of one client over any connection. They do everything that those of `createLocks` do, such as
 * waiting, renewal and loss notification. Does no I/O.
 *
 * The connection must call `onSend` of a command's options right before it sends each try, since leases count from the
 * last call. It must also respect `signal`, `budgetMs` and `attemptMs`.
 *
 * @throws HoldfastError `invalid-argument` for a connection or options that cannot work.
 * @example
 * ```ts
 * const locks = createLocksOver({ commands: overHttp(url, token), subscribe: overEvents(url, token) });
 * ```
 */
export function createLocksOver(connection: Connection, options: ClientOptions = {}): Locks {
  const { commands, subscribe, revocable } = checkKnown(connection, CONNECTION_PARTS, "connection part");
  if ((typeof commands !== "object" && typeof commands !== "function") || commands === null)
    throw invalid("createLocksOver needs a connection with commands.");
  for (const [part, fn] of Object.entries({ subscribe, revocable }))
    if (fn !== undefined && typeof fn !== "function") throw invalid(`${part} must be a function.`);
  return locksOver(connection, checkKnown(options, CLIENT_OPTIONS, "createLocksOver option"));
}
