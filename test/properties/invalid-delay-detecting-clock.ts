import { type ManualClock, manualClock } from "../../packages/dev/testing/index.ts";
import type { Clock } from "../../packages/sdk/core/index.ts";

/** The maximum timer delay. Platforms fire longer timers immediately. */
const MAX_TIMER_MS = 2_147_483_647;

export interface RecordingClock extends ManualClock {
  /** Delays that no platform's timer supports. */
  readonly badDelays: number[];
}

/** Creates a manual clock that records every delay that is negative, not a number, or too long. */
export function recordingClock(startWallMs?: number, seed?: number): RecordingClock {
  const clock = manualClock(startWallMs, seed);
  const badDelays: number[] = [];
  const setTimeout: Clock["setTimeout"] = (fn, ms) => {
    if (ms >= 0 && ms <= MAX_TIMER_MS) return clock.setTimeout(fn, ms);
    badDelays.push(ms);
    return clock.setTimeout(fn, 0);
  };
  return Object.assign(Object.create(clock), { badDelays, setTimeout });
}
