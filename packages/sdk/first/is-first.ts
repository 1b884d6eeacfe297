import { MIN_TTL_MS } from "../core/argument-limits.ts";
import { invalid } from "../core/errors.ts";
import { randomToken } from "../core/random-token.ts";
import { withNamespaceCheck } from "../core/store/check-namespace-variable.ts";
import { chooseStore, STORE_OPTION_NAMES, type StoreOption } from "../core/store/choose-store.ts";
import { chooseNamespace } from "../core/store/namespace.ts";
import { defaultClock } from "../core/store/shared-clock.ts";
import { checkKeepsValues } from "../core/store/wrong-redis-client-error.ts";
import { checkKnown, checkMs, checkSignal } from "../core/validate-arguments.ts";
import { checkPreviewNamespace } from "../once/check-preview-namespace.ts";
import { rejectMissingValue } from "../once/detect-undefined-in-keys.ts";
import { checkText, TASK_LIMITS } from "../runs/limits-and-validation.ts";
import { firstCommand } from "./commands/is-first-command.ts";
import { reuseDefaultStore } from "./default-store.ts";

/** Options for `isFirst`. */
export interface IsFirstOptions extends StoreOption {
  /**
   * How long later calls with this key return `false`, measured from when the database receives the first call. Set it
   * higher than the longest delay of a duplicate. Range: 10 to 31,622,400,000 ms (366 days).
   */
  readonly forMs: number;
  /**
   * Isolates applications that share a database. Must be 1 to 64 characters from A-Z a-z 0-9 _ . : - . Default: the
   * `HOLDFAST_NAMESPACE` environment variable if the database is also configured through the environment, otherwise
   * `holdfast`. The call rejects with `invalid-argument` if that default would ignore the variable.
   */
  readonly namespace?: string | undefined;
  /** Aborts the call, rejecting with the signal's reason. A request already sent may still claim the key. */
  readonly signal?: AbortSignal | undefined;
}

const KNOWN_OPTIONS = ["forMs", ...STORE_OPTION_NAMES, "namespace", "signal"];
/**
 * Limits retries, because a Worker can send only 50 requests. The last retry is sent 500 ms before the 5-second
 * deadline, which leaves time for its response.
 */
const RETRY_SPREAD = { tries: 8, overMs: 4500 };

/**
 * Resolves to `true` for the first call with a key, and `false` for all other calls within `forMs`. Later calls don't
 * extend the window. The key isn't released before then, so failed work isn't retried. Use `once` or a job if you need
 * retries.
 *
 * Sends one request. If the reply is lost, the request is retried and the first call still gets `true`. A retry
 * that arrives after `forMs` is treated as a new call. The key is independent of any lock or `once` key with the same
 * name.
 *
 * @param key - 1 to 400 UTF-16 code units. A key built from a missing value, such as `order:undefined`, is rejected.
 * @throws HoldfastError `invalid-argument` before any request is sent, including if the store is a quorum, or on a
 * Vercel preview with no namespace;
 * `unavailable` if the store doesn't respond within 5 seconds; `refused` if it rejects the request, such as when its
 * quota is exceeded; `unauthorized` for invalid credentials. After `unavailable`, the call may have claimed the key.
 * @example
 * ```ts
 * if (await isFirst(`reminder:${order.id}`, { forMs: 86_400_000 })) console.log("Sending the reminder.");
 * ```
 */
export async function isFirst(key: string, options: IsFirstOptions): Promise<boolean> {
  rejectMissingValue("key", checkText("key", key, TASK_LIMITS.keyLength));
  if (options === undefined || typeof options === "number")
    throw invalid("isFirst needs the forMs option: isFirst(key, { forMs: 600_000 }).");
  const chosenStore = chooseStore("isFirst", options);
  checkKnown(options, KNOWN_OPTIONS, "isFirst option");
  checkKeepsValues("isFirst", chosenStore);
  const forMs = checkMs("forMs", options.forMs, MIN_TTL_MS, TASK_LIMITS.keepForMs.max);
  const signal = checkSignal(options.signal);
  checkPreviewNamespace(options);
  const store = options.store
    ? withNamespaceCheck("isFirst", options.store, options.namespace)
    : reuseDefaultStore(chosenStore, options.env);
  const namespace = chooseNamespace(store, options.namespace).current();

  signal?.throwIfAborted();
  const request = { key, callId: randomToken(defaultClock(store)), forMs };
  // This call never waits for another caller, so it uses `tryAcquire`'s deadline.
  return await firstCommand(store, namespace)(request, { signal, patienceMs: 0, spread: RETRY_SPREAD });
}
