import type { Cron, CronRunOptions, Outcome, RunRecord } from "@holdfast/sdk/cron";
import { usageError } from "../failures-and-exit-codes.ts";
import { printMessage } from "../output/terminal-text.ts";
import {
  allowsSharedOccurrence,
  isOnGitHub,
  isOtherMatrixJob,
  MATRIX_REMEDY,
  readGitHubSource,
} from "./github-actions.ts";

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
  // Otherwise, rerunning a failed or rejected matrix job would report another job's success as its own.
  if (!options.force && !allowsSharedOccurrence(options) && hasSharedOccurrence(ownEntries))
    throw usageError(MATRIX_REMEDY);
  const expression = options.firedBy ?? options.schedule;
  if (options.occurrence !== undefined || expression === undefined) return {};
  const [ownEntry] = ownEntries;
  // Neighboring runs can't identify the occurrence, because they may be fallbacks or belong to another schedule.
  if (!ownEntry) {
    const cause = `workflow run ${runId} isn't in the history of the job ${JSON.stringify(options.job)}`;
    const remedy = "start the workflow manually, and pass the scheduled time as --occurrence.";
    // A recovery that finds a success leaves no entry, and one more delivery can't repeat a period's work unless it's
    // forced.
    if (!options.oncePer || options.force)
      throw usageError(`this rerun's occurrence is unknown, because ${cause}. To run it, ${remedy}`);
    printMessage(
      `${cause}, so this rerun counts for the latest scheduled time. For an earlier one, ${remedy}`,
    );
    return {};
  }
  const { occurrence, why } = ownEntry;
  // A delivery that was turned away claimed nothing, so the same time may since have gone to another schedule.
  if (options.force || why === "overlap" || why === "too-soon") return { occurrence };
  // The history can outlast the occurrence's record, and a delivery would then repeat the work.
  const latestRun = history.find((entry) => entry.occurrence === occurrence && entry.state !== "skipped");
  return latestRun?.state === "succeeded" ? { outcome: toSkippedOutcome(latestRun) } : { occurrence };
}

function hasSharedOccurrence(entries: readonly RunRecord[]): boolean {
  return entries.some((a) =>
    entries.some(
      (b) =>
        a.occurrence === b.occurrence &&
        isOtherMatrixJob(readGitHubSource(a.metadata), readGitHubSource(b.metadata)),
    ),
  );
}

function toSkippedOutcome({ job, occurrence, attempt, startedAt, endedAt }: RunRecord): Outcome<void> {
  const success = { result: undefined, remembered: true, attempt, endedAt: new Date(endedAt ?? startedAt) };
  return { job, occurrence, outcome: "skipped", why: "succeeded", ...success };
}
