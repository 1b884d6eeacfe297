import { checkMs } from "../../core/check.ts";
import { atMost, type Clock, elapsedMs, instant } from "../../core/clock.ts";
import { invalid } from "../../core/errors.ts";
import type { Lease } from "../../core/index.ts";
import { MAX_WAIT_MS } from "../../core/limits.ts";

/** When a page lets go of a lock that nobody uses. */
export interface IdleOptions {
  /**
   * Releases the lock after this long without a key, a click, a touch or a movement of the pointer in the page. What
   * happens inside an iframe does not count. 1,000 to 2,147,483,647 ms. Default: never.
   */
  readonly idleMs?: number | undefined;
  /**
   * Called after `idleMs`, while the lock is still held, so that the page can save. The lock is released when its promise
   * settles, even if it rejects, and after 30 seconds at the latest. If the user comes back before that, the lock is kept.
   */
  readonly onIdle?: ((lease: Lease) => unknown) | undefined;
}

const ACTIVITY_EVENTS = ["keydown", "input", "pointerdown", "pointermove", "wheel"];
const MAX_SAVE_MS = 30_000;
/** Timers stand still while a machine sleeps, so the clocks are read at least this often. */
const CHECK_MS = 1000;

/** @throws HoldfastError `invalid-argument` for options that cannot work. */
export function checkIdleOptions({ idleMs, onIdle }: IdleOptions): void {
  if (idleMs !== undefined) checkMs("idleMs", idleMs, 1000, MAX_WAIT_MS);
  if (onIdle !== undefined && typeof onIdle !== "function") throw invalid("onIdle must be a function.");
}

interface IdleSteps {
  /** Whether the user counts as active without doing anything. */
  isExcused?(): boolean;
  save(): unknown;
  letGo(): void;
}

/** Saves and lets go once the user has done nothing for `idleMs`. Returns a function that stops it. */
export function whenIdle(clock: Clock, idleMs: number, { isExcused, save, letGo }: IdleSteps): () => void {
  let activeAt = instant(clock);
  let timer: unknown;
  let isStopped = false;
  const onActivity = () => {
    activeAt = instant(clock);
  };
  const isIdle = () => elapsedMs(clock, activeAt) >= idleMs;

  async function check(): Promise<void> {
    if (isExcused?.()) onActivity();
    const idleSince = isIdle() && activeAt;
    if (idleSince) await atMost(clock, MAX_SAVE_MS, reportingErrors(save), undefined);
    if (isStopped) return;
    if (idleSince === activeAt) {
      stop();
      letGo();
    } else timer = clock.setTimeout(check, CHECK_MS);
  }

  function stop(): void {
    isStopped = true;
    clock.clearTimeout(timer);
    for (const type of ACTIVITY_EVENTS) globalThis.removeEventListener?.(type, onActivity, true);
  }

  for (const type of ACTIVITY_EVENTS)
    globalThis.addEventListener?.(type, onActivity, { capture: true, passive: true });
  timer = clock.setTimeout(check, CHECK_MS);
  return stop;
}

/** Nobody waits for the function, so its error goes where those of event listeners go. */
async function reportingErrors(fn: () => unknown): Promise<void> {
  try {
    await fn();
  } catch (error) {
    globalThis.reportError?.(error);
  }
}
