import type { Clock } from "@holdfast/sdk";
import { createRandom } from "./seeded-random.ts";
import { createTimeline, type Planned } from "./timed-event-queue.ts";

/** A clock that moves only when a test advances it. */
export interface ManualClock extends Clock {
  /**
   * Advances the clock by `ms` milliseconds, firing due timers in order at their scheduled times. Promises and
   * in-process replies started by a timer settle before the next one fires. External work, such as socket I/O, isn't
   * awaited.
   *
   * @throws Error if another `advance` is running, or if timers keep scheduling timers without time passing.
   */
  advance(ms: number): Promise<void>;
  /**
   * Shifts the wall clock by `ms`, like setting the system time. Negative values move it back. Monotonic time and
   * timers are unaffected.
   */
  jumpWall(ms: number): void;
  /**
   * Advances the clock by `ms` milliseconds without firing timers, like a suspended isolate. Overdue timers fire at the
   * next {@link ManualClock.advance}, even `advance(0)`.
   */
  freeze(ms: number): void;
  /** The number of pending timers. */
  readonly pendingTimers: number;
}

const DEFAULT_WALL_MS = Date.UTC(2026, 0, 1);
const MAX_TIMER_MS = 2_147_483_647;
const MAX_TIMERS_PER_INSTANT = 10_000;

/**
 * Creates a test clock whose time passes only in `advance` and `freeze`. Pass the same clock to `createLocks`, the
 * store, and `faultyFetch`.
 *
 * @param startWallMs Initial wall clock time, in milliseconds since the Unix epoch. Default: 1 January 2026.
 * @param seed An integer that makes `randomBytes` reproducible. Default: the platform's secure random bytes.
 * @example
 * ```ts
 * const clock = manualClock();
 * const locks = createLocks({ store, clock });
 * await clock.advance(30_000);
 * ```
 */
export function manualClock(startWallMs: number = DEFAULT_WALL_MS, seed?: number): ManualClock {
  const timeline = createTimeline();
  let wallOffsetMs = startWallMs;
  let isAdvancing = false;

  async function fireTimersUntil(endTimeMs: number): Promise<void> {
    let [lastFiredAt, timersAtSameTime] = [timeline.nowMs, 0];
    await nextTask();
    while (timeline.next(endTimeMs)) {
      timersAtSameTime = timeline.nowMs > lastFiredAt ? 0 : timersAtSameTime + 1;
      if (timersAtSameTime > MAX_TIMERS_PER_INSTANT)
        throw new Error(`more than ${MAX_TIMERS_PER_INSTANT} timers fired without time passing`);
      lastFiredAt = timeline.nowMs;
      await nextTask();
    }
    timeline.skip(Math.max(endTimeMs - timeline.nowMs, 0));
  }

  return {
    now: () => timeline.nowMs,
    wall: () => timeline.nowMs + wallOffsetMs,
    setTimeout(fn, ms) {
      // Throw on a NaN or oversized delay. Real platforms fire such a timer immediately, which would hide the caller's
      // bug.
      if (Number.isNaN(ms) || ms > MAX_TIMER_MS) throw new RangeError(`a timer cannot wait ${ms} ms`);
      return timeline.at(timeline.nowMs + Math.max(ms, 0), fn);
    },
    clearTimeout: (timer) => (timer as Planned | undefined)?.cancel(),
    randomBytes:
      seed === undefined
        ? (length) => crypto.getRandomValues(new Uint8Array(length))
        : createRandom(seed, "manual clock").bytes,
    async advance(ms) {
      assertDuration(ms);
      if (isAdvancing) throw new Error("a previous advance() call on this clock is still running");
      isAdvancing = true;
      try {
        await fireTimersUntil(timeline.nowMs + ms);
      } finally {
        isAdvancing = false;
      }
    },
    jumpWall(ms) {
      wallOffsetMs += ms;
    },
    freeze(ms) {
      assertDuration(ms);
      timeline.skip(ms);
    },
    get pendingTimers() {
      return timeline.pending;
    },
  };
}

function assertDuration(ms: number): void {
  if (!(ms >= 0 && ms < Number.POSITIVE_INFINITY)) throw new RangeError(`invalid duration: ${ms} ms`);
}

/**
 * Resolves in a later event loop task, after pending microtasks finish. A message is the fastest option on all
 * runtimes: `setTimeout` takes a millisecond, and tests may have mocked it.
 */
function nextTask(): Promise<void> {
  return new Promise((resolve) => {
    const { port1, port2 } = new MessageChannel();
    port1.onmessage = () => {
      port1.close();
      resolve();
    };
    port2.postMessage(undefined);
  });
}
