import { backgroundTimer, type Clock, foregroundTimer } from "../clock.ts";

/**
 * Timers and the monotonic clock stop while a machine is suspended, so check the wall clock this often to catch missed
 * deadlines.
 */
const MAX_TIMER_DELAY_MS = 1000;

interface TimerCallbacks {
  /** Milliseconds until `onTimer` is due, according to whichever clock has advanced more. */
  dueInMs(): number;
  /** Called when due, and possibly earlier. */
  onTimer(): void;
}

/**
 * A timer runs in the async context where it was set, so each lease has its own timers, which run in the context of the
 * call that acquired it.
 */
export class LeaseTimer {
  readonly #clock: Clock;
  readonly #callbacks: TimerCallbacks;
  #timerHandle: unknown;
  /** When the timer will fire, on the monotonic clock. */
  #firesAt = Number.POSITIVE_INFINITY;
  #keepAliveCount = 0;

  constructor(clock: Clock, callbacks: TimerCallbacks) {
    this.#clock = clock;
    this.#callbacks = callbacks;
  }

  set(): void {
    const delayMs = Math.max(Math.min(this.#callbacks.dueInMs(), MAX_TIMER_DELAY_MS), 0);
    const firesAt = this.#clock.now() + delayMs;
    if (firesAt >= this.#firesAt) return;
    this.#clock.clearTimeout(this.#timerHandle);
    this.#firesAt = firesAt;
    this.#timerHandle = (this.#keepAliveCount > 0 ? foregroundTimer : backgroundTimer)(
      this.#clock,
      this.#handleTimeout,
      delayMs,
    );
  }

  /** Stops the timer permanently and releases its context. */
  clear(): void {
    this.#clock.clearTimeout(this.#timerHandle);
    this.#timerHandle = undefined;
    this.#firesAt = Number.NEGATIVE_INFINITY;
  }

  /** Keeps a Node process alive until the returned function is called, or the timer is cleared. */
  keepAlive(): () => void {
    const adjustKeepAlive = (delta: 1 | -1) => {
      this.#keepAliveCount += delta;
      const timer = this.#timerHandle as { ref?(): void; unref?(): void } | undefined;
      if (this.#keepAliveCount > 0) timer?.ref?.();
      else timer?.unref?.();
    };
    adjustKeepAlive(1);
    let hasKeepAliveEnded = false;
    return () => {
      if (!hasKeepAliveEnded) adjustKeepAlive(-1);
      hasKeepAliveEnded = true;
    };
  }

  readonly #handleTimeout = (): void => {
    this.#firesAt = Number.POSITIVE_INFINITY;
    this.#callbacks.onTimer();
    this.set();
  };
}
