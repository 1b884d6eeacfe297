import { type Database, readResult } from "../../packages/cli/doctor/database.ts";

/** How many deletions are under way at a time. */
const AT_ONCE = 20;
/** The most pages of 1,000 keys that the search for further keys reads. */
const MAX_PAGES = 200;

/**
 * Deletes what the contract has written. Returns whether that is certainly all.
 *
 * @param noted - A line of JSON for each script that was sent, with its keys.
 */
export async function cleanUp(database: Database, noted: string): Promise<boolean> {
  const named = noted.split("\n").flatMap((line): string[] => (line ? JSON.parse(line) : []));
  // A script also writes a key for each attempt that it cancels. It has the namespace of this run.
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
  // In a cluster, one command can only delete keys with the same hash tag.
  const groups = [...Map.groupBy(keys, (key) => /\{(.+?)\}/s.exec(key)?.[1] ?? key).values()];
  let failed = 0;
  // After many failures the database is down, and each further round would only wait for its time limit.
  for (let first = 0; first < groups.length && failed < AT_ONCE; first += AT_ONCE) {
    const round = groups.slice(first, first + AT_ONCE);
    const outcomes = await Promise.allSettled(
      round.map((group) => database.ask(["DEL", ...group]).then(readResult)),
    );
    failed += outcomes.filter(({ status }) => status === "rejected").length;
  }
  return failed === 0;
}
