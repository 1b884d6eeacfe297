import { MAX_METADATA_LENGTH } from "./argument-limits.ts";
import { invalid } from "./errors.ts";
import { stringifyWithin } from "./stringify-within.ts";

/** @throws HoldfastError `invalid-argument` unless `value` is an object, and not an array. */
export function checkObject(value: unknown, optionLabel: string): void {
  if (typeof value !== "object" || value === null || Array.isArray(value))
    throw invalid(`${optionLabel}s must be an object.`);
}

/** @throws HoldfastError `invalid-argument` unless `value` is an object with known keys only. */
export function checkKnown<T extends object>(value: T, knownKeys: readonly string[], optionLabel: string): T {
  checkObject(value, optionLabel);
  for (const key of Object.keys(value))
    if (!knownKeys.includes(key))
      throw invalid(`unknown ${optionLabel} ${JSON.stringify(key)}; valid: ${knownKeys.join(", ")}.`);
  return value;
}

/** @throws HoldfastError `invalid-argument` unless `value` is an integer within the limits. */
export function checkWhole(
  name: string,
  value: unknown,
  min: number,
  max: number,
  unitSuffix = "",
  rangeHint = "",
): number {
  if (typeof value === "number" && Number.isSafeInteger(value) && value >= min && value <= max) return value;
  throw invalid(
    `${name} must be a whole number${unitSuffix} from ${min} to ${max}${rangeHint}, not ${describeValue(value)}.`,
  );
}

/** Same as `checkWhole`, for a duration in milliseconds. */
export function checkMs(name: string, value: unknown, min: number, max: number, rangeHint = ""): number {
  return checkWhole(name, value, min, max, " of milliseconds", rangeHint);
}

/** @throws HoldfastError `invalid-argument` unless `value` is a boolean. */
export function checkFlag(name: string, value: unknown): boolean {
  if (typeof value !== "boolean") throw invalid(`${name} must be true or false.`);
  return value;
}

/** Serializing stops at this estimated length. It's far above the limit, so the estimate doesn't have to be exact. */
const MAX_ESTIMATED_LENGTH = 100_000;

/**
 * Encodes metadata as JSON; `undefined` becomes "".
 *
 * @throws HoldfastError `invalid-argument` if JSON cannot represent it, or if it is too long.
 */
export function checkMetadata(metadata: unknown): string {
  if (metadata === undefined) return "";
  const { json, estimatedLength } = stringifyWithin(metadata, MAX_ESTIMATED_LENGTH);
  if ((json?.length ?? estimatedLength) > MAX_METADATA_LENGTH)
    throw invalid(
      `metadata must be at most ${MAX_METADATA_LENGTH} characters of JSON${json ? `, not ${json.length}` : ""}.`,
    );
  if (json === undefined) throw invalid("metadata must be a JSON value.");
  return json;
}

/**
 * @throws HoldfastError `invalid-argument` unless `signal` is an AbortSignal or undefined. Checks its shape instead of
 * its class, because it may come from another realm.
 */
export function checkSignal(signal: unknown, name = "signal"): AbortSignal | undefined {
  if (signal === undefined) return undefined;
  const { addEventListener, removeEventListener, throwIfAborted, aborted } = (signal ??
    {}) as Partial<AbortSignal>;
  if (
    typeof addEventListener !== "function" ||
    typeof removeEventListener !== "function" ||
    typeof throwIfAborted !== "function" ||
    typeof aborted !== "boolean"
  )
    throw invalid(`${name} must be an AbortSignal, with throwIfAborted().`);
  return signal as AbortSignal;
}

/** Only numbers are shown: any other value may contain a secret. */
function describeValue(value: unknown): string {
  return typeof value === "number" || value === null || value === undefined
    ? String(value)
    : `a ${typeof value}`;
}
