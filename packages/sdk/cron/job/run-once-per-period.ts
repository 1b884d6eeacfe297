import type { RunOptions } from "../../core/index.ts";
import type { TaskRunResult } from "../../runs/attempt/task-plan.ts";
import type { RunsClientContext } from "../../runs/client-context.ts";
import type { JobHistory } from "../../runs/commands/task-commands.ts";
import type { Schedule } from "../schedule/parse-schedule.ts";
import { type Period, periodOf } from "../schedule/periods.ts";
import { hasStarted } from "../status/lateness-rules.ts";
import { readWholeHistory } from "../status/missed-runs.ts";
import { type ParsedRunOptions, replanPeriodRun } from "./parse-run-options.ts";
import { listPastRuns, type ResolvedPeriod, recordedDate } from "./period-runs.ts";
import { resolvePeriod } from "./resolve-period.ts";
import type { CronRunOptions } from "./run-options.ts";
import { findSourceConflict } from "./run-source.ts";

/** Ends a start that another schedule's delivery beat, as in a rolling deployment. */
class PeriodTaken extends Error {}

interface PeriodDelivery<T> {
  readonly context: RunsClientContext;
  readonly options: CronRunOptions;
  readonly nowEpochMs: number;
  retryOptions(): RunOptions;
  execute(run: ParsedRunOptions): Promise<TaskRunResult<T>>;
}

/** Implements `oncePer`: finds the period's occurrence, and delivers that. */
export async function runOncePerPeriod<T>(
  delivery: PeriodDelivery<T>,
  originalRun: ParsedRunOptions,
): Promise<[ParsedRunOptions, TaskRunResult<T>]> {
  const { context, options, nowEpochMs } = delivery;
  let history = await readWholeHistory(context, originalRun.task.job, delivery.retryOptions());
  const resolved = resolvePeriod(history, originalRun, options, nowEpochMs);
  const run = replanPeriodRun(options, originalRun, resolved, nowEpochMs);
  const success = await findSuccess(delivery, run, resolved);
  if (success) return [run, success];

  /** The history was read without the job's lock, so another occurrence may have started the period since. */
  async function confirmStart(previousAt: number | null): Promise<void> {
    // Usually, the store reports that the schedule and the previous run are still the ones in that history.
    const knownTimes = history.runs.filter(hasStarted).map(({ scheduledAt }) => scheduledAt ?? 0);
    if (previousAt === Math.max(...knownTimes)) return;
    const { runs } = await readWholeHistory(context, run.task.job, delivery.retryOptions());
    // Keep the time zone that was stored before this start replaced it.
    history = { ...history, runs };
    if (hasEarlierRun(history, run, options.oncePer as Period, resolved.date)) throw new PeriodTaken();
  }

  try {
    return [
      run,
      await delivery.execute(resolved.joinedRun ? run : { ...run, plan: { ...run.plan, confirmStart } }),
    ];
  } catch (error) {
    if (!(error instanceof PeriodTaken)) throw error;
    const otherRuns = history.runs.filter(({ occurrence }) => occurrence !== run.task.occurrence);
    const joined = resolvePeriod({ ...history, runs: otherRuns }, originalRun, options, nowEpochMs);
    const joinedRun = replanPeriodRun(options, originalRun, joined, nowEpochMs);
    return [joinedRun, await delivery.execute(joinedRun)];
  }
}

function hasEarlierRun(history: JobHistory, run: ParsedRunOptions, oncePer: Period, date: string): boolean {
  const pastRuns = listPastRuns(history, oncePer, (run.dueSchedule as Schedule).timeZone);
  const firstRun = pastRuns.find(({ period }) => period === periodOf(oncePer, date));
  return firstRun !== undefined && firstRun.first.occurrence !== run.task.occurrence;
}

/**
 * Answers without a start request if the period's run has succeeded. A recovery's skips would push the runs out of the
 * history, and a run without `oncePer` may have kept its record for less than the period.
 */
async function findSuccess<T>(
  { context, retryOptions }: PeriodDelivery<T>,
  { task, force, origin }: ParsedRunOptions,
  { joinedRun, isRecovery }: ResolvedPeriod,
): Promise<TaskRunResult<T> | undefined> {
  if (force || joinedRun?.latest.state !== "succeeded") return undefined;
  if (!isRecovery && recordedDate(joinedRun.latest)) return undefined;
  const { now, records } = await context.commands.look(
    { tasks: [task], results: true, details: true },
    retryOptions(),
  );
  const [record] = records;
  // Another source's delivery is recorded, because a rerun of a GitHub workflow looks for its own rejection.
  const isQuiet = isRecovery && !findSourceConflict(context, origin.source, joinedRun.latest.metadata);
  if (record && (record.state !== "succeeded" || !isQuiet)) return undefined;
  const { attempt, endedAt, metadata } = joinedRun.latest;
  const { result = null, remembered = false, once: { resultTypes = undefined } = {} } = record ?? {};
  const stored = { result, remembered, ...(resultTypes && { resultTypes }) };
  return { state: "succeeded", now, attempt, endedAt: endedAt ?? now, metadata, waited: false, ...stored };
}
