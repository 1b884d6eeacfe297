import { backgroundTimer, raceTimeout, systemClock } from "../../core/clock.ts";
import { HoldfastError, invalid } from "../../core/errors.ts";
import type { RunOptions } from "../../core/store/store.ts";

/**
 * If the user really left, the page is frozen or gone this long after `pagehide`. So if a timer with this delay fires,
 * the page is still in use.
 */
const MAX_PAUSE_MS = 3000;

/**
 * A period after `pagehide` during which the client doesn't request locks. The page keeps running briefly after that
 * event, and nothing would release a lease or queue entry acquired then. The period ends on `pageshow`, or after
 * `MAX_PAUSE_MS`, because `pageshow` may never fire.
 *
 * Uses native timers, which stop while the page is frozen.
 */
export class PagehidePause {
  #pauseEndPromise: Promise<true> | undefined;
  #resolvePauseEnd = (_: true) => {};
  #timer: unknown;

  get isActive(): boolean {
    return this.#pauseEndPromise !== undefined;
  }

  begin(): void {
    systemClock.clearTimeout(this.#timer);
    this.#timer = backgroundTimer(systemClock, () => this.end(), MAX_PAUSE_MS);
    this.#pauseEndPromise ??= new Promise((resolve) => {
      this.#resolvePauseEnd = resolve;
    });
  }

  end(): void {
    systemClock.clearTimeout(this.#timer);
    this.#pauseEndPromise = undefined;
    this.#resolvePauseEnd(true);
  }

  /**
   * Waits for the absence to end, within the request's time limits.
   *
   * @param waitsForLock - Whether the caller is willing to wait for the lock. If so, both `patienceMs` and `budgetMs`
   * limit this wait. Otherwise, only `budgetMs` does.
   * @throws HoldfastError `unavailable` on timeout, `invalid-argument` in a removed frame, or the signal's abort
   * reason.
   */
  async wait(options: RunOptions, waitsForLock: boolean): Promise<void> {
    // Another page can still call the client of a removed frame. That frame's timers never fire, so throw instead of
    // waiting forever.
    if (globalThis.document?.defaultView === null)
      throw invalid("this client's frame was removed. Create a client in the calling page.");
    const { signal, budgetMs = Number.POSITIVE_INFINITY, patienceMs = budgetMs } = options;
    const maxWaitMs = waitsForLock ? Math.min(patienceMs, budgetMs) : budgetMs;
    if (!(await raceTimeout(systemClock, maxWaitMs, this.#pauseEndPromise, signal)))
      throw new HoldfastError("unavailable", "the user left the page, so the lock wasn't requested.");
  }
}
