import { HoldfastError, type RunOptions } from "@holdfast/sdk";
import { hasCode } from "@holdfast/sdk/internal";
import type { Service } from "../instance/service-state.ts";
import { memoizePerService } from "../instance/service-state.ts";

/** Consecutive failures before the store is considered unavailable. */
const FAILURE_THRESHOLD = 2;
const RETRY_INTERVAL_MS = 1000;

/** During an outage, limits cleanup to one store request per second across all callers. */
class OutageTracker {
  #consecutiveFailures = 0;
  #nextTryAt = 0;

  /** @throws HoldfastError `unavailable`, without sending a request, if the store was down within the last second. */
  async throttle<T>(options: RunOptions, fn: (options: RunOptions) => Promise<T>): Promise<T> {
    if (this.#consecutiveFailures < FAILURE_THRESHOLD) return this.watch(() => fn(options));
    const now = performance.now();
    if (now < this.#nextTryAt) throw new HoldfastError("unavailable", "the lock store is not responding.");
    this.#nextTryAt = now + RETRY_INTERVAL_MS;
    return this.watch(() => fn({ ...options, retryWhile: () => false }));
  }

  async watch<T>(fn: () => Promise<T>): Promise<T> {
    try {
      const result = await fn();
      this.#consecutiveFailures = 0;
      return result;
    } catch (error) {
      if (hasCode(error, "unavailable")) {
        this.#consecutiveFailures++;
        this.#nextTryAt = performance.now() + RETRY_INTERVAL_MS;
      }
      throw error;
    }
  }
}

export const getOutageTracker: (service: Service) => OutageTracker = memoizePerService(
  () => new OutageTracker(),
);
