import { checkMs } from "../core/check.ts";
import { MAX_TIMER_MS } from "../core/clock.ts";
import { invalid } from "../core/errors.ts";

// The originals take more than Holdfast's own calls do, and programs rely on that.

/** The name of a resource. A Redis client sends a number, such as the id of a row, as its digits. */
export function nameOf(resource: string): string {
  return typeof resource === "bigint" || Number.isFinite(resource) ? String(resource) : resource;
}

/** @throws HoldfastError `invalid-argument` unless it is a number of tries from `min` on. That includes `Infinity`. */
export function checkAtLeast(name: string, value: unknown, min: number): number {
  if (typeof value === "number" && value >= min) return value;
  throw invalid(`${name} must be a number from ${min} to Infinity.`);
}

/** @throws HoldfastError `invalid-argument` unless a timer can wait that long. A random delay has a fraction. */
export function checkDelay(name: string, value: unknown): number {
  return checkMs(name, typeof value === "number" ? Math.round(value) : value, 0, MAX_TIMER_MS);
}

/** How long the original would retry, in milliseconds. A waiter stays in the queue for that time. */
export function retriesMs(retries: number, delayMs: number): number {
  if (retries === Number.POSITIVE_INFINITY) return retries;
  return Math.min(Math.round(retries * delayMs), MAX_TIMER_MS);
}
