import type { CronRunOptions, Missed } from "@holdfast/sdk/cron";
import { type DeliveryOrigin, manualOccurrence, parseSchedule } from "@holdfast/sdk/internal";
import { usageError } from "../failures-and-exit-codes.ts";
import { printMessage } from "../output/terminal-text.ts";
import { systemTimeZone } from "../system-time-zone.ts";
import { gitHubSource, isGitHubSchedule, isOnGitHub } from "./github-actions.ts";

// Maps a `holdfast run` invocation to an occurrence.

/** How late a run on GitHub Actions can be before it counts as missed. Scheduled runs often start 40 minutes late. */
const GITHUB_MAX_DELAY_MS = 3_600_000;

/** These mean that the scheduler isn't on this machine, so it has a time zone setting of its own. */
const REMOTE_SCHEDULER_VARIABLES = [
  "GITHUB_ACTIONS",
  "CI",
  "KUBERNETES_SERVICE_HOST",
  "CLOUD_RUN_JOB",
  "ECS_CONTAINER_METADATA_URI_V4",
];

type OccurrenceFlags = Pick<
  CronRunOptions,
  "occurrence" | "schedule" | "oncePer" | "firedBy" | "timeZone" | "dialect" | "whenRunning"
> & {
  readonly verbose?: boolean;
};

interface RunTrigger {
  readonly options: Partial<CronRunOptions>;
  readonly origin: DeliveryOrigin;
}

export function resolveRunTrigger(flags: OccurrenceFlags): RunTrigger {
  // On GitHub, treat `--schedule` as `--fired-by`. All of a workflow's cron entries run the same steps, so the flag can
  // only mean the entry that triggered this run.
  const useScheduleAsFiredBy = isOnGitHub() && flags.occurrence === undefined;
  const firedBy = flags.firedBy ?? (useScheduleAsFiredBy ? flags.schedule : undefined);
  const source = gitHubSource(flags);
  // Workflows pass in `github.event.schedule`, which is empty for a manual run. With `--once-per`, that's one more
  // delivery for the period.
  const isManual = firedBy === "";
  if (isManual && !flags.oncePer)
    return { options: { occurrence: manualOccurrenceName() }, origin: { source } };
  const cronExpression = firedBy || flags.schedule;
  const timeZone = flags.timeZone ?? defaultTimeZone(cronExpression, flags);
  const options = {
    ...(isOnGitHub() && { missedAfterMs: GITHUB_MAX_DELAY_MS }),
    ...(flags.schedule !== undefined && { schedule: flags.schedule }),
    ...(firedBy && { firedBy }),
    ...(timeZone !== undefined && { timeZone }),
    ...(cronExpression !== undefined && { onMissed: reportMissed }),
  };
  return { options, origin: { source, mayBeLate: !isManual && isGitHubSchedule() } };
}

/**
 * Names a manual run's occurrence. On GitHub, it uses the workflow run ID rather than the time, because a dry run and a
 * real run may start within the same minute.
 */
function manualOccurrenceName(): string {
  const githubRunId = process.env.GITHUB_RUN_ID;
  return githubRunId ? `by hand, run ${githubRunId}` : manualOccurrence(Date.now());
}

/**
 * Returns the machine's time zone if the schedule needs one. Prints the zone only if stderr is a terminal or --verbose
 * is set. Users can also find the zone in `holdfast history`.
 *
 * @throws Failure if the occurrence depends on the zone, and the machine's zone may not be the scheduler's.
 */
function defaultTimeZone(
  cronExpression: string | undefined,
  { occurrence, dialect, verbose }: OccurrenceFlags,
): string | undefined {
  if (cronExpression === undefined) return undefined;
  const zone = systemTimeZone(cronExpression, dialect);
  if (zone === undefined) return undefined;
  const variable = REMOTE_SCHEDULER_VARIABLES.find((name) => process.env[name]);
  if (variable && occurrence === undefined && !process.env.CRON_TZ) {
    // Throws if the schedule is invalid, which a time zone wouldn't fix.
    parseSchedule(cronExpression, { dialect });
    throw usageError(
      `the schedule needs --time-zone, because ${variable} is set, so the scheduler may not use this machine's zone. ` +
        "Pass the schedule's zone, such as Europe/Berlin, or UTC if your scheduler uses that.",
    );
  }
  if (verbose || process.stderr.isTTY)
    printMessage(`the schedule uses this machine's time zone (${zone}); use --time-zone to change it.`);
  return zone;
}

function reportMissed(missedRuns: readonly Missed[]): void {
  for (const { occurrence, state } of missedRuns) printMessage(`missed: ${occurrence} (${state})`);
}
