import { type Clock, elapsedMs, instant } from "../clock.ts";
import type { ParsedOptions } from "./parse-options.ts";

// The lock service rejects a TTL above its caller's limit, and never shortens one. A call that chose no TTL asks again
// with the limit, so every request still says exactly how long its lease lasts. The limit isn't cached, because the
// next token may have a different one. Renewals and adopters use the lease's own TTL, so they need nothing more.

/** The limit that came with a rejection. */
export const ttlLimitByError: WeakMap<object, number> = /* @__PURE__ */ new WeakMap();

/** Calls `acquire`, and calls it once more with a lower TTL if the default was over the limit. */
export async function withinTtlLimit<T>(
  clock: Clock,
  options: ParsedOptions,
  acquire: (options: ParsedOptions) => Promise<T>,
): Promise<T> {
  const startedAt = instant(clock);
  try {
    return await acquire(options);
  } catch (error) {
    const ttlMs = ttlLimitByError.get(error as object) ?? options.ttlMs;
    if (!options.isTtlDefault || ttlMs >= options.ttlMs) throw error;
    const waitMs = Math.max(options.waitMs - elapsedMs(clock, startedAt), 0);
    return await acquire({ ...options, ttlMs, waitMs });
  }
}
