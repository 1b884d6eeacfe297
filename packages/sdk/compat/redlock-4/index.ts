import { type ErrorCode, HoldfastError, hasCode } from "../../core/errors.ts";
import { ErrorEmitter } from "../redlock/emitter.ts";
import {
  type Client,
  type ExecutionError,
  type Lock as HeldLock,
  Redlock as Redlock5,
  type Settings,
} from "../redlock/index.ts";

export type { Client, LockSource, RestEndpoint, UpstashRedisClient } from "../redlock/index.ts";
export { Redlock as default };

/** The original's options with its defaults. Custom scripts are refused. */
export type Options = Partial<Omit<Settings, "automaticExtensionThreshold">>;

/** A lock on one or more resources, returned by `Redlock.lock`. */
export class Lock {
  readonly redlock: Redlock;
  readonly resource: string[];
  /** The number of tries until the lock was acquired. */
  readonly attempts: number;
  /** The number of allowed tries that were not needed. */
  readonly attemptsRemaining: number;
  /** @internal Replaced by each `extend`. */
  held: HeldLock;

  /** @internal Created by `Redlock`. */
  constructor(redlock: Redlock, held: HeldLock, retryCount: number) {
    this.redlock = redlock;
    this.resource = held.resources;
    this.attempts = held.attempts.length;
    this.attemptsRemaining = retryCount - this.attempts;
    this.held = held;
  }

  /** The owner token on one of the servers. A secret. */
  get value(): string {
    return this.held.value;
  }

  /**
   * When the holder must stop relying on the lock, in milliseconds since the epoch by the local clock; 0 after its end.
   */
  get expiration(): number {
    return this.held.expiration;
  }

  /** Same as `redlock.unlock(lock)`. */
  unlock(callback?: Callback<void>): Promise<void> {
    return this.redlock.unlock(this, callback);
  }

  /** Same as `redlock.extend(lock, ttl)`. */
  extend(ttl: number, callback?: Callback<Lock>): Promise<Lock> {
    return this.redlock.extend(this, ttl, callback);
  }
}

/**
 * A lock could not be acquired, extended or released. Unlike the original, it has a `code`, which is `timeout` for a
 * busy lock.
 */
export class LockError extends HoldfastError {
  /** The number of tries. */
  readonly attempts: number;

  constructor(
    message: string = "Failed to lock the resource.",
    attempts: number = 0,
    code: ErrorCode = "unavailable",
    options?: ErrorOptions,
  ) {
    super(code, message, options);
    this.name = "LockError";
    this.attempts = attempts;
  }
}

/**
 * `Redlock` of `redlock` 4 over Holdfast, with promises or callbacks. With one client, a lock waits in the queue, first
 * come, first served. With several, it needs a majority and retries like the original.
 *
 * @example
 * ```ts
 * import Redlock from "holdfast/compat/redlock-4";
 *
 * const redlock = new Redlock([ioredisStore(client)], { retryCount: 10 });
 * redlock.on("clientError", (error) => console.error(error));
 * const lock = await redlock.lock("locks:account:322456", 1000);
 * await something();
 * await lock.unlock();
 * ```
 */
export class Redlock extends ErrorEmitter<"clientError"> {
  static readonly LockError: typeof LockError = LockError;
  static readonly Lock: typeof Lock = Lock;
  /** Another name for `lock`. */
  readonly acquire: this["lock"] = this.lock;
  /** Another name for `lockWithOptions`. */
  readonly acquireWithOptions: this["lockWithOptions"] = this.lockWithOptions;
  /** Another name for `unlock`. */
  readonly release: this["unlock"] = this.unlock;
  readonly servers: readonly Client[];
  readonly driftFactor: number;
  readonly retryCount: number;
  readonly retryDelay: number;
  readonly retryJitter: number;
  readonly #redlock: Redlock5;

