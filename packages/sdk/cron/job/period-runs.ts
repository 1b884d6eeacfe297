import type { JobHistory, RunRecord } from "../../runs/commands/task-commands.ts";
import { isExtraRun, type Occurrence } from "../schedule/occurrence.ts";
import { parseStoredSchedule } from "../schedule/parse-schedule.ts";
import { localDate, type Period, periodOf } from "../schedule/periods.ts";
import { effectiveRunTime, hasStarted } from "../status/lateness-rules.ts";

// Works out which period each occurrence in a job's history belongs to. The job stores only its latest time zone, so a
// run with `oncePer` records its own date in its metadata.

export const DATE_KEY = "holdfastDate";

/** An occurrence that has started, with all its attempts. */
export interface PastRun {
  readonly first: RunRecord;
  readonly latest: RunRecord;
  /** The date that it was due, in the time zone that it ran in. */
  readonly date: string;
  readonly period: number;
}

/** The occurrence that a delivery with `oncePer` belongs to. */
export interface ResolvedPeriod {
  /** Its `scheduledAt` is the time that the delivery counts for, which differs from its name after a schedule change. */
  readonly occurrence: Occurrence;
  readonly date: string;
  /** The period's run, if it has started. */
  readonly joinedRun: PastRun | undefined;
  /** Whether the delivery isn't the main trigger's, or is too late to be. */
  readonly isRecovery: boolean;
}

/**
 * Returns a job's occurrences in the order they started, without extra runs.
 *
 * @param timeZone - For runs of a job that has no stored schedule.
 */
export function listPastRuns(history: JobHistory, oncePer: Period, timeZone: string): PastRun[] {
  const attemptsByOccurrence = new Map<string, RunRecord[]>();
  for (const run of history.runs.filter(hasStarted))
    if (!isExtraRun(run.occurrence))
      attemptsByOccurrence.set(run.occurrence, [run, ...(attemptsByOccurrence.get(run.occurrence) ?? [])]);
  return [...attemptsByOccurrence.values()]
    .map((attempts) => {
      const [first, latest] = [attempts[0], attempts.at(-1)] as [RunRecord, RunRecord];
      const date =
        attempts.map(recordedDate).find(Boolean) ??
        localDate(dueTimeOf(first, history), history.timeZone ?? timeZone);
      return { first, latest, date, period: periodOf(oncePer, date) };
    })
    .sort((a, b) => history.runs.indexOf(b.first) - history.runs.indexOf(a.first));
}

/** Returns the occurrences that may have done some of a period's work. There's one, unless some ran without `oncePer`. */
export function findPeriodRuns(pastRuns: readonly PastRun[], period: number): PastRun[] {
  const runs = pastRuns.filter((run) => run.period === period);
  // When `oncePer` started the period's run, it had the earlier runs' own time zone, and found that none belonged here.
  // If it started another one later, that one lost a race and never called the job.
  const startedIndex = runs.findIndex(({ first }) => recordedDate(first));
  const candidates = runs.filter(
    ({ first }, i) => i === startedIndex || (i > startedIndex && !recordedDate(first)),
  );
  const scheduledRuns = candidates.filter(isScheduled);
  return scheduledRuns.length > 0 ? scheduledRuns : candidates;
}

/** Any other run has only an ID, so it could be a scheduler's or an operator's. `withQStash` sets this host. */
export function isScheduled({ first, latest }: PastRun): boolean {
  return first.scheduledAt !== null || first.host === "qstash" || recordedDate(latest) !== undefined;
}

export function recordedDate({ metadata }: RunRecord): string | undefined {
  const date: unknown = Object(metadata)[DATE_KEY];
  return typeof date === "string" && /^\d{4}-\d\d-\d\d$/.test(date) ? date : undefined;
}

/** A run with an ID counts for the time that was due when it started, if the job had this schedule then. */
function dueTimeOf(run: RunRecord, history: JobHistory): number {
  const startTime = effectiveRunTime(run);
  if (run.scheduledAt !== null || startTime < (history.scheduledSince ?? 0)) return startTime;
  return parseStoredSchedule(history)?.atOrBefore(startTime) ?? startTime;
}
