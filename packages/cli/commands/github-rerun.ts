import type { Cron, CronRunOptions, Outcome, RunRecord } from "@holdfast/sdk/cron";
import { parseSchedule } from "@holdfast/sdk/internal";
import { usageError } from "../failures-and-exit-codes.ts";
import { isOnGitHub, isOtherMatrixJob, MATRIX_REMEDY, readGitHubSource } from "./github-actions.ts";

// "Re-run jobs" repeats a workflow run up to 30 days later, and GitHub doesn't say when the run was scheduled. The
// clock would point to a later occurrence, so a rerun finds its own in the job's history.

const MAX_HISTORY_LENGTH = 200;

interface Rerun {
  /** Set if the options would have derived the occurrence from the clock. */
  readonly occurrence?: string;
  /** Set if the occurrence has succeeded, so there's nothing to deliver. */
  readonly outcome?: Outcome<void>;
}

/**
 * Makes no request unless this is a rerun.
 *
 * @throws Failure if the rerun's occurrence is unknown, or if it's shared by the jobs of a matrix.
 */
export async function resolveGitHubRerun(cron: Cron, options: CronRunOptions): Promise<Rerun> {
  const { GITHUB_RUN_ID: runId, GITHUB_RUN_ATTEMPT: attempt } = process.env;
  if (!isOnGitHub() || !runId || !(Number(attempt) > 1)) return {};
  const history = await cron.history(options.job, { limit: MAX_HISTORY_LENGTH });
  const ownEntries = history.filter(({ metadata }) => readGitHubSource(metadata).run === runId);
  // Otherwise, rerunning a rejected matrix job would report another job's success as its own.
  if (!options.force && hasSkippedMatrixJob(ownEntries)) throw usageError(MATRIX_REMEDY);
  const expression = options.firedBy ?? options.schedule;
  if (options.occurrence !== undefined || expression === undefined) return {};
  const [ownEntry] = ownEntries;
  if (!ownEntry) return { occurrence: inferOccurrence(history, runId, expression, options) };
  const { occurrence, why } = ownEntry;
  // A delivery that was turned away claimed nothing, so the same time may since have gone to another schedule.
  if (options.force || why === "overlap" || why === "too-soon") return { occurrence };
  // The history can outlast the occurrence's record, and a delivery would then repeat the work.
  const latestRun = history.find((entry) => entry.occurrence === occurrence && entry.state !== "skipped");
  return latestRun?.state === "succeeded" ? { outcome: toSkippedOutcome(latestRun) } : { occurrence };
}

function hasSkippedMatrixJob(entries: readonly RunRecord[]): boolean {
  const duplicates = entries.filter(({ why }) => why === "succeeded" || why === "running");
  return duplicates.some((duplicate) =>
    entries.some(
      ({ state, occurrence, metadata }) =>
        state !== "skipped" &&
        occurrence === duplicate.occurrence &&
        isOtherMatrixJob(readGitHubSource(metadata), readGitHubSource(duplicate.metadata)),
    ),
  );
}

/**
 * Handles a workflow run that left no entry, as when an earlier step failed. Run IDs increase, so it belongs to the
 * latest scheduled time if an earlier run took the previous time, and no later run did.
 */
function inferOccurrence(
  history: readonly RunRecord[],
  runId: string,
  expression: string,
  { job, timeZone, dialect }: CronRunOptions,
): string {
  const schedule = parseSchedule(expression, { timeZone, dialect });
  const latestAt = schedule.atOrBefore(Date.now()) ?? 0;
  const previousAt = schedule.atOrBefore(latestAt - 1) ?? latestAt;
  const otherRuns = history.flatMap(({ metadata, scheduledAt }) =>
    scheduledAt === null ? [] : [{ id: Number(readGitHubSource(metadata).run), scheduledAt }],
  );
  const isLatest =
    otherRuns.some(({ id, scheduledAt }) => id < Number(runId) && scheduledAt >= previousAt) &&
    !otherRuns.some(({ id, scheduledAt }) => id > Number(runId) && scheduledAt < latestAt);
  if (isLatest) return new Date(latestAt).toISOString();
  throw usageError(
    `this rerun's occurrence is unknown, because workflow run ${runId} isn't in the history of the job ${JSON.stringify(job)}. ` +
      "Start the workflow manually, and pass the scheduled time as --occurrence.",
  );
}

function toSkippedOutcome({ job, occurrence, attempt, startedAt, endedAt }: RunRecord): Outcome<void> {
  const success = { result: undefined, remembered: true, attempt, endedAt: new Date(endedAt ?? startedAt) };
  return { job, occurrence, outcome: "skipped", why: "succeeded", ...success };
}
