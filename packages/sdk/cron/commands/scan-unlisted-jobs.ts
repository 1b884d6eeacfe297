import { scanKeys } from "../../core/commands/list-keys.ts";
import type { RunOptions, Store } from "../../core/index.ts";
import { jobKeyPattern, parseJobKey } from "../../runs/commands/redis-key-names.ts";
import { TASK_LIMITS } from "../../runs/limits-and-validation.ts";

// Finds jobs that aren't in the job list by scanning keys, and lists them. b1fa972's format has no job list, and a
// list can also be lost.

/** A page scans at most 10,000 keys, which limits its cost. */
const SCANS_PER_PAGE = 10;
const KEYS_PER_SCAN = 1000;
const JOB_NAMES_PER_WRITE = 100;
/** How long the progress or completion of a scan is remembered. */
const SCAN_PROGRESS_TTL_MS = 30 * 86_400_000;

type ReadJobList = (
  prefix: string,
  offset: number,
  count: number,
  options: RunOptions,
) => Promise<{ readonly names: readonly string[] }>;

type UpdateJobList = (
  listAction: string,
  ttlMs: number,
  actionArgs: readonly string[],
  options: RunOptions,
) => Promise<unknown>;

/** Returns the previously unlisted jobs and the next cursor. */
export async function scanUnlistedJobs(
  store: Store,
  namespace: string,
  readJobList: ReadJobList,
  updateJobList: UpdateJobList,
  startCursor: string,
  options: RunOptions,
): Promise<{ readonly names: readonly string[]; readonly cursor: string }> {
  const foundJobs = new Set<string>();
  let cursor = startCursor;
  for (let scanCount = 0; scanCount < SCANS_PER_PAGE; scanCount++) {
    const [nextCursor = "0", ...keys] = await scanKeys(
      store,
      cursor,
      jobKeyPattern(namespace),
      KEYS_PER_SCAN,
      options,
    );
    for (const key of keys) foundJobs.add(parseJobKey(namespace, key));
    cursor = nextCursor;
    if (cursor === "0") break;
  }
  if (foundJobs.size > 0)
    for (const name of (await readJobList("", 0, -1, options)).names) foundJobs.delete(name);
  const names = [...foundJobs];
  for (let i = 0; i < names.length; i += JOB_NAMES_PER_WRITE)
    await updateJobList("add", TASK_LIMITS.keepForMs.max, names.slice(i, i + JOB_NAMES_PER_WRITE), options);
  // Save the scan's progress, unless the whole database fit in this one page. A database that small is rescanned every
  // time, which keeps the list exact.
  if (startCursor !== "0" || cursor !== "0")
    await updateJobList("scanned", SCAN_PROGRESS_TTL_MS, [cursor], options);
  return { names, cursor };
}
