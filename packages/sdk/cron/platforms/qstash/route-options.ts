import { invalid } from "../../../core/errors.ts";
import type { Store } from "../../../core/store/store.ts";
import { checkObject } from "../../../core/validate-arguments.ts";
import type { CronHandlerOptions } from "../handler-options.ts";

/** Options for `withQStash`. There's no `backoff`, because QStash handles retries. */
export interface QStashOptions extends Omit<CronHandlerOptions, "backoff"> {
  /**
   * What to do while another of the job's messages is running. Use `allow` for independent messages, such as one per
   * order. Use `queue` to run them one at a time, as for a schedule; a burst can then run out of retries. `skip` is like
   * `queue`, but returns 503 without waiting.
   */
  readonly overlap: "skip" | "queue" | "allow";
  /**
   * The exact URL that QStash calls, including its query. Set it if a rewrite changes the path, or to check the host
   * and path prefix too. Default: the request's URL, ignoring the origin, a removed path prefix, a trailing slash, the
   * query's order, and path parameters added to the query. By default, the signature therefore doesn't cover a query
   * parameter that repeats a path segment, such as `/report?force=report`.
   */
  readonly url?: string | undefined;
  /**
   * The object to read the database's variables and `HOLDFAST_NAMESPACE` from. It replaces the default, so it must
   * include the database's variables. The signing keys and `CRON_SECRET` are read from it first, and then from the
   * default. With `store`, only those secrets are read from it. Default: the Worker's `env`, or the process's
   * environment variables.
   */
  readonly env?: object;
  /**
   * The maximum number of attempts for a message across all deliveries, including crashes. Each delivery makes one
   * attempt. 1 to 1,000. Default: no limit.
   */
  readonly attempts?: number;
}

export interface QStashRouteOptions<Args extends unknown[]> extends Omit<QStashOptions, "store"> {
  /**
   * The store, or a function that takes a verified request's arguments and returns one. Default: `restStore()`, which
   * reads the standard environment variables.
   */
  readonly store?: Store | ((...args: Args) => Store);
}

export function isStoreFunction(store: unknown): store is (...args: never) => Store {
  return typeof store === "function" && !("run" in store);
}

export function checkOptions(options: Partial<QStashRouteOptions<never>> = {}): CronHandlerOptions {
  checkObject(options, "withQStash option");
  const { url, ...commonOptions } = options as QStashOptions & CronHandlerOptions;
  if (commonOptions.overlap === undefined)
    throw invalid(
      'withQStash needs overlap. Pass { overlap: "allow" } if its messages are independent, such as one per order, ' +
        'or { overlap: "queue" } to run them one at a time, as for a schedule.',
    );
  if (url !== undefined && (typeof url !== "string" || url === ""))
    throw invalid("url must be the URL that QStash calls, such as https://app.example/api/report.");
  if (commonOptions.backoff !== undefined)
    throw invalid("withQStash doesn't support backoff. Configure retries in QStash instead.");
  if (commonOptions.onMissed && !commonOptions.schedule)
    throw invalid("onMissed needs a schedule: pass one, such as 0 2 * * *.");
  // With a store function, `env` only supplies the signing keys and `CRON_SECRET`, which `authorize` reads.
  const { store, env: _env, ...optionsWithoutStore } = commonOptions;
  return isStoreFunction(store) ? optionsWithoutStore : commonOptions;
}
