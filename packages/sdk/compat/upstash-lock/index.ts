import { DAY_MS, MIN_TTL_MS } from "../../core/argument-limits.ts";
import { sleep, systemClock } from "../../core/clock.ts";
import { hasCode, invalid } from "../../core/errors.ts";
import { createMutexesForApi, type Mutexes } from "../../core/kinds/mutexes.ts";
import type { Lease } from "../../core/lease/lease.ts";
import { checkName } from "../../core/lock-names-and-keys.ts";
import { checkKnown, checkMs } from "../../core/validate-arguments.ts";
import { checkAtLeast, checkDelay, toLockName, totalRetryMs } from "../normalize-arguments.ts";
import { type LockSource, resolveLocks, tryThenWait } from "../resolve-client-and-acquire.ts";

export type { LockSource, RestEndpoint, UpstashRedisClient } from "../resolve-client-and-acquire.ts";

/** How long a `Lock` waits, expressed as `@upstash/lock` retry settings. */
export interface RetryConfig {
  /** The number of attempts the original would make. At least 1, or `Infinity` for unlimited. Default: 3. */
  readonly attempts?: number;
  /** Milliseconds between attempts. Default: 100. */
  readonly delay?: number;
}

/** Options for `Lock.acquire`. */
export interface LockAcquireConfig {
  /** Overrides the constructor's `lease` for this acquisition. */
  readonly lease?: number;
  readonly retry?: RetryConfig;
  /** Accepted but ignored. Each lease gets a random owner token. */
  readonly uuid?: string;
}

/** Options for the `Lock` constructor. */
export interface LockCreateConfig {
  /** The lock name, 1 to 512 UTF-16 code units. */
  readonly id: string;
  /**
   * Locks from `createLocks`, an `@upstash/redis` client, its URL and token, or a store. Pass locks to set a namespace
   * or `waitUntil`. With an `@upstash/redis` client or a URL, calls reject if `HOLDFAST_NAMESPACE` is set. To use the
   * client's middleware, pass `upstashStore(redis)`, which has the same restriction.
   */
  readonly redis: LockSource;
  /** How long the lock is held unless extended. Range: 10 to 86,400,000 ms. Default: 10,000. */
  readonly lease?: number;
  /** How long `acquire` waits: `(attempts - 1) * delay`. Default: 200 ms. */
  readonly retry?: RetryConfig;
}

/** The result of `Lock.getStatus`. */
export type LockStatus = "ACQUIRED" | "FREE";

/** The configuration that the original stores. Exported only as a type. */
export interface LockConfig extends Required<LockCreateConfig> {
  readonly UUID: string | null;
}

/** Options for a class that the original documents but doesn't export. */
export interface DebounceConfig {
  readonly redis: LockSource;
  readonly id: string;
  readonly wait: number;
  /** The function that the original debounces. */
  readonly callback: (...args: never[]) => unknown;
}

/** How long `@upstash/redis` retries when the database is unreachable. */
const RETRY_WINDOW_MS = 4300;

/**
 * A replacement for `Lock` from `@upstash/lock`. It waits in a queue instead of polling, tolerates lost responses, and
 * extends with millisecond precision.
 *
 * As in the original, an instance only tracks its latest `acquire`, so each caller needs its own instance. A shared
 * instance can fail to release its lock, or release the next caller's.
 *
 * @example
 * ```ts
 * import { createLocks } from "holdfast";
 * import { Lock } from "holdfast/compat/upstash-lock";
 *
 * const lock = new Lock({ id: "unique-lock-id", redis: createLocks() });
 * if (await lock.acquire()) {
 *   await criticalSection();
 *   await lock.release();
 * }
 * ```
 */
export class Lock {
  readonly id: string;
  readonly #locks: Mutexes;
  readonly #settings: Settings;
  #lease: Lease | undefined;
  /** Expected expiration on the local clock. Unlike `remainingMs()`, this doesn't subtract the drift allowance. */
  #expiresAt = 0;

  /**
   * Creates a lock. Performs no I/O.
   *
   * @throws HoldfastError `invalid-argument` for an invalid ID, client, or number.
   */
  constructor({ id, redis, lease, retry }: LockCreateConfig) {
    checkName(toLockName(id));
    this.#locks = resolveLocks("Lock", redis, createMutexesForApi);
    this.id = id;
    this.#settings = parseSettings({ lease, retry }, DEFAULTS);
  }

