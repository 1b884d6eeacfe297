// Vitest's `nextTimerAsync` mode opens a `MessageChannel` before every timer, because browsers have no `setImmediate`.
// That costs more than most of the timers that it fires.

/** The parts of Vitest's fake clock (from `@sinonjs/fake-timers`) that its automatic ticking uses. */
interface FakeClock {
  tickMode: { mode: string; counter: number };
  setTickMode(config: { mode: string }): void;
  next(): void;
}

// Tests may replace the global `setImmediate`.
const { setImmediate } = globalThis;

/**
 * Makes the installed fake clock use `setImmediate` in `nextTimerAsync` mode. Vitest still switches the mode, so calls
 * like `vi.advanceTimersByTimeAsync` pause the ticking as usual.
 */
export function useFastAutoTick(): void {
  const { clock } = setTimeout as unknown as { clock: FakeClock };
  const { setTickMode } = clock;
  clock.setTickMode = (config) => {
    if (config.mode !== "nextAsync" || clock.tickMode.mode === "nextAsync") return setTickMode(config);
    const tickMode = { mode: config.mode, counter: clock.tickMode.counter + 1 };
    clock.tickMode = tickMode;
    // The second turn lets the previous timer's own `setImmediate` callbacks run first.
    const scheduleTick = () => setImmediate(setImmediate, tick);
    const tick = () => {
      if (clock.tickMode !== tickMode) return;
      scheduleTick();
      clock.next();
    };
    scheduleTick();
  };
}
