import { type ErrorCode, HoldfastError, hasCode } from "../../core/errors.ts";
import { ErrorEmitter } from "../redlock/error-emitter.ts";
import {
  type Client,
  type ExecutionError,
  type Lock as HeldLock,
  Redlock as Redlock5,
  type Settings,
} from "../redlock/index.ts";

export type { Client, LockSource, RestEndpoint, UpstashRedisClient } from "../redlock/index.ts";
export { Redlock as default };

/** Redlock options, with the original's defaults. Custom scripts are rejected. */
export type Options = Partial<Omit<Settings, "automaticExtensionThreshold">>;

/** A lock on one or more resources, returned by `Redlock.lock`. */
export class Lock {
  readonly redlock: Redlock;
  readonly resource: string[];
  /** The number of attempts it took to acquire the lock. */
  readonly attempts: number;
  /** The number of unused attempts. */
  readonly attemptsRemaining: number;
  /** @internal Replaced by each `extend`. */
  held: HeldLock;

  /** @internal Created by `Redlock`. */
  constructor(redlock: Redlock, heldLock: HeldLock, retryCount: number) {
    this.redlock = redlock;
    this.resource = heldLock.resources;
    this.attempts = heldLock.attempts.length;
    this.attemptsRemaining = retryCount - this.attempts;
    this.held = heldLock;
  }

  /** The owner token on one of the servers. Keep it secret. */
  get value(): string {
    return this.held.value;
  }

  /**
   * When to stop relying on the lock, in milliseconds since the epoch on the local clock. 0 once the lock has ended.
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
 * A lock couldn't be acquired, extended, or released. Unlike the original, this error has a `code`, which is `timeout`
 * if the lock was held.
 */
export class LockError extends HoldfastError {
  /** The number of attempts. */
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
 * A replacement for `Redlock` from `redlock` 4, supporting promises and callbacks. With one client, callers wait in a
 * FIFO queue. With multiple clients, it requires a majority and retries like the original.
 *
 * It returns native promises instead of Bluebird's, so replace `disposer` with `try` and `finally`. Namespaces, multiple
 * resources, and continuing a lock in another process work as in `Redlock` from `holdfast/compat/redlock`.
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
  /** Alias for `lock`. */
  readonly acquire: this["lock"] = this.lock;
  /** Alias for `lockWithOptions`. */
  readonly acquireWithOptions: this["lockWithOptions"] = this.lockWithOptions;
  /** Alias for `unlock`. */
  readonly release: this["unlock"] = this.unlock;
  readonly servers: readonly Client[];
  readonly driftFactor: number;
  readonly retryCount: number;
  readonly retryDelay: number;
  readonly retryJitter: number;
  readonly #redlock: Redlock5;

  /**
   * Creates an instance. Performs no I/O.
   *
   * @param clients one per independent database: stores, locks, `@upstash/redis` clients, or `{ url, token }`.
   * @throws HoldfastError `invalid-argument` for an invalid client or option.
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
   * Acquires one or more resources, all or none.
   *
   * @param ttl 10 to 86,400,000 ms.
   * @throws LockError if a majority didn't grant the lock. `code` is `timeout` if it was held.
   */
  lock(resource: string | readonly string[], ttl: number, callback?: Callback<Lock>): Promise<Lock> {
    return this.lockWithOptions(resource, ttl, {}, callback);
  }

  /** Like `lock`, with per-call `retryCount` and `retryDelay`. */
  lockWithOptions(
    resource: string | readonly string[],
    ttl: number,
    options: Options,
    callback?: Callback<Lock>,
  ): Promise<Lock> {
    const resources = Array.isArray(resource) ? resource : [resource];
    const retryCount = options.retryCount ?? this.retryCount;
    const lockPromise = this.#redlock.acquire(resources, ttl, options).then(
      (heldLock) => new Lock(this, heldLock, retryCount),
      (error) =>
        throwLockError(() => `Exceeded ${retryCount} attempts to lock the resource "${resources}".`, error),
    );
    return nodeify(lockPromise, callback);
  }

  /**
   * Releases the lock. An expired or lost lock isn't an error.
   *
   * @throws LockError `unavailable` if a majority didn't respond. The release continues in the background.
   */
  unlock(lock: Lock, callback?: Callback<void>): Promise<void> {
    const unlockPromise = this.#redlock.release(lock.held).then(
      () => {},
      (error) =>
        throwLockError(() => `Unable to fully release the lock on resource "${lock.resource}".`, error),
    );
    return nodeify(unlockPromise, callback);
  }

  /**
   * Extends the lock to `ttl` ms from now. Never shortens it.
   *
   * @returns the same lock.
   * @throws LockError `lost` if the lock is no longer held on a majority, or `unavailable` if a majority didn't respond
   * in time.
   */
  extend(lock: Lock, ttl: number, callback?: Callback<Lock>): Promise<Lock> {
    const extendPromise = this.#redlock.extend(lock.held, ttl).then(
      (heldLock) => {
        lock.held = heldLock;
        return lock;
      },
      (error) => throwLockError(() => `Cannot extend lock on resource "${lock.resource}".`, error),
    );
    return nodeify(extendPromise, callback);
  }

  /** Does nothing. Close your own connections. */
  quit(callback?: Callback<void>): Promise<void> {
    return nodeify(Promise.resolve(), callback);
  }
}

/** @param describe - Called only if the arguments were valid, because it quotes resources of any size. */
function throwLockError(describe: () => string, error: unknown): never {
  const { name, code, attempts, message: detail } = error as ExecutionError;
  if (name !== "ExecutionError") throw error;
  const message = describe();
  // Keep the original library's exact message for `timeout`, because callers match it to detect contention.
  throw new LockError(code === "timeout" ? message : `${message} ${detail}`, attempts.length, code, {
    cause: error,
  });
}

/** Called with an error, or with `null` and the result. */
export type Callback<T> = (error: Error | null, value?: T) => void;

/**
 * This behaves like Bluebird's `nodeify`. If the callback throws, the error becomes an uncaught exception. The caller
 * doesn't need to add a rejection handler to the returned promise.
 */
function nodeify<T>(promise: Promise<T>, callback: Callback<T> | undefined): Promise<T> {
  if (typeof callback !== "function") return promise;
  const deferCallback = (...result: Parameters<Callback<T>>) => void setTimeout(() => callback(...result), 0);
  promise.then(
    (value) => deferCallback(null, value),
    (error) => deferCallback(error),
  );
  return promise;
}
