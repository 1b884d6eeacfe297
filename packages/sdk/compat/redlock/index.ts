import { randomFraction, sleep, systemClock } from "../../core/clock.ts";
import { createLocksFor, type Locks } from "../../core/create-locks.ts";
import { invalid } from "../../core/errors.ts";
import { checkNames } from "../../core/kinds/acquire-all.ts";
import { checkTtl } from "../../core/lease/options.ts";
import { nameOf } from "../arguments.ts";
import { resolveLocks, tryThenWait } from "../shared.ts";
import { ErrorEmitter } from "./emitter.ts";
import { type Attempts, ExecutionError, lostVoteError, ResourceLockedError } from "./errors.ts";
import { type Client, type ExecutionStats, Holding, type RedlockAbortSignal } from "./holding.ts";
import { parseSettings, retryPauseMs, type Settings, totalWaitMs } from "./settings.ts";
import { collectVotes, countMajority, type Vote } from "./vote.ts";

export type { LockSource, RestEndpoint, UpstashRedisClient } from "../shared.ts";
export type { Client, ClientExecutionResult, ExecutionStats, RedlockAbortSignal } from "./holding.ts";
export type { Settings } from "./settings.ts";
export { ExecutionError, Redlock as default, ResourceLockedError };

type Routine<T> = (signal: RedlockAbortSignal) => Promise<T>;

/**
 * `Redlock` of `redlock` 5 over Holdfast. With one client, a lock waits in the queue, first come, first served. With
 * several, it needs a majority and retries like the original.
 *
 * @example
 * ```ts
 * import Redlock from "holdfast/compat/redlock";
 *
 * const redlock = new Redlock([ioredisStore(client)], { retryCount: 10 });
 * await redlock.using([senderId, recipientId], 5000, async (signal) => {
 *   await something();
 *   if (signal.aborted) throw signal.error;
 * });
 * ```
 */
export class Redlock extends ErrorEmitter<"error"> {
  readonly clients: ReadonlySet<Client>;
  readonly settings: Settings;
  readonly #locks = new Map<Client, Locks>();
  readonly #quorum: number;

  /**
   * @param clients one for each independent database: stores, locks, `@upstash/redis` clients or `{ url, token }`.
   * @throws HoldfastError `invalid-argument` for a client or setting that cannot work. Does no I/O.
   */
  constructor(clients: Iterable<Client>, settings?: Partial<Settings>) {
    super();
    this.clients = new Set(clients);
    this.settings = parseSettings(settings);
    this.#quorum = countMajority(this.clients);
    if (this.clients.size === 0) throw invalid("Redlock needs at least one client.");
    for (const client of this.clients) {
      const locks = resolveLocks("Redlock", client, createLocksFor);
      if (typeof locks.acquireAll !== "function") throw invalid("Redlock needs locks of createLocks.");
      this.#locks.set(client, locks);
    }
  }

  /** Does nothing: close the connections that you opened. */
  async quit(): Promise<void> {}

  /**
   * Takes all resources or none. A number counts as its digits, as in the original.
   *
   * @param duration 10 to 86,400,000 ms.
   * @throws ExecutionError when no majority of the servers granted the lock. `code` is `timeout` if it was busy. Errors
   * from outside this library, such as those of Next.js, are rethrown unchanged.
   */
  acquire(resources: string[], duration: number, settings?: Partial<Settings>): Promise<Lock> {
    return this.#acquire(resources, duration, settings, false);
  }

