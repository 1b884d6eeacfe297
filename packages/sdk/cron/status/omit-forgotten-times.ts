import type { JobHistory, TaskRecord } from "../../runs/commands/task-commands.ts";
import { TASK_LIMITS } from "../../runs/limits-and-validation.ts";
import type { Schedule } from "../schedule/parse-schedule.ts";
import { defaultRetentionMs } from "../schedule/retention-periods.ts";
import { effectiveRunTime, hasStarted } from "./lateness-rules.ts";

// A scheduled time with no trace either never ran, or succeeded and has been forgotten. The history and the occurrence
// records each rule out the second case for a limited period.

type Records = readonly (TaskRecord | null)[];

interface JobEvidence {
  readonly history: JobHistory;
  readonly schedule: Schedule;
  readonly keepForMs: number | undefined;
  /** The records that have already been read. */
  readonly records: Records;
  readRecords(scheduledTimes: readonly number[]): Promise<Records>;
}

/** How many earlier times to sample when looking for a record that's older than a gap. */
const SAMPLE_COUNT = 20;

/** Removes the times that may have succeeded without leaving a trace. `candidates` must be sorted oldest first. */
export async function omitForgottenTimes<T extends { readonly scheduledAt: Date; readonly state: string }>(
  candidates: readonly T[],
  evidence: JobEvidence,
): Promise<readonly T[]> {
  const { history, schedule, keepForMs } = evidence;
  // A job that didn't pass its schedule to `cron.run` has the minimum retention.
  const usedSchedule = history.schedule === null ? undefined : schedule;
  const retainedSince = history.now - (keepForMs ?? defaultRetentionMs(usedSchedule, history.now));
  const historySince = historyReliableSince(history, retainedSince);
  const oldGap = candidates.find(
    ({ state, scheduledAt }) =>
      state === "never" && +scheduledAt >= retainedSince && +scheduledAt < historySince,
  );
  const reliableSince = oldGap
    ? Math.min(historySince, await recordsReliableSince(evidence, retainedSince, +oldGap.scheduledAt))
    : historySince;
  return candidates.filter(({ state, scheduledAt }) => state !== "never" || +scheduledAt >= reliableSince);
}

/** Returns the time from which a successful run would still be in the history. */
function historyReliableSince({ runs }: JobHistory, retainedSince: number): number {
  const oldestOfFullHistory = runs[TASK_LIMITS.runs.max - 1];
  // Its start matters, because a backfill's scheduled time is older than the runs that were trimmed.
  if (oldestOfFullHistory) return effectiveRunTime({ ...oldestOfFullHistory, scheduledAt: null });
  // Nothing has been trimmed, but an earlier history may have expired as a whole.
  return Math.min(runs.at(-1)?.startedAt ?? retainedSince, retainedSince);
}

/** Returns the time from which a successful run would still have an occurrence record. */
async function recordsReliableSince(
  { history, schedule, records, readRecords }: JobEvidence,
  retainedSince: number,
  gapAt: number,
): Promise<number> {
  const startedRuns = history.runs.filter(hasStarted);
  const idRunCount = startedRuns.filter(({ scheduledAt }) => scheduledAt === null).length;
  // The record of a run with an ID can't be found by its time. A few such runs are just manual ones.
  if (2 * idRunCount > startedRuns.length) return Number.POSITIVE_INFINITY;
  // The job may keep its records for less time than assumed, so require a success that has lasted longer than the gap.
  const oldestSuccessAt = findOldestSuccess(records);
  if (oldestSuccessAt <= gapAt) return Math.max(oldestSuccessAt, retainedSince);
  const sampledTimes = Array.from({ length: SAMPLE_COUNT }, (_, i) =>
    schedule.atOrBefore(gapAt - 1 - Math.floor(((gapAt - retainedSince) * i) / SAMPLE_COUNT)),
  );
  const earlierRecords = await readRecords([...new Set(sampledTimes)].filter((time) => time !== undefined));
  return Math.max(Math.min(oldestSuccessAt, findOldestSuccess(earlierRecords)), retainedSince);
}

function findOldestSuccess(records: Records): number {
  return Math.min(...records.flatMap((record) => (record?.state === "succeeded" && record.endedAt) || []));
}
