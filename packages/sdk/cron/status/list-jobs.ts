import { invalid } from "../../core/errors.ts";
import { checkKnown } from "../../core/validate-arguments.ts";
import type { RunsClientContext } from "../../runs/client-context.ts";
import type { JobHistory } from "../../runs/commands/task-commands.ts";
import { checkJob, checkText, isNormalizable, TASK_LIMITS } from "../../runs/limits-and-validation.ts";
import { type JobStatus, jobStatus } from "./compute-job-status.ts";
import { RECENT_RUN_COUNT } from "./lateness-rules.ts";

/** A page of jobs returned by `cron.status`. */
export interface StatusPage {
  readonly jobs: readonly JobStatus[];
  /** Cursor for the next page, or `null` on the last page. */
  readonly cursor: string | null;
}

/** Options for `cron.status`. */
export interface StatusOptions {
  /** Filters jobs by name prefix. Default: all jobs. */
  readonly prefix?: string;
  /** Cursor from the previous page. Default: the first page. */
  readonly cursor?: string | null;
}

export async function listJobs(
  { commands }: RunsClientContext,
  options: StatusOptions = {},
): Promise<StatusPage> {
  const { prefix: inputPrefix = "", cursor } = checkKnown(options, ["prefix", "cursor"], "status option");
  const prefix = isNormalizable(inputPrefix) ? inputPrefix.normalize("NFC") : inputPrefix;
  if (prefix !== "") checkText("prefix", prefix, TASK_LIMITS.jobLength);
  if (cursor !== undefined && cursor !== null && !/^[\d.]{1,64}$/.test(cursor))
    throw invalid("cursor must be the one returned with the previous page.");
  const page = await commands.jobs({ prefix, cursor: cursor ?? "0", limit: RECENT_RUN_COUNT }, {});
  const histories = await Promise.all(
    page.jobs.map(async (history) =>
      mayHideFailure(history)
        ? {
            job: history.job,
            ...(await commands.history({ job: history.job, limit: TASK_LIMITS.runs.max }, {})),
          }
        : history,
    ),
  );
  return { jobs: histories.map(jobStatus), cursor: page.cursor === "0" ? null : page.cursor };
}

/** Whether a long backfill may have pushed an unresolved failure out of the recent runs. */
function mayHideFailure({ runs, lastFailedAt, lastSucceededAt, succeededUntil }: JobHistory): boolean {
  const failedAt = lastFailedAt ?? 0;
  const isBackfilled = (succeededUntil ?? failedAt) < failedAt && failedAt <= (lastSucceededAt ?? 0);
  return isBackfilled && runs.length >= RECENT_RUN_COUNT;
}

export async function removeJob({ commands }: RunsClientContext, name: string): Promise<boolean> {
  const job = checkJob(name);
  if (!commands.removeJob) throw invalid("cron.remove needs backend.commands.removeJob. Implement it.");
  return commands.removeJob({ job }, {});
}