  /**
   * Releases the lock. An expired or lost lock is not an error.
   *
   * @throws ExecutionError `unavailable` when no majority answered within the retries of the settings. Releasing
   * continues in the background.
   */
  async release(lock: Lock, settings?: Partial<Settings>): Promise<ExecutionResult> {
    lock.holding.close();
    const release = async (client: Client) => void (await lock.holding.of(client)?.release());
    return { attempts: await this.#repeat(settings, false, () => this.#vote(release)) };
  }

  /**
   * Makes the lock last `duration` from now. Never shortens it.
   *
   * @returns a new lock, which replaces the given one.
   * @throws ExecutionError `lost` when it is no longer held on a majority, `unavailable` when no majority answered in
   * time.
   */
  async extend(lock: Lock, duration: number, settings?: Partial<Settings>): Promise<Lock> {
    checkTtl(duration);
    if (lock.expiration === 0) throw new ExecutionError("lost", "Cannot extend an already-expired lock.", []);
    const extend = async (client: Client) => {
      const lease = lock.holding.of(client);
      if (!lease) throw new ResourceLockedError("this server had not granted the lock.");
      await lease.extend(duration);
    };
    return lock.replace(await this.#repeat(settings, false, () => this.#vote(extend)));
  }

  /**
   * Acquires the lock, runs `routine`, and releases the lock when the routine settles. The lock is renewed meanwhile,
   * for at most a day. Returns the routine's result even if the lock was lost: the signal notifies the routine in time.
   */
  using<T>(
    resources: string[],
    duration: number,
    settings: Partial<Settings>,
    routine: Routine<T>,
  ): Promise<T>;
  using<T>(resources: string[], duration: number, routine: Routine<T>): Promise<T>;
  async using<T>(
    resources: string[],
    duration: number,
    ...rest: [Partial<Settings>, Routine<T>] | [Routine<T>]
  ): Promise<T> {
    const routine = rest.at(-1);
    if (typeof routine !== "function")
      throw invalid("using needs a routine: using(resources, duration, routine).");
    const settings = rest.length > 1 ? (rest[0] as Partial<Settings>) : undefined;
    const lock = await this.#acquire(resources, duration, settings, true);
    const letExit = lock.holding.stay();
    try {
      return await lock.holding.begin(() => routine(lock.holding.signal));
    } finally {
      letExit();
      await lock.holding.discard();
    }
  }

  async #acquire(
    resources: string[],
    duration: number,
    settings: Partial<Settings> | undefined,
    renew: boolean,
  ): Promise<Lock> {
    const names = checkNames(Array.isArray(resources) ? resources.map(nameOf) : resources);
    checkTtl(duration);
    // With one server, wait in its queue. With several, retry instead: two clients could each be first in one queue and
    // wait for the other.
    const single = this.clients.size === 1;
    let holding = new Holding(this.#quorum);
    const tryOnce = async (leftMs: number) => {
      holding = new Holding(this.#quorum);
      const vote = await this.#vote(async (client) => {
        const locks = this.#locks.get(client) as Locks;
        const acquire = (waitMs: number) => locks.acquireAll(names, { ttlMs: duration, waitMs, renew });
        holding.add(client, await tryThenWait(acquire, single ? Math.floor(leftMs) : 0));
      });
      // Leases may have expired while other servers were slow, so check that a majority still holds the lock.
      const won = vote.won && holding.expiresAt() > 0;
      if (!won) await holding.discard();
      return { ...vote, won };
    };
    const attempts = await this.#repeat(settings, !single, tryOnce);
    return new Lock(this, resources, attempts, holding);
  }

  /**
   * Repeats a vote within the limits of the settings: while servers do not answer, or with `whileBusy` after any failure.
   */
  async #repeat(
    given: Partial<Settings> | undefined,
    whileBusy: boolean,
    tryOnce: (leftMs: number) => Promise<Vote>,
  ): Promise<Attempts> {
    const settings = parseSettings(given, this.settings);
    const { retryCount } = settings;
    const started = systemClock.now();
    const leftMs = () => Math.max(totalWaitMs(settings) - (systemClock.now() - started), 0);
    const attempts: Attempts = [];
    for (;;) {
      const { won, reasons, stats } = await tryOnce(leftMs());
      attempts.push(stats);
      if (won) return attempts;
      const failed = lostVoteError(reasons, attempts);
      const again = whileBusy
        ? retryCount === -1 || attempts.length <= retryCount
        : failed.code === "unavailable" && leftMs() > 0;
      if (!again) throw failed;
      await sleep(systemClock, retryPauseMs(settings, randomFraction(systemClock)));
    }
  }

  #vote(request: (client: Client) => Promise<void>): Promise<Vote> {
    return collectVotes(this.clients, request, (error) => this.emit("error", error));
  }
}

/** The result of a release. */
export interface ExecutionResult {
  readonly attempts: ReadonlyArray<Promise<ExecutionStats>>;
}

/** A lock on one or more resources, returned by `Redlock.acquire` and `extend`. */
export class Lock {
  readonly redlock: Redlock;
  readonly resources: string[];
  /** The servers' votes in each try. */
  readonly attempts: ReadonlyArray<Promise<ExecutionStats>>;
  /** @internal */
  readonly holding: Holding;
  #replaced = false;

  /** @internal Created by `Redlock`. */
  constructor(
    redlock: Redlock,
    resources: string[],
    attempts: ReadonlyArray<Promise<ExecutionStats>>,
    holding: Holding,
  ) {
    this.redlock = redlock;
    this.resources = resources;
    this.attempts = attempts;
    this.holding = holding;
  }

  /** The owner token on one of the servers. A secret. */
  get value(): string {
    return this.holding.owner;
  }

  /**
   * When the holder must stop relying on the lock, in milliseconds since the epoch by the local clock; 0 after its end.
   */
  get expiration(): number {
    return this.#replaced ? 0 : this.holding.expiresAt();
  }

  /** Same as `redlock.release(lock)`. */
  release(): Promise<ExecutionResult> {
    return this.redlock.release(this);
  }

  /** Same as `redlock.extend(lock, duration)`. */
  extend(duration: number): Promise<Lock> {
    return this.redlock.extend(this, duration);
  }

  /** @internal Ends this lock, and returns a new one with the same leases. */
  replace(attempts: ReadonlyArray<Promise<ExecutionStats>>): Lock {
    this.#replaced = true;
    return new Lock(this.redlock, this.resources, attempts, this.holding);
  }
}
