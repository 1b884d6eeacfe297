import type { Json, LeaseMode, ReleaseOutcome } from "../values.ts";

/**
 * A serialized lease, for `locks.adopt` in another process. It contains the owner token, which is enough to extend and
 * release the lease, so keep it secret.
 */
export interface LeaseJSON {
  readonly version: 1;
  readonly name: string;
  readonly mode: LeaseMode;
  readonly owner: string;
  readonly attemptId: string;
  readonly fence: number;
  /** With several names: all of them, and the fencing token of each. */
  readonly names?: readonly string[];
  readonly fences?: readonly number[];
  /** Of a lock with several holders: its kind, and how much of it the lease has. */
  readonly kind?: "readwrite" | "semaphore";
  readonly weight?: number;
  readonly metadata?: Json;
  readonly acquiredAt: number;
  readonly expiresAt: number;
  readonly ttlMs: number;
}

/**
 * The right to a name for a limited time. When a call returns a lease, the store holds it for the whole `ttlMs`, less the
 * time on the way.
 *
 * A lease ends with `release()`, or it is lost. In that case `signal` aborts with a `LockLostError`, at the latest when
 * the lease expires, even if the store is unreachable. If a late write would do harm, send `fence` with each write, and
 * let the resource refuse smaller tokens.
 */
export interface Lease extends AsyncDisposable {
  /** The name; the first one if there are several. */
  readonly name: string;
  /** All names: more than one after `acquireAll`. */
  readonly names: readonly string[];
  readonly mode: LeaseMode;
  /** Proves ownership. A secret. */
  readonly owner: string;
  /** The fencing token: greater than that of every earlier lease of each name. A safe integer. */
  readonly fence: number;
  readonly metadata: Json | undefined;
  /** When the lease was requested, in milliseconds since the epoch by the local clock. */
  readonly acquiredAt: number;
  /** When the holder must stop relying on it, in milliseconds since the epoch by the local clock. */
  readonly expiresAt: number;
  /**
   * How long the holder may still rely on the lease, in milliseconds; 0 after its end. It counts from before the request
   * was sent, and subtracts 1 % for the drift of clocks and 2 ms for rounding.
   */
  remainingMs(): number;
  /** Aborts with a `LockLostError` when the lease is lost. Does not abort after `release()`. */
  readonly signal: AbortSignal;
  /**
   * Makes the lease last `ttlMs` from now (default: its original TTL), within its `maxHoldMs`. Never shortens it.
   *
   * @returns how long the holder may now rely on it, in milliseconds.
   * @throws LockLostError when the lease is lost. In an outage, the request is repeated until the lease is about to end.
   * @throws HoldfastError `unavailable` when there is no time for another try. The lease is then valid until `expiresAt`.
   */
  extend(ttlMs?: number): Promise<number>;
  /**
   * Releases the lock. Further calls return the same result.
   *
   * @throws HoldfastError `unavailable` when the store did not answer within a few seconds. The lease has ended for its
   * holder all the same. Releasing goes on in the background, and the name is free at `expiresAt` at the latest.
   */
  release(): Promise<ReleaseOutcome>;
  /**
   * Serializes the lease for `locks.adopt` in another process. That process may rely on it from then on, so `close()` of
   * this client no longer releases it. `release()` still does.
   */
  toJSON(): LeaseJSON;
}
