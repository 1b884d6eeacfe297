import type { Store } from "../../packages/sdk/core/index.ts";

// Scripts are billed per command they call, so a client can't see its bill. Instead, each request is counted in advance
// using an overestimate. `verify.test.ts` compares this count with the gateway's meter.

/** Maximum billed commands for `npm run verify`: 5% of Upstash's free monthly quota. */
export const MAX_COMMANDS = 25_000;
/** Reserved for `holdfast doctor` (about 300), measuring the round trip (about 10), and the cleanup scan (at most 200). */
export const RESERVED_COMMANDS = 1000;
/** Estimated cost per script attempt, including sending its source and deleting its keys. */
const COMMANDS_PER_SCRIPT = 15;
/** Estimated cost of subscribing and unsubscribing. */
const COMMANDS_PER_SUBSCRIPTION = 2;

export interface Budget {
  /** Wraps a store so it sends nothing once the budget is spent. */
  limit(store: Store): Store;
  isSpent(): boolean;
}

/** @param onKeys - Receives the keys of each script before it is sent. */
export function createBudget(commands: number, onKeys: (keys: readonly string[]) => void): Budget {
  let remaining = commands;
  const controller = new AbortController();
  const spend = (count: number) => {
    remaining -= count;
    if (remaining < 0)
      controller.abort(new Error("The limit of billed commands is reached, so nothing more is sent."));
  };
  const spendOrThrow = (count: number) => {
    spend(count);
    controller.signal.throwIfAborted();
  };

  const limit = (store: Store): Store => ({
    ...store,
    async run(script, keys, args, options = {}) {
      spendOrThrow(COMMANDS_PER_SCRIPT);
      onKeys(keys);
      return store.run(script, keys, args, {
        ...options,
        // Stops retries for in-flight calls.
        signal: AbortSignal.any([controller.signal, ...(options.signal ? [options.signal] : [])]),
        onRetry(retry) {
          spend(COMMANDS_PER_SCRIPT);
          options.onRetry?.(retry);
        },
      });
    },
    ...(store.subscribe && { subscribe: metered(COMMANDS_PER_SUBSCRIPTION, store.subscribe) }),
    ...(store.scan && { scan: metered(1, store.scan) }),
  });

  function metered<A extends unknown[], R>(count: number, send: (...args: A) => Promise<R>) {
    return async (...args: A) => {
      spendOrThrow(count);
      return send(...args);
    };
  }

  return { limit, isSpent: () => controller.signal.aborted };
}
