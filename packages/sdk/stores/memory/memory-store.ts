import { type Clock, checkClock } from "../../core/clock.ts";
import { isWorkerd } from "../../core/request-scope.ts";
import { DEFAULT_NAMESPACE } from "../../core/store/env-vars.ts";
import type { StoreWithClock } from "../../core/store/shared-clock.ts";
import type { Store } from "../../core/store/store.ts";
import { checkKnown } from "../../core/validate-arguments.ts";
import { createCommandStore } from "./client/command-store.ts";
import { executeCommand } from "./command-registry.ts";
import { createDatabase, type MemoryDatabase } from "./database/database.ts";
import { createFakeTimerAwareClock, createStoreTimeSource, watchLeaseExpiry } from "./fake-timer-clock.ts";

/** Options for `memoryStore`. */
export interface MemoryStoreOptions {
  /**
   * The clock whose `wall()` provides the store's time. Pass the same clock to the store's clients. By default, the
   * store and its clients follow the platform clock or a test's fake timers.
   */
  readonly clock?: Clock;
}

/**
 * Creates an empty in-memory store for tests. Clients that share it contend for locks like processes that share a
 * database. It performs no I/O and doesn't keep the process alive.
 *
 * Never deploy it: its locks don't apply across processes or isolates. It can't run Lua, so custom scripts and quorums
 * of memory stores are rejected with `invalid-argument`.
 *
 * @throws HoldfastError `invalid-argument` if an option is invalid.
 * @example
 * ```ts
 * const locks = createLocks({ store: memoryStore() });
 * ```
 */
export function memoryStore(options: MemoryStoreOptions = {}): Store {
  const { clock } = checkKnown(options, ["clock"], "memoryStore option");
  const database = createDatabase();
  if (clock === undefined) return createStoreWithSharedClock(database);
  checkClock(clock);
  return createStoreFromDatabase(database, () => Math.floor(clock.wall()));
}

function createStoreWithSharedClock(database: MemoryDatabase): StoreWithClock {
  const sharedClock = createFakeTimerAwareClock();
  const getStoreTime = createStoreTimeSource(sharedClock, database);
  const store = createStoreFromDatabase(database, getStoreTime);
  const scheduleLeaseTimer = watchLeaseExpiry(sharedClock, database, getStoreTime);
  return { ...store, run: (...runArgs) => store.run(...runArgs).finally(scheduleLeaseTimer), sharedClock };
}

/** `getStoreTime` returns integer milliseconds since the epoch. */
export function createStoreFromDatabase(database: MemoryDatabase, getStoreTime: () => number): Store {
  return {
    ...createCommandStore("memoryStore()", async (commandCall, { signal, onSend }) => {
      if (signal?.aborted) throw signal.reason;
      onSend?.();
      const reply = await executeCommand(database, getStoreTime(), commandCall);
      // As on a real network, a call aborted before its response arrives may still have executed.
      if (signal?.aborted) throw signal.reason;
      return reply;
    }),
    // No other process shares this store, so ignoring `HOLDFAST_NAMESPACE` is harmless.
    defaultNamespace: () => DEFAULT_NAMESPACE,
    // In Cloudflare's test runner, one request can't wake another, so waiters poll using their own timers.
    ...(!isWorkerd() && { subscribe: database.channels.subscribe }),
  };
}
