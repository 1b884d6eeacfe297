import { checkMs } from "../core/check.ts";
import { HoldfastError } from "../core/errors.ts";
import { DAY_MS, MINUTE_MS, TASK_LIMITS } from "../runs/check.ts";

/** How long one result is kept. */
export interface Keeping {
  readonly keepForMs: number;
  /** Set if the caller's function has named no time. The call rejects with this, once its result is stored. */
  readonly mistake?: HoldfastError;
}

/** The checked option `keepForMs`. */
export interface KeepRule<T> {
  of(result: T): Keeping;
  /** For a thrown redirect or 404. */
  readonly withoutResultMs: number;
  /** For the record of an attempt that runs or has failed. The calls that wait must still find it. */
  readonly recordMs: number;
  /** Whether a result may be shared without being kept. */
  readonly mayBeZero: boolean;
}

/** @throws HoldfastError `invalid-argument` for a time out of range. */
export function parseKeepRule<T>(keep: number | ((result: T) => number) = DAY_MS): KeepRule<T> {
  if (typeof keep === "function")
    return { of: (result) => ask(keep, result), withoutResultMs: DAY_MS, recordMs: DAY_MS, mayBeZero: true };
  const { min, max } = TASK_LIMITS.keepForMs;
  const keepForMs = keep === 0 ? 0 : checkMs("keepForMs", keep, min, max, " (or 0, to keep nothing)");
  return {
    of: () => ({ keepForMs }),
    withoutResultMs: keepForMs,
    recordMs: keepForMs || MINUTE_MS,
    mayBeZero: keepForMs === 0,
  };
}

function ask<T>(keep: (result: T) => number, result: T): Keeping {
  const { min, max } = TASK_LIMITS.keepForMs;
  let ms: unknown;
  try {
    ms = keep(result);
  } catch (cause) {
    return keptByDefault("has thrown", { cause });
  }
  if (typeof ms !== "number") return keptByDefault(`returned a value of the type ${typeof ms}`);
  if (Number.isNaN(ms)) return keptByDefault("returned NaN");
  return { keepForMs: ms <= 0 ? 0 : Math.min(Math.max(Math.floor(ms), min), max) };
}

/** A caller that gets an error tries again. Without the result, that would repeat work that is done. */
function keptByDefault(what: string, options: { readonly cause?: unknown } = {}): Keeping {
  const message =
    `keepForMs ${what}: it must return a number of milliseconds for every result. The work has been done, and later ` +
    "calls get its result for 24 hours, or until once.forget.";
  return { keepForMs: DAY_MS, mistake: new HoldfastError("invalid-argument", message, options) };
}
