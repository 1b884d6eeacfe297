import { checkKnown } from "../../core/check.ts";
import { type Clock, checkClock } from "../../core/clock.ts";
import type { CommandStore } from "../../core/commands/command-store.ts";
import type { GuardStore } from "../../core/commands/guard-command.ts";
import { buildKeys } from "../../core/names.ts";
import { isWorkerd } from "../../core/request-scope.ts";
import type { StoreWithClock } from "../../core/store/shared-clock.ts";
import type { Store } from "../../core/store/store.ts";
import type { OnceStore } from "../../once/commands/once-commands.ts";
import type { CronStore } from "../../runs/commands/cron-store.ts";
import { cronCommands, onceCommands } from "./cron-commands.ts";
import { createDatabase, type Database } from "./database/database.ts";
import { names } from "./database/names.ts";
import { runScript, stepRunner } from "./database/run.ts";
import { guard } from "./guard.ts";
import { summarize } from "./lock/inspect.ts";
import { lockCommands } from "./lock-commands.ts";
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

function storeOnTestClock(database: Database): StoreWithClock {
  const sharedClock = testClock();
  const now = storeTime(sharedClock, database);
  const store = storeOver(database, now);
  const afterCommand = watchLeaseEnds(sharedClock, database, now);
  return { ...store, run: (...request) => store.run(...request).finally(afterCommand), sharedClock };
}

/** The store over a database. `now` returns whole milliseconds since the epoch. */
export function storeOver(database: Database, now: () => number): Store {
  const store: CommandStore & GuardStore & CronStore & OnceStore = {
    run: (script, _keys, _args, options = {}) => runScript(database, now(), script, options),
    // Under Cloudflare's test runner one request cannot wake another, so waiters poll with their own timers.
    ...(!isWorkerd() && { subscribe: database.channels.subscribe }),
    scan: async (_cursor, pattern) => ["0", ...findKeys(database, now(), pattern)],
    lockCommands,
    cronCommands,
    onceCommands,
    surveyNames: (outer, namespace, asked, options) =>
      stepRunner(outer, namespace)("list-locks", options, (step) =>
        asked.flatMap((name) => summarize(step, name) ?? []),
      ),
    guardCommand: (outer) => (request, options) =>
      stepRunner(outer, "")("guard", options, (step) => guard(step, request)),
  };
  return store;
}

/** The keys in Redis of all names that match a pattern of `keyPattern`: an escaped prefix, then `*}`. */
function findKeys(database: Database, now: number, pattern: string): string[] {
  const namespace = pattern.slice(0, pattern.indexOf(":{"));
  const prefix = pattern.slice(0, -"*}".length).replace(/\\(.)/g, "$1");
  return names({ database, namespace, now })
    .keys()
    .map((name) => buildKeys(namespace, name)[0] as string)
    .filter((key) => key.startsWith(prefix));
}