  /**
   * @param clients one for each independent database: stores, locks, `@upstash/redis` clients or `{ url, token }`.
   * @throws HoldfastError `invalid-argument` for a client or option that cannot work. Does no I/O.
   */
  constructor(clients: readonly Client[], options: Options = {}) {
    super();
    this.#redlock = new Redlock5(clients, options);
    this.servers = [...this.#redlock.clients];
    const { driftFactor, retryCount, retryDelay, retryJitter } = this.#redlock.settings;
    this.driftFactor = driftFactor;
    this.retryCount = retryCount;
    this.retryDelay = retryDelay;
    this.retryJitter = retryJitter;
    // A busy resource is not a client error.
    this.#redlock.on("error", (error) => {
      if (!hasCode(error, "timeout") && !hasCode(error, "lost")) this.emit("clientError", error);
    });
  }

  /**
   * Takes one resource, or all of several.
   *
   * @param ttl 10 to 86,400,000 ms.
   * @throws LockError when no majority of the servers granted the lock. `code` is `timeout` if it was busy.
   */
  lock(resource: string | readonly string[], ttl: number, callback?: Callback<Lock>): Promise<Lock> {
    return this.lockWithOptions(resource, ttl, {}, callback);
  }

  /** Same as `lock`, with its own `retryCount` and `retryDelay`. */
  lockWithOptions(
    resource: string | readonly string[],
    ttl: number,
    options: Options,
    callback?: Callback<Lock>,
  ): Promise<Lock> {
    const resources = [resource].flat();
    const retryCount = options.retryCount ?? this.retryCount;
    const locking = this.#redlock.acquire(resources, ttl, options).then(
      (held) => new Lock(this, held, retryCount),
      (error) => fail(`Exceeded ${retryCount} attempts to lock the resource "${resources}".`, error),
    );
    return nodeify(locking, callback);
  }

  /**
   * Releases the lock. An expired or lost lock is not an error.
   *
   * @throws LockError `unavailable` when no majority answered. Releasing continues in the background.
   */
  unlock(lock: Lock, callback?: Callback<void>): Promise<void> {
    const unlocking = this.#redlock.release(lock.held).then(
      () => {},
      (error) => fail(`Unable to fully release the lock on resource "${lock.resource}".`, error),
    );
    return nodeify(unlocking, callback);
  }

  /**
   * Makes the lock last `ttl` from now. Never shortens it.
   *
   * @returns the same lock.
   * @throws LockError `lost` when it is no longer held on a majority, `unavailable` when no majority answered in time.
   */
  extend(lock: Lock, ttl: number, callback?: Callback<Lock>): Promise<Lock> {
    const extending = this.#redlock.extend(lock.held, ttl).then(
      (held) => {
        lock.held = held;
        return lock;
      },
      (error) => fail(`Cannot extend lock on resource "${lock.resource}".`, error),
    );
    return nodeify(extending, callback);
  }

  /** Does nothing: close the connections that you opened. */
  quit(callback?: Callback<void>): Promise<void> {
    return nodeify(Promise.resolve(), callback);
  }
}

/** Converts the error of redlock 5 to that of redlock 4. Any other error, such as a wrong argument, is rethrown. */
function fail(message: string, error: unknown): never {
  const { name, code, attempts, message: why } = error as ExecutionError;
  if (name !== "ExecutionError") throw error;
  // Programs recognize a busy lock by the original's message.
  throw new LockError(code === "timeout" ? message : `${message} ${why}`, attempts.length, code, {
    cause: error,
  });
}

/** Called with an error, or with `null` and the result. */
export type Callback<T> = (error: Error | null, value?: T) => void;

/**
 * Passes the result to the callback, if there is one, like Bluebird's `nodeify`: an error thrown by the callback is
 * uncaught, and the returned promise needs no handler.
 */
function nodeify<T>(work: Promise<T>, callback: Callback<T> | undefined): Promise<T> {
  if (typeof callback !== "function") return work;
  const call = (...result: Parameters<Callback<T>>) => void setTimeout(() => callback(...result), 0);
  work.then(
    (value) => call(null, value),
    (error) => call(error),
  );
  return work;
}
