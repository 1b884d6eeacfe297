import { checkKnown } from "../core/commands/index.ts";
import { invalid } from "../core/errors.ts";
import { HoldfastError } from "../core/index.ts";
import { checkText, DAY_MS, TASK_LIMITS } from "./check.ts";
import {
  backendContext,
  type Context,
  type CronBackend,
  type CronClientOptions,
  type CronOptions,
  storeContext,
} from "./context.ts";
import { rememberedResult } from "./run/attempt.ts";
import { COMMON, type CommonOptions, planOf } from "./run/options.ts";
import { perform } from "./run/perform.ts";
import type { Attempt, Plan } from "./run/plan.ts";

export interface OnceOptions extends CommonOptions {
  /**
   * How long to remember the result. A later call runs again. 1,000 to 31,622,400,000 ms (366 days); default
   * 86,400,000 (24 h).
   */
  readonly keepForMs?: number;
  /** How long to wait while another call runs. 0 does not wait. At most 2,147,483,647 ms; default 10,000. */
  readonly waitMs?: number;
  /** Identifies the request, for example as its hash. The key is refused for a different one. 1 to 128 UTF-16 units. */
  readonly fingerprint?: string;
}

/** The argument of the function. */
export type OnceRun = Attempt;

export type OnceOutcome<T> =
  /** This call ran the function. `recorded: false`: the store does not know, so a later call may run it again. */
  | { readonly outcome: "ran"; readonly result: T; readonly fence: number; readonly recorded: boolean }
  /** An earlier call ran it. This is its result, after a round trip through JSON. */
  | { readonly outcome: "remembered"; readonly result: T };

/**
 * Runs the function for a key, unless a call has already succeeded, and returns the new or the stored result. If a run
 * throws, or crashes and its lease expires, the next call runs again.
 *
 * @throws The function's error.
 * @throws LockTimeoutError if another call still runs after `waitMs`.
 * @throws HoldfastError `kind-mismatch` if the key was used with another fingerprint; `invalid-argument` for invalid
 * options; `unavailable` if the store does not answer, in which case the function has not run.
 * @throws HoldfastError `invalid-argument` also if the result is not JSON or too long. The function has run then, does
 * not run again, and later calls get the same error.
 * @throws LockLostError, or the reason of `signal`.
 */
export type Once = <T>(
  key: string,
  fn: (run: OnceRun) => T | Promise<T>,
  options?: OnceOptions,
) => Promise<OnceOutcome<T>>;

const KNOWN: readonly (keyof OnceOptions)[] = ["keepForMs", "waitMs", "fingerprint"];
const SHORTEST_KEEP_MS = 1000;

/**
 * Creates `once` with a store. Does no I/O.
 *
 * @throws HoldfastError `invalid-argument` for invalid options.
 * @example
 * ```ts
 * const once = createOnce({ store });
 * const { result } = await once(`charge:${order.id}`, () => charge(order));
 * ```
 */
export function createOnce(options: CronOptions = {}): Once {
  return onceOver(storeContext("createOnce", options));
}

/**
 * Same as `createOnce` with any backend, so that commands may use another transport.
 *
 * @throws HoldfastError `invalid-argument` for invalid options.
 */
export function createOnceOver(backend: CronBackend, options: CronClientOptions = {}): Once {
  return onceOver(backendContext("createOnceOver", backend, options));
}

function onceOver(context: Context): Once {
  return async (key, fn, options = {}) => {
    if (typeof fn !== "function") throw invalid("once needs a function: once(key, fn).");
    const ending = await perform(context, parseCall(key, options), fn);
    switch (ending.state) {
      case "ran": {
        const { result, fence, recorded, refusal } = ending;
        if (refusal !== undefined) throw unfit(refusal);
        return { outcome: "ran", result, fence, recorded };
      }
      case "succeeded":
        if (!ending.remembered) throw unfit("it is not JSON, or too long");
        return { outcome: "remembered", result: rememberedResult(ending.result) as never };
      case "failed":
        throw ending.error;
      case "running":
      case "busy":
        throw ending.timeout;
      default:
        throw new HoldfastError("unavailable", "the store did not return the state of the key.");
    }
  };
}

function parseCall(key: string, options: OnceOptions): Plan {
  const given = checkKnown(options, [...KNOWN, ...COMMON], "once option");
  const { keepForMs = DAY_MS, waitMs = 10_000, fingerprint = "", ...others } = given;
  if (given.fingerprint !== undefined) checkText("fingerprint", fingerprint, TASK_LIMITS.fingerprintLength);
  const task = { once: checkText("key", key, TASK_LIMITS.keyLength) };
  const plan = planOf(task, { ...others, keepForMs, waitMs }, SHORTEST_KEEP_MS);
  return { ...plan, ask: { ...plan.ask, fingerprint } };
}

function unfit(refusal: string): HoldfastError {
  return invalid(
    `the result cannot be stored: ${refusal}. The function has run and does not run again for this key. ` +
      "Return less, or increase maxResultLength.",
  );
}
