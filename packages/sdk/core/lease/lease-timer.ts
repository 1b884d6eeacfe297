import { backgroundTimer, type Clock, foregroundTimer } from "../clock.ts";

/**
 * The longest timer. Timers and the monotonic clock stand still while a machine is suspended, so the wall clock is
 * checked this often to notice what was due meanwhile.
 */
const MAX_DELAY_MS = 1000;

interface TimerOwner {
  /** Milliseconds until `onTimer` must be called, by the clock that has advanced more. */
  dueInMs(): number;
  /** Called then, and possibly earlier. */
  onTimer(): void;
}

/**
 * The timer for the expiry or the renewal of one lease. Leases share no timers, since a timer runs in the context in
 * which it was set: that of the call that took the lease.
 */
export class LeaseTimer {
  readonly #clock: Clock;
  readonly #owner: TimerOwner;
  #handle: unknown;
  /** By the monotonic clock. */
  #firesAt = Number.POSITIVE_INFINITY;
  #keptAlive = 0;

  constructor(clock: Clock, owner: TimerOwner) {
    this.#clock = clock;
    this.#owner = owner;
  }

  /** Sets the timer, unless it fires early enough anyway. */
  set(): void {
    const ms = Math.max(Math.min(this.#owner.dueInMs(), MAX_DELAY_MS), 0);
    const firesAt = this.#clock.now() + ms;
    if (firesAt >= this.#firesAt) return;
    this.#clock.clearTimeout(this.#handle);
    this.#firesAt = firesAt;
    this.#handle = (this.#keptAlive > 0 ? foregroundTimer : backgroundTimer)(this.#clock, this.#fire, ms);
  }

  /** Stops the timer for good, and lets go of its context. */
  clear(): void {
    this.#clock.clearTimeout(this.#handle);
    this.#handle = undefined;
    this.#firesAt = Number.NEGATIVE_INFINITY;
  }

  /** Keeps a Node process alive until the returned function is called, or the timer is cleared. */
  keepAlive(): () => void {
    const change = (by: 1 | -1) => {
      this.#keptAlive += by;
      const timer = this.#handle as { ref?(): void; unref?(): void } | undefined;
      if (this.#keptAlive > 0) timer?.ref?.();
      else timer?.unref?.();
    };
    change(1);
    let hasEnded = false;
    return () => {
      if (!hasEnded) change(-1);
      hasEnded = true;
    };
  }

  readonly #fire = (): void => {
    this.#firesAt = Number.POSITIVE_INFINITY;
    this.#owner.onTimer();
    this.set();
  };
}
