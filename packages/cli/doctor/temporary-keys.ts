import { randomBytes } from "node:crypto";
import type { Store } from "@holdfast/sdk";
import { backgroundWork, waitAtMost } from "../background.ts";
import type { Database } from "./database.ts";
import { deniesKeys } from "./finding.ts";

/** Maximum time that background work can delay cleanup. */
const SETTLE_MS = 1500;
const DELETE_LIMIT_MS = 1000;

function wroteNothing(error: string): boolean {
  return /WRONGPASS|NOAUTH|HTTP 40[13]/.test(error) || (error.includes("NOPERM") && deniesKeys(error));
}

/** Deletes the keys and returns how many remain. */
async function remove(database: Database, keys: readonly string[]): Promise<number> {
  const ask = async (...command: string[]) => {
    const answer = await database.ask(command, DELETE_LIMIT_MS);
    if ("result" in answer) return Number(answer.result);
    // Nothing was written if access to the keys is denied.
    return wroteNothing(answer.error) ? 0 : undefined;
  };
  try {
    if ((await ask("DEL", ...keys)) !== undefined) return 0;
  } catch {
    return keys.length;
  }
  // If DEL isn't permitted, expire the keys instead.
  await Promise.all(keys.map((key) => ask("PEXPIRE", key, "1")));
  return (await ask("EXISTS", ...keys)) ?? keys.length;
}

/** Creates the lock names and keys for one `doctor` run, and tracks them for cleanup. */
export function createWorkspace(database: Database, namespace: string) {
  const id = `doctor-${randomBytes(8).toString("hex")}`;
  /** Keys grouped by hash tag, because one command can only delete keys in the same slot. */
  const written = new Map<string, Set<string>>();
  const { keep, settled } = backgroundWork();

  function note(keys: readonly string[]): void {
    for (const key of keys) {
      const tag = /\{(.+?)\}/.exec(key)?.[1] ?? key;
      written.set(tag, (written.get(tag) ?? new Set()).add(key));
    }
  }

  return {
    name: (part: string) => `${id}-${part}`,
    key(part: string) {
      const key = `${namespace}:{${id}}:${part}`;
      note([key]);
      return key;
    },
    async newStore(): Promise<Store> {
      const store = await database.newStore();
      const run: Store["run"] = (script, keys, args, options) => {
        note(keys);
        return store.run(script, keys, args, options);
      };
      return { ...store, run };
    },
    keep,
    /** Deletes the written keys and returns how many may remain. Remaining keys have a TTL. */
    async clear() {
      await waitAtMost(SETTLE_MS, settled());
      const left = [...written.values()].map((keys) => remove(database, [...keys]));
      return (await Promise.all(left)).reduce((sum, count) => sum + count, 0);
    },
  };
}
