import { elapsedMs, type Instant, instant, systemClock } from "../clock.ts";
import type { RunOptions } from "../store/store.ts";

/** A request that ends this long after its time limit was held up by a blocked thread or a Worker's stale clock. */
const LATE_MS = 250;

/**
 * Puts a time limit on the first request of a `locks.request` call and records how that request went. The store enforces
 * the limit, so it can't cut short a wait for a busy lock, and the call cancels a late grant as usual.
 */
export class FirstRequest {
  /** Pass this as the call's `PATIENCE` option. */
  readonly limits: RunOptions;
  /** Whether a server responded with an error that was retried. The lock service client doesn't report this. */
  gotErrorResponse = false;
  readonly #limitMs: number;
  #requests = 0;
  #started: Instant = instant(systemClock);

  constructor(limitMs: number, { retries }: { readonly retries: boolean }) {
    this.#limitMs = limitMs;
    const limits: RunOptions = {
      budgetMs: limitMs,
      attemptMs: limitMs,
      // Otherwise the store would split the time between attempts, and a slow response would fit in none of them.
      patienceMs: undefined,
      onRetry: ({ reason }) => {
        this.gotErrorResponse ||= reason === "status" || reason === "busy";
      },
      ...(!retries && { retryWhile: () => false }),
    };
    // `Attempt.ask` spreads this object once per request. Every request after the first finds it empty.
    this.limits = new Proxy(limits, {
      ownKeys: () => {
        if (++this.#requests > 1) return [];
        this.#started = instant(systemClock);
        return Object.keys(limits);
      },
    });
  }

  /** False if the call sent nothing, or if it continued because the database responded that the lock is held. */
  get wasOnlyRequest(): boolean {
    return this.#requests === 1;
  }

  elapsedMs(): number {
    return elapsedMs(systemClock, this.#started);
  }

  /** Whether the time limit has been overshot, in which case the database might not have had that time. */
  isLate(): boolean {
    return this.elapsedMs() > this.#limitMs + LATE_MS;
  }
}
