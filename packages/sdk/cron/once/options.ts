import { checkFlag, checkKnown } from "../../core/check.ts";
import { checkFunction, checkText, DAY_MS, TASK_LIMITS } from "../check.ts";
import { COMMON, type CommonOptions, parsePlan } from "../run/options.ts";
import type { Attempt, Plan } from "../run/plan.ts";
import type { ThrownAnswer } from "../run/thrown-success.ts";

/** The options of one call of `once`. */
export interface OnceOptions<T = unknown> extends CommonOptions {
  /**
   * How long to remember the result. A later call runs again. 1,000 to 31,622,400,000 ms (366 days); default
   * 86,400,000 (24 h). A function gets the result, and its answer is limited to that range. If it throws or returns no
   * number, the default applies.
   */
  readonly keepForMs?: number | ((result: T) => number);
  /** How long to wait while another call runs. 0 does not wait. At most 2,147,483,647 ms; default 10,000. */
  readonly waitMs?: number;
  /**
   * If the run that this call waits for fails: reject with the name and message of its error, instead of running the
   * function. Default false.
   */
  readonly shareFailure?: boolean;
  /**
   * Identifies the request, for example as its hash. While the key runs or is remembered, it is refused for a different
   * one. 1 to 128 UTF-16 units.
   */
  readonly fingerprint?: string;
  /**
   * Throws the redirect or 404 with which an earlier call ended. Needed for SvelteKit, which accepts only its own
   * objects. Default: throws the like of what Next.js or React Router threw.
   */
  readonly rethrow?: (answer: ThrownAnswer) => never;
}

/** The argument of the function. */
export type OnceRun = Attempt;

/** What a call of `once` returns: the result, and how the call came by it. */
export type OnceOutcome<T> = {
  /** The same for every call: a copy of what the function returned. */
  readonly result: T;
  /**
   * Set if the result could not be stored: why not. The function does not run again. Only the call that ran it has the
   * result; for the others, `result` is `undefined`.
   */
  readonly resultDropped?: string;
} & (
  | /** This call ran the function. `recorded: false`: the store does not know, so a later call may run it again. */ {
      readonly outcome: "ran";
      readonly fence: number;
      readonly recorded: boolean;
    }
  | /** Another call ran it. */ { readonly outcome: "remembered" }
);

/**
 * Runs the function for a key, unless a call has already succeeded, and returns the new or the stored result. Calls
 * that come while it runs wait, and get the result together. If a run throws, or crashes and its lease expires, the
 * next call runs again.
 *
 * @throws The function's error. A framework's redirect or 404 counts as a success, and later calls throw it too.
 * @throws LockTimeoutError if another call still runs after `waitMs`.
 * @throws HoldfastError `kind-mismatch` if the key was used with another fingerprint; `invalid-argument` for invalid
 * options; `unavailable` if the store does not answer. In these cases the function has not run.
 * @throws LockLostError, or the reason of `signal`.
 */
export type OnceCall = <T>(
  key: string,
  fn: (run: OnceRun) => T | Promise<T>,
  options?: OnceOptions<T>,
) => Promise<OnceOutcome<T>>;

/** Checked options of a call. */
export interface OncePlan<T = never> extends Plan {
  readonly key: string;
  readonly shareFailure: boolean;
  readonly rethrow: OnceOptions["rethrow"];
  keepResultForMs(result: T): number;
}

const KNOWN: readonly (keyof OnceOptions)[] = [
  "keepForMs",
  "waitMs",
  "shareFailure",
  "fingerprint",
  "rethrow",
];
const DEFAULT_RESULT_LENGTH = 1_000_000;

export function checkKey(key: unknown): string {
  return checkText("key", key, TASK_LIMITS.keyLength);
}

/** @throws HoldfastError `invalid-argument` before any request. */
export function parseOnce<T>(key: string, options: OnceOptions<T>): OncePlan<T> {
  const given = checkKnown(options, [...KNOWN, ...COMMON], "once option");
  const { keepForMs: keep = DAY_MS, waitMs = 10_000, maxResultLength = DEFAULT_RESULT_LENGTH } = given;
  const { fingerprint, shareFailure = false, rethrow } = given;
  if (fingerprint !== undefined) checkText("fingerprint", fingerprint, TASK_LIMITS.fingerprintLength);
  checkFunction("rethrow", rethrow);
  const keepForMs = typeof keep === "function" ? DAY_MS : keep;
  const terms = { ...given, keepForMs, waitMs, maxResultLength };
  const plan = parsePlan({ once: checkKey(key) }, terms, TASK_LIMITS.keepForMs.min);
  return {
    ...plan,
    ask: { ...plan.ask, fingerprint: fingerprint ?? "" },
    key,
    shareFailure: checkFlag("shareFailure", shareFailure),
    rethrow,
    keepResultForMs: (result) => (typeof keep === "function" ? askHowLong(keep, result) : keep),
  };
}

/** The work is done by now, so a mistake in `keep` must not fail the call. */
function askHowLong<T>(keep: (result: T) => number, result: T): number {
  const { min, max } = TASK_LIMITS.keepForMs;
  try {
    const ms = keep(result);
    if (typeof ms === "number" && !Number.isNaN(ms)) return Math.min(Math.max(Math.floor(ms), min), max);
  } catch {
    // The default applies.
  }
  return DAY_MS;
}
