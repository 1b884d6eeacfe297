import { randomBytes } from "node:crypto";
import type { Store } from "@holdfast/sdk";
import { trackBackgroundWork, waitAtMost } from "../background-work.ts";
import { isKeyAccessDenied } from "./checks-and-findings.ts";
import type { DoctorDatabase } from "./database-client.ts";

/** Maximum time that background work can delay cleanup. */
const BACKGROUND_TIMEOUT_MS = 1500;
const DELETE_TIMEOUT_MS = 1000;

function isAccessDenied(error: string): boolean {
  return /WRONGPASS|NOAUTH|HTTP 40[13]/.test(error) || (error.includes("NOPERM") && isKeyAccessDenied(error));
}

/** Deletes the keys and returns how many remain. */
async function deleteKeys(database: DoctorDatabase, keys: readonly string[]): Promise<number> {
  const sendCountCommand = async (...command: string[]) => {
    const reply = await database.ask(command, DELETE_TIMEOUT_MS);
    if ("result" in reply) return Number(reply.result);
    // Nothing was written if access to the keys is denied.
    return isAccessDenied(reply.error) ? 0 : undefined;
  };
  try {
    if ((await sendCountCommand("DEL", ...keys)) !== undefined) return 0;
  } catch {
    return keys.length;
  }
  // If DEL isn't permitted, expire the keys instead.
  await Promise.all(keys.map((key) => sendCountCommand("PEXPIRE", key, "1")));
  return (await sendCountCommand("EXISTS", ...keys)) ?? keys.length;
}

/** Creates the lock names and keys for one `doctor` run, and tracks them for cleanup. */
export function createTemporaryKeys(database: DoctorDatabase, namespace: string) {
  const doctorRunId = `doctor-${randomBytes(8).toString("hex")}`;
  /** Keys grouped by hash tag, because one command can only delete keys in the same slot. */
  const keysByTag = new Map<string, Set<string>>();
  const { keep, waitForAll } = trackBackgroundWork();

  function trackKeys(keys: readonly string[]): void {
    for (const key of keys) {
      const hashTag = /\{(.+?)\}/.exec(key)?.[1] ?? key;
      keysByTag.set(hashTag, (keysByTag.get(hashTag) ?? new Set()).add(key));
    }
  }

  return {
    name: (suffix: string) => `${doctorRunId}-${suffix}`,
    key(suffix: string) {
      const key = `${namespace}:{${doctorRunId}}:${suffix}`;
      trackKeys([key]);
      return key;
    },
    async newStore(): Promise<Store> {
      const store = await database.newStore();
      const run: Store["run"] = (script, keys, args, options) => {
        trackKeys(keys);
        return store.run(script, keys, args, options);
      };
      return { ...store, run };
    },
    keep,
    /** Deletes the written keys and returns how many may remain. Remaining keys have a TTL. */
    async clear() {
      await waitAtMost(BACKGROUND_TIMEOUT_MS, waitForAll());
      const remainingCounts = [...keysByTag.values()].map((keys) => deleteKeys(database, [...keys]));
      return (await Promise.all(remainingCounts)).reduce((sum, count) => sum + count, 0);
    },
  };
}
