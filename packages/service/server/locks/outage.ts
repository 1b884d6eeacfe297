import { HoldfastError, type RunOptions } from "@holdfast/sdk";
import { hasCode } from "@holdfast/sdk/internal";
import type { Service } from "../instance/service.ts";
import { perService } from "../instance/service.ts";

/** Consecutive failures before the store is considered unavailable. */
const FAILURES = 2;
const PAUSE_MS = 1000;

/** During an outage, limits cleanup to one store request per second across all callers. */
class Outage {
  #failures = 0;
  #nextAt = 0;

  /** @throws HoldfastError `unavailable`, without sending a request, if the store was down within the last second. */
  async spare<T>(options: RunOptions, work: (options: RunOptions) => Promise<T>): Promise<T> {
    if (this.#failures < FAILURES) return this.watch(() => work(options));
    const now = performance.now();
    if (now < this.#nextAt) throw new HoldfastError("unavailable", "the lock store is not responding.");
    this.#nextAt = now + PAUSE_MS;
    return this.watch(() => work({ ...options, retryWhile: () => false }));
  }

  async watch<T>(work: () => Promise<T>): Promise<T> {
    try {
      const result = await work();
      this.#failures = 0;
      return result;
    } catch (error) {
      if (hasCode(error, "unavailable")) {
        this.#failures++;
        this.#nextAt = performance.now() + PAUSE_MS;
      }
      throw error;
    }
  }
}

export const getOutage: (service: Service) => Outage = perService(() => new Outage());
