import type { Store } from "../../packages/sdk/core/index.ts";

// A client cannot see its bill, since a script is billed for each command that it calls. So every request is counted
// in advance, at more than it costs. `verify.test.ts` compares this count with the gateway's meter.

/** The most billed commands of `npm run verify`: a twentieth of a month of Upstash's free plan. */
export const MAX_COMMANDS = 25_000;
/** Set aside for `holdfast doctor`, which uses about 300, and for the clean-up's search, which uses at most 200. */
export const RESERVED_COMMANDS = 1000;
/** What one try of a script counts as, with sending its source and deleting its keys. */
const PER_SCRIPT = 15;
/** What subscribing and unsubscribing count as. */
const PER_SUBSCRIPTION = 2;

export interface Budget {
  /** Returns the same store, which sends nothing once the budget is spent. */
  limit(store: Store): Store;
  isSpent(): boolean;
}

/** @param onKeys - Receives the keys of each script before it is sent. */
export function createBudget(commands: number, onKeys: (keys: readonly string[]) => void): Budget {
  let left = commands;
  const spent = new AbortController();
  const spend = (count: number) => {
    left -= count;
    if (left < 0) spent.abort(new Error("The limit of billed commands is reached, so nothing more is sent."));
  };
  const pay = (count: number) => {
    spend(count);
    spent.signal.throwIfAborted();
  };

  const limit = (store: Store): Store => ({
    ...store,
    async run(script, keys, args, options = {}) {
      pay(PER_SCRIPT);
      onKeys(keys);
      return store.run(script, keys, args, {
        ...options,
        // Ends the retries of a call that is under way.
        signal: AbortSignal.any([spent.signal, ...(options.signal ? [options.signal] : [])]),
        onRetry(retry) {
          spend(PER_SCRIPT);
          options.onRetry?.(retry);
        },
      });
    },
    ...(store.subscribe && { subscribe: paid(PER_SUBSCRIPTION, store.subscribe) }),
    ...(store.scan && { scan: paid(1, store.scan) }),
  });

  function paid<A extends unknown[], R>(count: number, send: (...args: A) => Promise<R>) {
    return async (...args: A) => {
      pay(count);
      return send(...args);
    };
  }

  return { limit, isSpent: () => spent.signal.aborted };
}
