import { type Clock, systemClock } from "../../../packages/sdk/core/clock.ts";

// Quick test files share a process, so a client that one file leaves behind keeps renewing and retrying on real timers.
// If such a timer fired during another file's virtual time, it would draw from the seeded random numbers at an
// unpredictable point, and the same seed would give different results.

// `vi.resetModules` loads this module and the SDK again, and the earlier copy's timers must be dropped too.
const GENERATION_KEY = Symbol.for("holdfast.test.timer-generation");
const globalScope = globalThis as { [GENERATION_KEY]?: symbol };
const setSystemTimeout: Clock["setTimeout"] = systemClock.setTimeout;

systemClock.setTimeout = (callback, ms) => {
  const generation = globalScope[GENERATION_KEY];
  return setSystemTimeout(() => {
    if (generation === globalScope[GENERATION_KEY]) callback();
  }, ms);
};

/** Disables every timer that the SDK has set so far, as if its process had ended. */
export function dropLeftoverTimers(): void {
  globalScope[GENERATION_KEY] = Symbol();
}
