import { MAX_TIMER_MS } from "../core/clock.ts";
import { invalid } from "../core/errors.ts";
import { checkMs } from "../core/validate-arguments.ts";

// The original libraries accept more inputs than Holdfast does, and existing code relies on that.

/** Converts numeric resources, such as row IDs, to strings, as a Redis client would. */
export function toLockName(resource: string): string {
  return typeof resource === "bigint" || Number.isFinite(resource) ? String(resource) : resource;
}

/** @throws HoldfastError `invalid-argument` unless `value` is a number from `min` to `Infinity`, inclusive. */
export function checkAtLeast(name: string, value: unknown, min: number): number {
  if (typeof value === "number" && value >= min) return value;
  throw invalid(`${name} must be a number from ${min} to Infinity.`);
}

/**
 * Rounds and validates a delay. Callers may pass a random delay that isn't an integer.
 *
 * @throws HoldfastError `invalid-argument` unless `value` is a valid timer delay.
 */
export function checkDelay(name: string, value: unknown): number {
  return checkMs(name, typeof value === "number" ? Math.round(value) : value, 0, MAX_TIMER_MS);
}

/** Returns how long the original library would keep retrying. Holdfast waits in the queue for that long instead. */
export function totalRetryMs(retries: number, delayMs: number): number {
  if (retries === Number.POSITIVE_INFINITY) return retries;
  return Math.min(Math.round(retries * delayMs), MAX_TIMER_MS);
}
