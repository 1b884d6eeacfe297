import { vi } from "vitest";
import { createRandom, type VirtualTime } from "../../../packages/dev/testing/simulation/index.ts";
import { EPOCH_MS } from "../../../packages/dev/testing/simulation/simulated-redis.ts";
import { systemClock } from "../../../packages/sdk/core/clock.ts";
import { PROPERTY_SEED } from "../property-seed.ts";
import { useFastAutoTick } from "./fast-auto-tick.ts";

/** An arbitrary date that no test expects to be in the past. */
const VIRTUAL_START_TIME_MS = Date.UTC(2030, 0, 1);
/**
 * How far `performance.now()` jumps ahead each time virtual time starts. Test files share module state, such as caches,
 * buffered bodies, and recorded stalls. What an earlier file left there must look expired, never like the future.
 */
const MONOTONIC_GAP_MS = 86_400_000;
// `vi.resetModules` loads this module again.
const LAST_MONOTONIC_MS_KEY = Symbol.for("holdfast.test.last-monotonic-ms");
const globalScope = globalThis as { [LAST_MONOTONIC_MS_KEY]?: number };

/** Adapts the global clock and timers for the simulation server. */
export const platformTime: Pick<VirtualTime, "nowMs" | "at" | "entered"> = {
  get nowMs() {
    return Date.now() - EPOCH_MS;
  },
  at(atMs, callback) {
    const timer = setTimeout(callback, atMs - platformTime.nowMs);
    return { cancel: () => clearTimeout(timer) };
  },
  // The runtime already waits for promises.
  entered() {},
};

let virtualTimeRefCount = 0;
let restoreRealTime = () => {};

/**
 * Switches the whole process to virtual time: the next timer fires as soon as everything the previous one started has
 * settled. Tests never wait, and a busy machine can't delay them. Sockets, files, and other processes aren't supported,
 * because time wouldn't wait for them. Random numbers are seeded, so results are reproducible.
 *
 * @param seed - Ignored if virtual time is already running.
 * @returns a function that restores real time once every caller has called it.
 */
export function startVirtualTime(seed: number = PROPERTY_SEED): () => void {
  if (virtualTimeRefCount++ === 0) restoreRealTime = installFakes(seed);
  return () => {
    if (--virtualTimeRefCount === 0) restoreRealTime();
  };
}

function installFakes(seed: number): () => void {
  const { clearAllTimers, waitFor, waitUntil } = vi;
  const { timeout } = AbortSignal;
  // The SDK caches random bytes for a second, and every start reuses the same date and seed. Drawing a byte at the real
  // date discards the previous start's cache, which could otherwise give two attempts the same ID.
  systemClock.randomBytes(1);
  vi.useFakeTimers({
    now: VIRTUAL_START_TIME_MS - MONOTONIC_GAP_MS,
    toFake: ["setTimeout", "clearTimeout", "setInterval", "clearInterval", "Date", "performance"],
    fakeNodeBuiltins: true,
  });
  vi.advanceTimersByTime(MONOTONIC_GAP_MS);
  advanceMonotonicClockTo((globalScope[LAST_MONOTONIC_MS_KEY] ?? 0) + MONOTONIC_GAP_MS);
  const virtualNow = performance.now.bind(performance);
  useFastAutoTick();
  vi.setTimerTickMode("nextTimerAsync");
  vi.clearAllTimers = withMonotonicTime(clearAllTimers);
  // These have their own timers, which would use the system clock.
  vi.waitFor = virtualWaitFor;
  vi.waitUntil = virtualWaitUntil as typeof vi.waitUntil;
  AbortSignal.timeout = virtualTimeout;
  const seededBytes = createRandom(seed, "platform").bytes;
  Object.defineProperties(crypto, {
    subtle: { value: withTimePaused(crypto.subtle), configurable: true },
    getRandomValues: {
      value: (bytes: Uint8Array) => {
        bytes.set(seededBytes(bytes.length));
        return bytes;
      },
      configurable: true,
    },
  });
  return () => {
    globalScope[LAST_MONOTONIC_MS_KEY] = Math.ceil(virtualNow());
    vi.useRealTimers();
    Object.assign(vi, { clearAllTimers, waitFor, waitUntil });
    AbortSignal.timeout = timeout;
    // Deleting the overrides exposes the originals on the prototype.
    for (const name of ["subtle", "getRandomValues"]) Reflect.deleteProperty(crypto, name);
  };
}

/** Clearing the timers also rewinds both clocks. The date may jump, but `performance.now()` must never go backward. */
function withMonotonicTime(clearAllTimers: typeof vi.clearAllTimers): typeof vi.clearAllTimers {
  return () => {
    const monotonicMs = performance.now();
    clearAllTimers();
    advanceMonotonicClockTo(monotonicMs);
    return vi;
  };
}

/** Leaves the date unchanged. Call it only when no timers are set, since they would fire. */
function advanceMonotonicClockTo(monotonicMs: number): void {
  const dateMs = Date.now();
  vi.advanceTimersByTime(Math.max(monotonicMs - performance.now(), 0));
  vi.setSystemTime(dateMs);
}

/** Pauses virtual time while other threads compute digests and signatures. */
function withTimePaused(subtle: SubtleCrypto): SubtleCrypto {
  let pendingCount = 0;
  const pauseUntilSettled = async (promise: Promise<unknown>) => {
    if (pendingCount++ === 0) vi.setTimerTickMode("manual");
    try {
      return await promise;
    } finally {
      if (--pendingCount === 0 && vi.isFakeTimers()) vi.setTimerTickMode("nextTimerAsync");
    }
  };
  return new Proxy(subtle, {
    get(target, name) {
      const value = Reflect.get(target, name);
      return typeof value === "function"
        ? (...args: unknown[]) => pauseUntilSettled(value.apply(target, args))
        : value;
    },
  });
}

/** Like Vitest's `waitFor`, but on the virtual clock. */
const virtualWaitFor: typeof vi.waitFor = async (callback, options = {}) => {
  const { interval = 50, timeout = 1000 } = typeof options === "number" ? { timeout: options } : options;
  const deadline = performance.now() + timeout;
  for (;;) {
    try {
      return await callback();
    } catch (error) {
      if (performance.now() >= deadline) throw error;
    }
    await new Promise((resolve) => setTimeout(resolve, interval));
  }
};

const virtualWaitUntil = (callback: () => unknown, options?: Parameters<typeof virtualWaitFor>[1]) =>
  virtualWaitFor(async () => {
    const result = await callback();
    if (!result) throw new Error("Timed out in waitUntil!");
    return result;
  }, options);

function virtualTimeout(ms: number): AbortSignal {
  const controller = new AbortController();
  const reason = new DOMException("The operation was aborted due to timeout", "TimeoutError");
  setTimeout(() => controller.abort(reason), ms);
  return controller.signal;
}
