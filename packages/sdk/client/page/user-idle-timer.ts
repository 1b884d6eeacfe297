import { MAX_WAIT_MS } from "../../core/argument-limits.ts";
import { type Clock, elapsedMs, instant, raceTimeout } from "../../core/clock.ts";
import { invalid } from "../../core/errors.ts";
import type { Lease } from "../../core/index.ts";
import { checkMs } from "../../core/validate-arguments.ts";

/** Options for releasing a lock when the user is idle. */
export interface IdleOptions {
  /**
   * Releases the lock after this long without a keypress, click, touch, or pointer movement. Activity inside iframes
   * doesn't count. Range: 1,000 to 2,147,483,647 ms. Default: never.
   */
  readonly idleMs?: number | undefined;
  /**
   * Called after `idleMs`, while the lock is still held, so the page can save. The lock is released when the returned
   * promise resolves or rejects, or after 30 seconds at most. If the user returns before then, the lock is kept.
   */
  readonly onIdle?: ((lease: Lease) => unknown) | undefined;
}

const ACTIVITY_EVENTS = ["keydown", "input", "pointerdown", "pointermove", "wheel"];
const SAVE_TIMEOUT_MS = 30_000;
/** Timers pause during system sleep, so check the clocks at least this often. */
const CHECK_INTERVAL_MS = 1000;

export function checkIdleOptions({ idleMs, onIdle }: IdleOptions): void {
  if (idleMs !== undefined) checkMs("idleMs", idleMs, 1000, MAX_WAIT_MS);
  if (onIdle !== undefined && typeof onIdle !== "function") throw invalid("onIdle must be a function.");
}

interface IdleCallbacks {
  /** Whether to treat the user as active even without input. */
  countsAsActive?(): boolean;
  save(): unknown;
  release(): void;
}

/** Returns a cancel function. */
export function whenIdle(
  clock: Clock,
  idleMs: number,
  { countsAsActive, save, release }: IdleCallbacks,
): () => void {
  let lastActiveAt = instant(clock);
  let timer: unknown;
  let isStopped = false;
  const onActivity = () => {
    lastActiveAt = instant(clock);
  };
  const isIdle = () => elapsedMs(clock, lastActiveAt) >= idleMs;

  async function checkIdle(): Promise<void> {
    if (countsAsActive?.()) onActivity();
    const idleSince = isIdle() && lastActiveAt;
    if (idleSince) await raceTimeout(clock, SAVE_TIMEOUT_MS, runAndReportErrors(save), undefined);
    if (isStopped) return;
    if (idleSince === lastActiveAt) {
      stop();
      release();
    } else timer = clock.setTimeout(checkIdle, CHECK_INTERVAL_MS);
  }

  function stop(): void {
    isStopped = true;
    clock.clearTimeout(timer);
    for (const type of ACTIVITY_EVENTS) globalThis.removeEventListener?.(type, onActivity, true);
  }

  for (const type of ACTIVITY_EVENTS)
    globalThis.addEventListener?.(type, onActivity, { capture: true, passive: true });
  timer = clock.setTimeout(checkIdle, CHECK_INTERVAL_MS);
  return stop;
}

/** Nothing handles errors from `fn`, so report them like event listener errors. */
async function runAndReportErrors(fn: () => unknown): Promise<void> {
  try {
    await fn();
  } catch (error) {
    globalThis.reportError?.(error);
  }
}
