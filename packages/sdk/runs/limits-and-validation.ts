import { invalid } from "../core/errors.ts";

export const MINUTE_MS = 60_000;
export const HOUR_MS = 3_600_000;
export const DAY_MS = 86_400_000;

/** The values of `oncePer`. */
export const PERIODS = ["day", "week", "month"] as const;

/** Schedulers start a run at most this early. A time further ahead indicates a machine with the wrong date. */
export const MAX_EARLY_START_MS = 60 * MINUTE_MS;

/**
 * Limits for services that validate commands before they reach the store. Durations are in milliseconds, and lengths
 * are in UTF-16 code units. Ranges are inclusive.
 */
export const TASK_LIMITS = {
  jobLength: 256,
  occurrenceLength: 128,
  keyLength: 400,
  hostLength: 128,
  fingerprintLength: 128,
  errorLength: 1024,
  lockAtMostForMs: { min: 1000, max: 86_400_000 },
  /** Up to 366 days. */
  keepForMs: { min: 1000, max: 31_622_400_000 },
  missedAfterMs: { min: 1000, max: 86_400_000 },
  attempts: { min: 1, max: 1000 },
  /** Number of runs kept in a job's history. */
  runs: { min: 1, max: 200 },
} as const;

/** @throws HoldfastError `invalid-argument` unless the value is a string of 1 to `maxLength` UTF-16 code units. */
export function checkText(label: string, value: unknown, maxLength: number): string {
  if (typeof value !== "string" || value.length === 0 || value.length > maxLength)
    throw invalid(`${label} must be a string of 1 to ${maxLength} UTF-16 code units.`);
  return value;
}

/**
 * Whether a job's name or prefix is short enough to be worth normalizing, which combines at most four characters into
 * one. Normalizing can take quadratic time, and even trimming can copy the whole text.
 */
export function isNormalizable(text: unknown): text is string {
  return typeof text === "string" && text.length <= 4 * TASK_LIMITS.jobLength;
}

export function checkJob(job: unknown): string {
  return checkText("job", isNormalizable(job) ? job.trim().normalize("NFC") : job, TASK_LIMITS.jobLength);
}

export function checkFunction(label: string, fn: unknown): void {
  if (fn !== undefined && typeof fn !== "function") throw invalid(`${label} must be a function.`);
}

export function checkOneOf<T extends string>(label: string, value: unknown, allowedValues: readonly T[]): T {
  const matchedValue = allowedValues.find((item) => item === value);
  if (matchedValue === undefined)
    throw invalid(`${label} must be ${allowedValues.map((item) => `"${item}"`).join(" or ")}.`);
  return matchedValue;
}

/** An empty fingerprint matches anything. */
export function fingerprintsDiffer(a: string, b: string): boolean {
  return a !== "" && b !== "" && a !== b;
}
