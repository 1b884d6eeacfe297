import { carriesWork } from "../../core/client/work.ts";
import { randomToken } from "../../core/commands/target.ts";
import { invalid, withLock } from "../../core/errors.ts";
import {
  backendContext,
  type Context,
  type CronBackend,
  type CronClientOptions,
  type CronOptions,
  storeContext,
} from "../context.ts";
import { withNamedErrors } from "../run/name-errors.ts";
import { taskLock } from "../store/keys.ts";
import { onceCommands } from "../store/once-commands.ts";
import { callOnce } from "./call.ts";
import { startWithLock } from "./carried-requests.ts";
import { checkKey, type OnceCall, type OncePlan, parseOnce } from "./options.ts";
import { SEPARATE_REQUESTS_PER_TRY, startSeparately } from "./separate-requests.ts";
import { createWaits } from "./wait.ts";

/** Runs a function once for a key, and remembers its result. */
export interface Once extends OnceCall {
  /**
   * Forgets the result and the fingerprint of a key, so that the next call runs again. One request.
   *
   * @returns false if a call is running, or has crashed less than `lockAtMostForMs` ago. Nothing is changed then.
   * @throws HoldfastError `unavailable` if the store does not answer. The key may have been forgotten.
   */
  forget(key: string): Promise<boolean>;
}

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
  const { clock, commands } = context;
  const { createTryStart, requestsPerTry } = chooseRequests(context);
  const createWait = createWaits(clock, commands.subscribe, requestsPerTry);

  const once: OnceCall = async (key, fn, options = {}) => {
    if (typeof fn !== "function") throw invalid("once needs a function: once(key, fn).");
    const plan = parseOnce(key, options);
    return withNamedErrors(plan, fn, (work) =>
      callOnce(context, plan, createTryStart(plan), createWait(plan), work),
    );
  };

  async function forget(key: string): Promise<boolean> {
    const ask = { once: checkKey(key), id: randomToken(clock) };
    if (!commands.forget) throw invalid("once.forget needs a backend whose commands include forget.");
    return commands
      .forget(ask, {})
      .catch((error: unknown) => Promise.reject(withLock(error, [taskLock(ask)])));
  }

  return Object.assign(once, { forget });
}

function chooseRequests(context: Context) {
  const { database } = context;
  if (!database || !carriesWork(database.locks)) {
    const createTryStart = (plan: OncePlan) => startSeparately(context, plan);
    return { createTryStart, requestsPerTry: SEPARATE_REQUESTS_PER_TRY };
  }
  const commands = database.namespace.bind((name) => onceCommands(database.store, name, database.emit));
  const createTryStart = (plan: OncePlan) => startWithLock(context, database.locks, commands, plan);
  return { createTryStart, requestsPerTry: 1 };
}
