import { checkKnown, checkMs, checkSignal } from "../core/check.ts";
import { randomToken } from "../core/commands/target.ts";
import { invalid } from "../core/errors.ts";
import { MIN_TTL_MS } from "../core/limits.ts";
import { checkKeepsValues } from "../core/store/adapters.ts";
import { chooseNamespace } from "../core/store/namespace.ts";
import { defaultClock } from "../core/store/shared-clock.ts";
import { chooseStore, STORE_OPTION, type StoreOption } from "../core/store/store-option.ts";
import { warnOnce } from "../core/warn.ts";
import { findMissingValues } from "../once/missing-value.ts";
import { checkText, TASK_LIMITS } from "../runs/check.ts";
import { firstCommand } from "./commands/first-command.ts";
import { reuseDefaultStore } from "./default-store.ts";

/** The options of `isFirst`. */
export interface IsFirstOptions extends StoreOption {
  /**
   * For how long later calls with this key get `false`, from the moment at which the database receives the first one.
   * Choose more than the longest delay of a duplicate. 10 to 31,622,400,000 ms (366 days).
   */
  readonly forMs: number;
  /**
   * Separates applications that share a database: 1 to 64 of A-Z a-z 0-9 _ . : - . Default: the variable
   * `HOLDFAST_NAMESPACE` if the database comes from variables too, and otherwise `holdfast`.
   */
  readonly namespace?: string | undefined;
  /** Cancels the call, which rejects with the signal's reason. A request that was already sent may take the key. */
  readonly signal?: AbortSignal | undefined;
}

const KNOWN = ["forMs", ...STORE_OPTION, "namespace", "signal"];
/** A Worker has only 50 requests. The last try leaves half a second of the five for its answer. */
const SPREAD = { tries: 8, overMs: 4500 };

/**
 * Resolves to `true` for the first call with a key, and to `false` for all others within `forMs`. They do not prolong
 * that time. Nothing is released, so work that fails is not repeated: use `once` or a job for that.
 *
 * It takes one request. If the reply is lost, the request is repeated, and the first call still gets `true`. The key is
 * independent of a lock or a key of `once` with the same name.
 *
 * @param key - 1 to 400 UTF-16 units.
 * @throws HoldfastError `invalid-argument` before any request, also for a quorum; `unavailable` if the store does not
 * answer within 5 seconds; `refused` if it refuses, as when its quota is used up; `unauthorized` for wrong credentials.
 * After `unavailable`, the call may have taken the key.
 * @example
 * ```ts
 * if (await isFirst(`reminder:${order.id}`, { forMs: 86_400_000 })) console.log("Sending the reminder.");
 * ```
 */
export async function isFirst(key: string, options: IsFirstOptions): Promise<boolean> {
  checkKey(key);
  if (options === undefined || typeof options === "number")
    throw invalid("isFirst needs a time as an option: isFirst(key, { forMs: 600_000 }).");
  const chosen = chooseStore("isFirst", options);
  checkKnown(options, KNOWN, "isFirst option");
  checkKeepsValues("isFirst", chosen);
  const forMs = checkMs("forMs", options.forMs, MIN_TTL_MS, TASK_LIMITS.keepForMs.max);
  const signal = checkSignal(options.signal);
  const store = options.store ?? reuseDefaultStore(chosen, options.env);
  const namespace = chooseNamespace("isFirst", store, options.namespace).current();

  signal?.throwIfAborted();
  const request = { key, callId: randomToken(defaultClock(store)), forMs };
  // It waits for nobody, so it has the deadline of `tryAcquire`.
  return await firstCommand(store, namespace)(request, { signal, patienceMs: 0, spread: SPREAD });
}

/** As for `once`, a key such as `page:null` may be meant. So it is only warned of. */
function checkKey(key: unknown): void {
  const [word] = findMissingValues(checkText("key", key, TASK_LIMITS.keyLength));
  if (word !== undefined)
    warnOnce(
      `a key of isFirst contains "${word}". If it was made from a missing header or field, unrelated calls share ` +
        "that key, and only one of them gets true. Check the value before you call isFirst.",
    );
}
