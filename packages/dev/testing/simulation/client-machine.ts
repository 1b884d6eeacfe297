import type { Clock } from "@holdfast/sdk";
import type { Random } from "../seeded-random.ts";
import type { Planned } from "../timed-event-queue.ts";
import type { VirtualTime } from "./virtual-time.ts";

/** Maximum rate difference between any two real clocks, as assumed by guarantee P1. */
export const MAX_DRIFT = 0.0095;
const EPOCH_MS = Date.UTC(2026, 0, 1);
/** Timers fire slightly late, and on some platforms slightly early. */
const TIMER_JITTER_MS = [-0.5, 1.5] as const;

/** A client's machine, with its own clock. It can be frozen or killed. */
export interface Machine {
  readonly clock: Clock;
  readonly state: "running" | "frozen" | "dead";
  /** The clock's speed relative to true time. */
  readonly rate: number;
  /** Whether the clock behaves like a deployed Worker's. */
  readonly stands: boolean;
  /** How far a Worker's clock has fallen behind, in milliseconds at that clock's rate. 0 for other clocks. */
  readonly lagMs: number;
  /** Calls a function immediately if the machine is running, on resume if frozen, or never if dead. */
  deliver(what: () => void): void;
  /** Freezes the machine for `ms`. With `clockStops`, the monotonic clock stops too, as in a paused VM. */
  freeze(ms: number, clockStops: boolean): void;
  /** Freezes the machine for `ms`. When it resumes, the promise resolves before any timer or message is handled. */
  block(ms: number): Promise<void>;
  /** Resumes a frozen machine. */
  thaw(): void;
  /** Stops the machine permanently. */
  kill(): void;
  /** Changes the wall clock. */
  stepWall(ms: number): void;
}

interface Timer {
  /** On the machine's monotonic clock. */
  readonly dueMs: number;
  readonly callback: () => void;
  scheduledEvent: Planned;
}

/**
 * @param maxDrift how much the clock's rate may differ from the true rate.
 * @param stands whether the clock behaves like a deployed Worker's clock. Such a clock advances only when a message
 * arrives or a timer fires, and never beyond a pending timer's due time. It serves as both the monotonic clock and the
 * wall clock, and it can't be set or suspended.
 */
export function createMachine(
  time: VirtualTime,
  random: Random,
  maxDrift: number = MAX_DRIFT,
  stands = false,
): Machine {
  const rate = 1 + random.between(-maxDrift, maxDrift);
  const initialClockTime = random.between(0, 1e6) + (stands ? EPOCH_MS : 0);
  let wallOffsetMs = EPOCH_MS + random.between(-1e5, 1e5);
  let clockStoppedDurationMs = 0;
  let state: Machine["state"] = "running";
  let thawEvent: Planned | undefined;
  let clockStoppedAt: number | undefined;
  let deferredCallbacks: { what: () => void; isTimer: boolean }[] = [];
  const timers = new Map<number, Timer>();
  let lastTimerHandle = 0;
  let resolveBlockPromise: (() => void) | undefined;

  const monotonicNow = () =>
    initialClockTime + ((clockStoppedAt ?? time.nowMs) - clockStoppedDurationMs) * rate;
  /** The true time at which the monotonic clock shows `dueMs`. */
  const toTrueTime = (dueMs: number) => (dueMs - initialClockTime) / rate + clockStoppedDurationMs;
  let workerClockTime = monotonicNow();
  const now = () => (stands ? Math.floor(workerClockTime) : monotonicNow());

  /** Advances a Worker's clock as far as its timers allow. */
  function advanceWorkerClock(): void {
    const dueMs = Math.min(monotonicNow(), ...[...timers.values()].map((timer) => timer.dueMs));
    workerClockTime = Math.max(workerClockTime, dueMs);
  }

  function deliver(what: () => void, isTimer = false): void {
    if (state === "running") {
      time.entered();
      if (stands) advanceWorkerClock();
      what();
    } else if (state === "frozen") deferredCallbacks.push({ what, isTimer });
  }

  /** A Worker fires timers in due order, even if multiple are overdue. */
  function findEarliestTimer(): number {
    const [[handle]] = [...timers].sort(([, a], [, b]) => a.dueMs - b.dueMs) as [[number, Timer]];
    return handle;
  }

  function scheduleTimer(handle: number, dueMs: number, callback: () => void): Timer {
    const onDue = (): void =>
      deliver(() => {
        if (!timers.has(handle)) return;
        const nextTimerHandle = stands ? findEarliestTimer() : handle;
        const timer = timers.get(nextTimerHandle) as Timer;
        timers.delete(nextTimerHandle);
        if (nextTimerHandle !== handle) {
          timer.scheduledEvent.cancel();
          timers.set(handle, { dueMs, callback, scheduledEvent: time.at(time.nowMs, onDue) });
        }
        timer.callback();
      }, true);
    const jitterMs = random.between(...TIMER_JITTER_MS);
    return {
      dueMs,
      callback,
      scheduledEvent: time.at(toTrueTime(dueMs) + (stands ? Math.abs(jitterMs) : jitterMs), onDue),
    };
  }

  function freeze(ms: number, clockStops: boolean): void {
    if (state !== "running") return;
    state = "frozen";
    if (clockStops && !stands) {
      clockStoppedAt = time.nowMs;
      for (const timer of timers.values()) timer.scheduledEvent.cancel();
    }
    thawEvent = time.at(time.nowMs + ms, thaw);
  }

  function thaw(): void {
    if (state !== "frozen") return;
    thawEvent?.cancel();
    state = "running";
    if (clockStoppedAt !== undefined) {
      clockStoppedDurationMs += time.nowMs - clockStoppedAt;
      clockStoppedAt = undefined;
      for (const [handle, timer] of timers)
        timers.set(handle, scheduleTimer(handle, timer.dueMs, timer.callback));
    }
    time.entered();
    resolveBlockPromise?.();
    resolveBlockPromise = undefined;
    // Platforms run overdue timers and received messages in either order, each callback as its own task.
    const runsTimersFirst = random.chance(0.5) || stands;
    deferredCallbacks.sort(
      (a, b) => Number(b.isTimer === runsTimersFirst) - Number(a.isTimer === runsTimersFirst),
    );
    for (const { what } of deferredCallbacks) time.at(time.nowMs, () => deliver(what));
    deferredCallbacks = [];
  }

  const clock: Clock = {
    now,
    wall: () => (stands ? now() : Math.floor(wallOffsetMs + time.nowMs * rate)),
    setTimeout(callback, ms) {
      const handle = ++lastTimerHandle;
      timers.set(handle, scheduleTimer(handle, now() + Math.max(ms, 0), callback));
      return handle;
    },
    clearTimeout(handle) {
      timers.get(handle as number)?.scheduledEvent.cancel();
      timers.delete(handle as number);
    },
    randomBytes: random.bytes,
  };

  return {
    clock,
    rate,
    stands,
    get state() {
      return state;
    },
    get lagMs() {
      return monotonicNow() - now();
    },
    deliver,
    freeze,
    block(ms) {
      if (state !== "running") return Promise.resolve();
      freeze(ms, false);
      return new Promise((resolve) => {
        resolveBlockPromise = resolve;
      });
    },
    thaw,
    kill() {
      thawEvent?.cancel();
      state = "dead";
      for (const timer of timers.values()) timer.scheduledEvent.cancel();
      timers.clear();
      deferredCallbacks = [];
    },
    stepWall(ms) {
      wallOffsetMs += ms;
    },
  };
}
