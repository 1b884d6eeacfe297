import { HoldfastError } from "../core/errors.ts";
import { checkMs } from "../core/validate-arguments.ts";
import { DAY_MS, MINUTE_MS, TASK_LIMITS } from "../runs/limits-and-validation.ts";

export interface Retention {
  readonly keepForMs: number;
  /** Set if the `keepForMs` callback didn't return a duration. Thrown after the result is stored. */
  readonly callbackError?: HoldfastError;
}

export interface RetentionRule<T> {
  of(result: T): Retention;
  /** How long to keep a thrown redirect or 404. */
  readonly keepThrownMs: number;
  /** How long to keep a running or failed attempt's record, so waiting calls can find it. */
  readonly keepRecordMs: number;
  /** Whether a result may be shared without being kept. */
  readonly mayKeepForZeroMs: boolean;
}

/** @throws HoldfastError `invalid-argument` if the duration is out of range. */
export function parseRetention<T>(
  keepForOption: number | ((result: T) => number) = DAY_MS,
): RetentionRule<T> {
  if (typeof keepForOption === "function")
    return {
      of: (result) => computeRetention(keepForOption, result),
      keepThrownMs: DAY_MS,
      keepRecordMs: DAY_MS,
      mayKeepForZeroMs: true,
    };
  const { min, max } = TASK_LIMITS.keepForMs;
  const keepForMs =
    keepForOption === 0 ? 0 : checkMs("keepForMs", keepForOption, min, max, " (or 0 to store nothing)");
  return {
    of: () => ({ keepForMs }),
    keepThrownMs: keepForMs,
    keepRecordMs: keepForMs || MINUTE_MS,
    mayKeepForZeroMs: keepForMs === 0,
  };
}

function computeRetention<T>(keepForOption: (result: T) => number, result: T): Retention {
  const { min, max } = TASK_LIMITS.keepForMs;
  let returnedDurationMs: unknown;
  try {
    returnedDurationMs = keepForOption(result);
  } catch (cause) {
    return fallbackRetention("threw an error", { cause });
  }
  if (typeof returnedDurationMs !== "number")
    return fallbackRetention(`returned a value of type ${typeof returnedDurationMs}`);
  if (Number.isNaN(returnedDurationMs)) return fallbackRetention("returned NaN");
  return {
    keepForMs: returnedDurationMs <= 0 ? 0 : Math.min(Math.max(Math.floor(returnedDurationMs), min), max),
  };
}

/**
 * Used when the `keepForMs` callback fails. The result is still kept, because the caller's retry would otherwise repeat
 * completed work.
 */
function fallbackRetention(problem: string, options: { readonly cause?: unknown } = {}): Retention {
  const message =
    `keepForMs ${problem}: it must return a number of milliseconds for every result. Your function ran, and later ` +
    "calls get its result for 24 hours or until you call once.forget.";
  return { keepForMs: DAY_MS, callbackError: new HoldfastError("invalid-argument", message, options) };
}
