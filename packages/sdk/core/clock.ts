import { onAbort } from "./abort-signals.ts";
import { invalid } from "./errors.ts";
import { HiddenTabTimer, isPage } from "./hidden-tab-timer.ts";

/**
 * A source of time and randomness that tests and simulations can replace. The built-in clock uses `performance`,
 * `Date`, timers, and `crypto.getRandomValues`.
 */
export interface Clock {
  /** Returns monotonic time in milliseconds, possibly fractional. */
  now(): number;
  /** Returns milliseconds since the Unix epoch. The value can jump. */
  wall(): number;
  /** Runs `fn` once after `ms` milliseconds (0 to 2,147,483,647). */
  setTimeout(fn: () => void, ms: number): unknown;
  /** Cancels a timer created by `setTimeout`. */
  clearTimeout(handle: unknown): void;
  /** Returns unguessable bytes for owner tokens. */
  randomBytes(length: number): Uint8Array;
}

/** The platform's clock. */
export const systemClock: Clock = {
  now: () => (globalThis.performance ?? rejectOldRuntime()).now(),
  wall: () => Date.now(),
  setTimeout: (fn, ms) => (isPage() ? new HiddenTabTimer(fn, ms) : setTimeout(fn, ms)),
  clearTimeout: (handle) =>
    handle instanceof HiddenTabTimer ? handle.clear() : clearTimeout(handle as ReturnType<typeof setTimeout>),
  randomBytes: pooledRandomBytes,
};

/** Called on first use instead of at import, so the parts of an app that don't use Holdfast keep working. */
function rejectOldRuntime(): never {
  throw invalid("this runtime has no performance.now(). For a Worker, upgrade to wrangler 3.66 or later.");
}

const originalPerformanceNow = globalThis.performance?.now;
const originalDateNow = Date.now;

/**
 * Reads the wall clock for measuring elapsed time. If a test mocks `Date` but not `performance`, this uses the real
 * `Date.now`, so the mocked date doesn't make leases expire.
 */
function wallTime(clock: Clock): number {
  const usesSystemWallClock = clock.wall === systemClock.wall;
  return usesSystemWallClock && performance.now === originalPerformanceNow ? originalDateNow() : clock.wall();
}

/** Bytes to buffer at a time. Each `getRandomValues` call takes microseconds regardless of length. */
const RANDOM_POOL_BYTES = 1024;
/** The buffer's maximum age, so processes resumed from the same snapshot don't reuse its bytes. */
const MAX_POOL_AGE_MS = 1000;
let randomPool = new Uint8Array();
let poolFilledAt = 0;
let poolOffset = 0;

/** Never hands out the same buffered bytes twice. */
function pooledRandomBytes(length: number): Uint8Array {
  const now = Date.now();
  if (poolOffset + length > randomPool.length || Math.abs(now - poolFilledAt) > MAX_POOL_AGE_MS) {
    randomPool = crypto.getRandomValues(new Uint8Array(Math.max(length, RANDOM_POOL_BYTES)));
    poolFilledAt = now;
    poolOffset = 0;
  }
  poolOffset += length;
  return randomPool.subarray(poolOffset - length, poolOffset);
}

/** @throws HoldfastError `invalid-argument` if a `Clock` method is missing. */
export function checkClock(clock: Clock): void {
  for (const method of ["now", "wall", "setTimeout", "clearTimeout", "randomBytes"] as const)
    if (typeof clock?.[method] !== "function")
      throw invalid(`clock must have a ${method}() method; see the Clock type.`);
}

/** The longest timer delay that all platforms support. Longer timers fire immediately. */
export const MAX_TIMER_MS = 2_147_483_647;

/**
 * Sets a timer that keeps the process alive. The delay is rounded up because a timer that fires early has to be set
 * again, which loops forever if the clock doesn't advance.
 */
export function foregroundTimer(clock: Clock, fn: () => void, ms: number): unknown {
  return clock.setTimeout(fn, Math.min(Math.max(Math.ceil(ms), 0), MAX_TIMER_MS));
}

