import { checkKnown } from "../../core/check.ts";
import { type Clock, checkClock } from "../../core/clock.ts";
import { isWorkerd } from "../../core/request-scope.ts";
import type { StoreWithClock } from "../../core/store/shared-clock.ts";
import type { Store } from "../../core/store/store.ts";
import { commandStore } from "./client/command-store.ts";
import { execute } from "./commands.ts";
import { createDatabase, type MemoryDatabase } from "./database/database.ts";
import { storeTime, testClock, watchLeaseEnds } from "./time.ts";

/** The options of `memoryStore`. */
export interface MemoryStoreOptions {
  /**
   * The store's time is this clock's `wall()`. Pass the same clock to the store's clients. By default, the store and its
   * clients follow the platform's clock, or the fake timers of a test.
   */
  readonly clock?: Clock;
}

/**
 * Creates an empty store in this process's memory, for tests. Clients that get the same store compete as processes with
 * one database do. It does no I/O and keeps no process alive.
 *
 * It excludes nobody in another process or isolate, so never deploy it. It runs no Lua: your own scripts, and a quorum
 * over memory stores, are refused with `invalid-argument`.
 *
 * @throws HoldfastError `invalid-argument` for options that cannot work.
 * @example
 * ```ts
 * const locks = createLocks({ store: memoryStore() });
 * ```
 */
export function memoryStore(options: MemoryStoreOptions = {}): Store {
  const { clock } = checkKnown(options, ["clock"], "memoryStore option");
  const database = createDatabase();
  if (clock === undefined) return storeOnTestClock(database);
  checkClock(clock);
  return storeOver(database, () => Math.floor(clock.wall()));
}

function storeOnTestClock(database: MemoryDatabase): StoreWithClock {
  const sharedClock = testClock();
  const now = storeTime(sharedClock, database);
  const store = storeOver(database, now);
  const afterCommand = watchLeaseEnds(sharedClock, database, now);
  return { ...store, run: (...request) => store.run(...request).finally(afterCommand), sharedClock };
}

/** The store over a database. `now` returns whole milliseconds since the epoch. */
export function storeOver(database: MemoryDatabase, now: () => number): Store {
  return {
    ...commandStore("memoryStore()", async (call, { signal, onSend }) => {
      if (signal?.aborted) throw signal.reason;
      onSend?.();
      const reply = await execute(database, now(), call);
      // As over a network, a call that is aborted before its answer has arrived may have been executed.
      if (signal?.aborted) throw signal.reason;
      return reply;
    }),
    // Under Cloudflare's test runner one request cannot wake another, so waiters poll with their own timers.
    ...(!isWorkerd() && { subscribe: database.channels.subscribe }),
  };
}
