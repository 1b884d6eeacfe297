import { type DoctorDatabase, unwrapReply } from "../../packages/cli/doctor/database-client.ts";

/** Maximum concurrent deletions. */
const CONCURRENCY = 20;
/** Maximum 1,000-key pages to scan for additional keys. */
const MAX_PAGES = 200;

/**
 * Deletes the keys that the contract tests wrote. Returns true only if it's certain that none remain.
 *
 * @param keyLog - One JSON line per script sent, listing its keys.
 */
export async function cleanUp(database: DoctorDatabase, keyLog: string): Promise<boolean> {
  const loggedKeys = keyLog.split("\n").flatMap((line): string[] => (line ? JSON.parse(line) : []));
  // Scripts also write a key per canceled attempt, so scan this run's namespace too.
  const namespace = loggedKeys.map((key) => /^contract-[\da-f-]{36}:/.exec(key)?.[0]).find(Boolean);
  const scanResult = namespace ? await findKeys(database, `${namespace}*`) : { keys: [], isComplete: true };
  return (await deleteKeys(database, new Set([...loggedKeys, ...scanResult.keys]))) && scanResult.isComplete;
}

async function findKeys(
  database: DoctorDatabase,
  pattern: string,
): Promise<{ keys: string[]; isComplete: boolean }> {
  const keys: string[] = [];
  let cursor = "0";
  for (let page = 0; page < MAX_PAGES; page++) {
    const reply = await database
      .ask(["SCAN", cursor, "MATCH", pattern, "COUNT", "1000"])
      .then((response) => unwrapReply(response) as [cursor: string, keys: string[]])
      .catch(() => undefined);
    if (!reply) break;
    cursor = String(reply[0]);
    keys.push(...reply[1]);
    if (cursor === "0") return { keys, isComplete: true };
  }
  return { keys, isComplete: false };
}

async function deleteKeys(database: DoctorDatabase, keys: ReadonlySet<string>): Promise<boolean> {
  // In a cluster, a single command can only delete keys with the same hash tag.
  const groups = [...Map.groupBy(keys, (key) => /\{(.+?)\}/s.exec(key)?.[1] ?? key).values()];
  let failureCount = 0;
  // Many failures mean the database is down, so additional rounds would only time out.
  for (let offset = 0; offset < groups.length && failureCount < CONCURRENCY; offset += CONCURRENCY) {
    const batch = groups.slice(offset, offset + CONCURRENCY);
    const outcomes = await Promise.allSettled(
      batch.map((group) => database.ask(["DEL", ...group]).then(unwrapReply)),
    );
    failureCount += outcomes.filter(({ status }) => status === "rejected").length;
  }
  return failureCount === 0;
}
