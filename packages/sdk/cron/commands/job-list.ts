import { decodeStrings } from "../../core/commands/decode-replies.ts";
import type { RunOptions, Store } from "../../core/index.ts";
import { decodeName, encodeName } from "../../core/lock-names-and-keys.ts";
import type { DecodedJob } from "../../runs/commands/decode-replies.ts";
import { failedRunsKey, jobListKeys } from "../../runs/commands/redis-key-names.ts";
import { sendScript } from "../../runs/commands/send-script.ts";
import type { BeginAsk, FinishAsk } from "../../runs/commands/task-commands.ts";
import { listingRetentionMs } from "../schedule/retention-periods.ts";
import { createJobReader } from "./job-reader.ts";
import { scanUnlistedJobs } from "./scan-unlisted-jobs.ts";
import type { OccurrenceTask } from "./script-arguments.ts";
import { noteFailureScript, readListScript, updateListScript } from "./scripts.generated.ts";

const NAMES_PER_PAGE = 100;
/**
 * After a run adds its job to the job list, later runs skip that write for this long. See lib/record-attempt-start.lua.
 */
const JOB_LIST_REFRESH_MS = 1_800_000;
/** Maximum time a run waits for its job to be listed. */
const LIST_WRITE_TIMEOUT_MS = 2000;
const FAILURE_LOG_TTL_MS = 86_400_000;
/**
 * Fits about 200 failures. If more occur between two reads of `failedRunsKey`, the lock service reads all jobs instead.
 */
const MAX_FAILURE_LOG_BYTES = 8000;

export function findNewFailures(previousFailureLog: string, currentFailureLog: string): string[] {
  const knownLines = new Set(previousFailureLog.split("\n"));
  const newLines = currentFailureLog.split("\n").filter((line) => line !== "" && !knownLines.has(line));
  return [...new Set(newLines.map((line) => decodeName(line.slice(line.indexOf(" ") + 1))))];
}

/** Whether so many failures were recorded between two reads that the earliest may have been dropped. */
export function mayHaveMissedFailures(previousFailureLog: string, currentFailureLog: string): boolean {
  const [latestKnownLine = ""] = previousFailureLog.split("\n", 1);
  if (latestKnownLine !== "" && currentFailureLog.includes(latestKnownLine)) return false;
  // Treat a list over half the limit as possibly full. Only whole lines are kept, so a full list can be shorter than
  // the limit.
  return new TextEncoder().encode(currentFailureLog).length > MAX_FAILURE_LOG_BYTES / 2;
}

/** For jobs in a newer format, only the name is known. */
export function jobExists(job: DecodedJob): boolean {
  return job.unknown || job.schedule !== null || job.runs.length > 0;
}

export function createJobList(store: Store, namespace: string) {
  const keys = jobListKeys(namespace);
  /**
   * Errors are ignored because runs don't depend on the list, read-only tokens can't write it, and the next call
   * repairs it.
   */
  async function updateJobList(
    listAction: string,
    ttlMs: number,
    actionArgs: readonly string[],
    options: RunOptions,
  ) {
    if (actionArgs.length === 0) return [];
    return sendScript(store, updateListScript, keys, [listAction, ttlMs, ...actionArgs], options).then(
      decodeStrings,
      () => undefined,
    );
  }
  async function dropExpiredJobs(names: readonly string[], options: RunOptions): Promise<void> {
    const foundJobs = await createJobReader(store, namespace, undefined).jobs(names, 1, options);
    await updateJobList(
      "drop",
      0,
      foundJobs.filter((job) => !jobExists(job)).map(({ job }) => job),
      options,
    );
  }
  const readJobList = async (prefix: string, offset: number, count: number, options: RunOptions) => {
    const [savedScanCursor = "", ...names] = decodeStrings(
      await sendScript(store, readListScript, keys, [prefix, offset, count], options),
    );
    return { scanned: savedScanCursor, names };
  };
  /** @param ttlMs How long to keep the jobs listed. */
  async function add(jobs: readonly string[], ttlMs: number, options: RunOptions): Promise<void> {
    const addOptions = { ...options, budgetMs: LIST_WRITE_TIMEOUT_MS };
    const possiblyExpiredJobs = await updateJobList("add", ttlMs + JOB_LIST_REFRESH_MS, jobs, addOptions);
    await dropExpiredJobs(possiblyExpiredJobs ?? [], addOptions).catch(() => {});
  }

  return {
    add,
    recordStart(request: BeginAsk, options: RunOptions): Promise<void> {
      const { job } = request.task as OccurrenceTask;
      return add(
        [job],
        Math.max(request.keepForMs, request.lockAtMostForMs, listingRetentionMs(request)),
        options,
      );
    },
    /** Errors are ignored because the failure is already stored and will be found later anyway. */
    async recordEnd({ task, state, fence, round }: FinishAsk, options: RunOptions): Promise<void> {
      if (state !== "failed") return;
      const { job } = task as OccurrenceTask;
      const args = [`${fence}.${round} ${encodeName(job)}`, FAILURE_LOG_TTL_MS, MAX_FAILURE_LOG_BYTES];
      await sendScript(store, noteFailureScript, [failedRunsKey(namespace)], args, {
        ...options,
        budgetMs: LIST_WRITE_TIMEOUT_MS,
      }).catch(() => {});
    },
    /** Returns the first `count` listed names, without a scan. */
    async names(count: number, options: RunOptions): Promise<string[]> {
      return (await readJobList("", 0, count, options)).names;
    },
    /** Removes jobs that no longer exist. Returns the cursor of the next page, adjusted for the removed entries. */
    async remove(jobs: readonly string[], cursor: string, options: RunOptions): Promise<string> {
      const dropJobsReply = await updateJobList("drop", 0, jobs, options);
      return dropJobsReply && cursor.startsWith(".") ? `.${Number(cursor.slice(1)) - jobs.length}` : cursor;
    },
    /** Returns a page of names and the next cursor, which is "0" after the last page. */
    async page(prefix: string, cursor: string, options: RunOptions) {
      const names: string[] = [];
      let scanCursor = cursor;
      if (cursor === "0" || cursor.startsWith(".")) {
        const offset = Number(cursor.slice(1));
        const page = await readJobList(prefix, offset, NAMES_PER_PAGE, options);
        if (page.names.length === NAMES_PER_PAGE)
          return { names: page.names, cursor: `.${offset + NAMES_PER_PAGE}` };
        if (page.scanned === "0") return { names: page.names, cursor: "0" };
        names.push(...page.names);
        scanCursor = page.scanned || "0";
      }
      const unlistedPage = await scanUnlistedJobs(
        store,
        namespace,
        readJobList,
        updateJobList,
        scanCursor,
        options,
      );
      return {
        names: [...names, ...unlistedPage.names.filter((name) => name.startsWith(prefix))],
        cursor: unlistedPage.cursor,
      };
    },
  };
}