/** A timer that does not keep a Node process alive. */
export function backgroundTimer(clock: Clock, fn: () => void, ms: number): unknown {
  const handle = foregroundTimer(clock, fn, ms);
  (handle as { unref?: () => void } | undefined)?.unref?.();
  return handle;
}

/** Waits `ms` milliseconds, or rejects with the signal's reason. */
export function sleep(
  clock: Clock,
  ms: number,
  signal?: AbortSignal,
  isBackgroundTimer = false,
): Promise<void> {
  return raceTimeout(clock, ms, undefined, signal, isBackgroundTimer);
}

/**
 * Resolves to the result of `promise`, or `undefined` after `ms` milliseconds. Rejects with the signal's reason on
 * abort. Doesn't cancel `promise`.
 */
export function raceTimeout<T>(
  clock: Clock,
  ms: number,
  promise: Promise<T> | undefined,
  signal: AbortSignal | undefined,
  isBackgroundTimer = false,
): Promise<T | undefined> {
  return new Promise((resolve, reject) => {
    const withCleanup =
      <Value>(settle: (value: Value) => void) =>
      (value: Value) => {
        clock.clearTimeout(timer);
        unsubscribe();
        settle(value);
      };
    const setTimer = isBackgroundTimer ? backgroundTimer : foregroundTimer;
    const timer = setTimer(clock, () => withCleanup(resolve)(undefined), ms);
    const abort = () => withCleanup(reject)(signal?.reason);
    const unsubscribe = onAbort(signal, abort);
    if (signal?.aborted) abort();
    promise?.then(withCleanup(resolve), withCleanup(reject));
  });
}

/** A random number in [0, 1) for jitter. */
export function randomFraction(clock: Clock): number {
  const [highByte = 0, lowByte = 0] = clock.randomBytes(2);
  return (highByte * 256 + lowByte) / 65_536;
}

/**
 * A reading of both local clocks. Elapsed time uses whichever advanced more, because either can fall behind: the
 * monotonic clock stops while a VM is paused, and the wall clock can be set back.
 */
export interface Instant {
  readonly now: number;
  readonly wall: number;
}

export function instant(clock: Clock): Instant {
  return { now: clock.now(), wall: wallTime(clock) };
}

export function elapsedMs(clock: Clock, from: Instant): number {
  return Math.max(clock.now() - from.now, wallTime(clock) - from.wall);
}

/** The maximum difference between the local and server clock rates that leases tolerate. */
const DRIFT_FACTOR = 0.01;
/** Allows 1 ms for the server, which counts whole milliseconds, and 1 ms for local timers. */
const ROUNDING_MARGIN_MS = 2;

/** The shortest local time in which `ms` can have passed on the server. */
export function minusDrift(ms: number): number {
  return ms * (1 - DRIFT_FACTOR);
}

/**
 * How long a holder can rely on a lease that the server says has `remainingMs` left. Count this time from just before
 * the request was sent. That's safe because the server read its clock after that point, so the lease really expires
 * later. As in Redlock: validity = TTL − elapsed − drift.
 */
export function leaseValidityMs(remainingMs: number): number {
  return minusDrift(remainingMs) - ROUNDING_MARGIN_MS;
}

export interface Deadline {
  readonly from: Instant;
  readonly ms: number;
}

export function msUntil(clock: Clock, deadline: Deadline): number {
  return deadline.ms - elapsedMs(clock, deadline.from);
}

const TRIES_PER_LEASE = 3;
const ASSUMED_ROUND_TRIP_MS = 500;

/** Per-request timeout: a third of the lease, but at least one round trip if the lease is long enough. */
export function requestTimeoutMs(leaseDurationMs: number): number {
  return Math.max(leaseDurationMs / TRIES_PER_LEASE, Math.min(leaseDurationMs, ASSUMED_ROUND_TRIP_MS));
}
