import { type Database, readResult } from "../../packages/cli/doctor/database.ts";

/** Maximum concurrent deletions. */
const AT_ONCE = 20;
/** Maximum 1,000-key pages to scan for additional keys. */
const MAX_PAGES = 200;

/**
 * Deletes the keys that the contract tests wrote. Returns true only if it's certain that none remain.
 *
 * @param noted - One JSON line per script sent, listing its keys.
 */
export async function cleanUp(database: Database, noted: string): Promise<boolean> {
  const named = noted.split("\n").flatMap((line): string[] => (line ? JSON.parse(line) : []));
  // Scripts also write a key per canceled attempt, so scan this run's namespace too.
  const namespace = named.map((key) => /^contract-[\da-f-]{36}:/.exec(key)?.[0]).find(Boolean);
  const found = namespace ? await findKeys(database, `${namespace}*`) : { keys: [], isAll: true };
  return (await deleteKeys(database, new Set([...named, ...found.keys]))) && found.isAll;
}

async function findKeys(database: Database, pattern: string): Promise<{ keys: string[]; isAll: boolean }> {
  const keys: string[] = [];
  let cursor = "0";
  for (let page = 0; page < MAX_PAGES; page++) {
    const reply = await database
      .ask(["SCAN", cursor, "MATCH", pattern, "COUNT", "1000"])
      .then((answer) => readResult(answer) as [cursor: string, keys: string[]])
      .catch(() => undefined);
    if (!reply) break;
    cursor = String(reply[0]);
    keys.push(...reply[1]);
    if (cursor === "0") return { keys, isAll: true };
  }
  return { keys, isAll: false };
}

async function deleteKeys(database: Database, keys: ReadonlySet<string>): Promise<boolean> {
  // In a cluster, a single command can only delete keys with the same hash tag.
  const groups = [...Map.groupBy(keys, (key) => /\{(.+?)\}/s.exec(key)?.[1] ?? key).values()];
  let failed = 0;
  // Many failures mean the database is down, so additional rounds would only time out.
  for (let first = 0; first < groups.length && failed < AT_ONCE; first += AT_ONCE) {
    const round = groups.slice(first, first + AT_ONCE);
    const outcomes = await Promise.allSettled(
      round.map((group) => database.ask(["DEL", ...group]).then(readResult)),
    );
    failed += outcomes.filter(({ status }) => status === "rejected").length;
  }
  return failed === 0;
}