  /**
   * Waits in the queue and acquires the lock. If that fails, this instance forgets any lease it holds, leaving it to
   * expire.
   *
   * @returns false if the lock stayed held.
   * @throws HoldfastError `unavailable` if the database doesn't respond, so `false` always means the lock was held.
   */
  async acquire(config: LockAcquireConfig = {}): Promise<boolean> {
    try {
      checkKnown(config, ["lease", "retry", "uuid"], "acquire option");
      const { lease: ttlMs, attempts, delay } = parseSettings(config, this.#settings);
      const waitMs = totalRetryMs(attempts - 1, delay);
      const acquire = (waitMs: number) => this.#locks.acquire(toLockName(this.id), { ttlMs, waitMs });
      this.#lease = await withRetries(() => tryThenWait(acquire, waitMs));
      this.#expiresAt = Date.now() + ttlMs;
      return true;
    } catch (error) {
      // If callers share this instance, a caller that failed to acquire the lock could otherwise release the holder's
      // lease.
      this.#lease = undefined;
      if (hasCode(error, "timeout")) return false;
      throw error;
    }
  }

  /**
   * Releases the lock from this instance's latest `acquire`.
   *
   * @returns false if the lock had already ended or that `acquire` failed.
   * @throws HoldfastError `unavailable` if the database doesn't respond. The release continues in the background.
   */
  async release(): Promise<boolean> {
    const lease = this.#lease;
    if (!lease) return false;
    this.#lease = undefined;
    try {
      return (await withRetries(() => lease.release())) === "released";
    } catch (error) {
      this.#lease ??= lease;
      throw error;
    }
  }

  /**
   * Adds `amt` milliseconds to the remaining time. A retried request doesn't add them twice.
   *
   * @returns false if the lock was lost or never acquired.
   */
  async extend(amt: number): Promise<boolean> {
    checkMs("amt", amt, 1, DAY_MS);
    const lease = this.#lease;
    if (!lease) return false;
    const ttlMs = Math.max(lease.remainingMs(), this.#expiresAt - Date.now(), 0) + amt;
    if (!(await extendTo(lease, ttlMs))) return false;
    this.#expiresAt = Date.now() + ttlMs;
    return true;
  }

  /** Checks with the database whether this object holds the lock. */
  async getStatus(): Promise<LockStatus> {
    // To check the lease, extend it to the time it already has left. That changes nothing, and it only succeeds if the
    // lease is held.
    const isHeld = this.#lease && (await extendTo(this.#lease, this.#lease.remainingMs()));
    return isHeld ? "ACQUIRED" : "FREE";
  }
}

async function withRetries<T>(fn: () => Promise<T>): Promise<T> {
  const startedAt = systemClock.now();
  for (let retryCount = 0; ; retryCount++) {
    try {
      return await fn();
    } catch (error) {
      if (!hasCode(error, "unavailable") || systemClock.now() - startedAt >= RETRY_WINDOW_MS) throw error;
    }
    await sleep(systemClock, 50 * Math.exp(retryCount));
  }
}

interface Settings {
  readonly lease: number;
  readonly attempts: number;
  readonly delay: number;
}

const DEFAULTS: Settings = { lease: 10_000, attempts: 3, delay: 100 };

function parseSettings(
  { lease, retry = {} }: { lease?: number | undefined; retry?: RetryConfig | undefined },
  defaults: Settings,
): Settings {
  const { attempts, delay } = checkKnown(retry, ["attempts", "delay"], "retry option");
  return {
    lease: checkMs("lease", lease ?? defaults.lease, MIN_TTL_MS, DAY_MS),
    attempts: checkAtLeast("retry.attempts", attempts ?? defaults.attempts, 1),
    delay: checkDelay("retry.delay", delay ?? defaults.delay),
  };
}

async function extendTo(lease: Lease, ttlMs: number): Promise<boolean> {
  if (ttlMs > DAY_MS) throw invalid(`a lock cannot be extended beyond ${DAY_MS} ms from now.`);
  if (lease.remainingMs() === 0) return false;
  try {
    return (await withRetries(() => lease.extend(Math.max(ttlMs, MIN_TTL_MS)))) > 0;
  } catch (error) {
    if (hasCode(error, "lost")) return false;
    throw error;
  }
}
