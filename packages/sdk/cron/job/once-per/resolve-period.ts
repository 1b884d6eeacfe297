import { invalid } from "../../../core/errors.ts";
import { MINUTE_MS, TASK_LIMITS } from "../../../runs/limits-and-validation.ts";
import { deriveScheduledTime, matchScheduledTime } from "../../schedule/derive-scheduled-time.ts";
import { type JobTask, type Occurrence, occurrenceAt } from "../../schedule/occurrence.ts";
import type { Schedule } from "../../schedule/parse-schedule.ts";
import { localDate, periodOf } from "../../schedule/periods.ts";
import type { JobPeriods, PastRun } from "../../status/period-runs.ts";
import type { DeliveryOrigin } from "../delivery-origin.ts";
import { hasTimeZone, type IdentifiedDelivery, identifyByArrival } from "../identify-occurrence.ts";
import { unknownOccurrenceError } from "../reopen-occurrence.ts";
import type { CronRunOptions } from "../run-options.ts";
import {
  earlierScheduleError,
  forcedOtherPeriodError,
  newJobError,
  rejectDate,
  severalRunsError,
  unclearRunError,
} from "./period-refusals.ts";

// Decides which occurrence a delivery of a job with `oncePer` belongs to. An occurrence is still named by its time, so
// code without the option, as in a rolling deployment, gets the same record and idempotency keys for that time.
//
// If a delivery's occurrence has a recorded run, the delivery is in that run's period. Otherwise, its due time decides.
// "Named" means that the caller passed the occurrence, and `period-runs.ts` decides whether a period's runs are unclear.
// The first row that matches applies:
//
//   The period has       The delivery                                                Result
//   anything             has a date as its occurrence, which isn't recorded          invalid-argument
//   anything             has oncePer, and forces an ID that isn't recorded           invalid-argument
//   anything             forces a named, unrecorded `other-time` in a later period   invalid-argument
//   runs                 forces one of them                                          joins that run
//   unclear runs         is for one of them                                          joins that run
//   a clear success      any                                                         joins the success
//   clear runs           names one of them                                           joins that run
//   several clear runs   any                                                         refused
//   one clear run        any                                                         joins it
//   unclear or no runs   forces the named due time                                   starts the due time
//   unclear runs         any                                                         refused
//   no runs              is an unforced recovery, and the job has no past runs       refused
//   no runs              is for a period that an earlier schedule may have run       refused
//   no runs              any                                                         starts the due time

export interface DueTime {
  readonly dueAt: number;
  /** Set if the delivery isn't for a due time, or is too late to tell. */
  readonly recovery?: "other-time" | "late";
}

export interface PeriodRequest extends JobTask, DueTime {
  /** Whether the caller passed the occurrence, as an operator who chose it does. */
  readonly isExplicit: boolean;
  readonly force: boolean;
  /** Set if a call with `oncePer` has an ID instead of a time. */
  readonly hasId?: boolean;
}

export interface ResolvedPeriod {
  /** Its `scheduledAt` is the time that the delivery counts for, which differs from its name after a schedule change. */
  readonly occurrence: Occurrence;
  readonly date: string;
  /** The period's run, if it has started. */
  readonly joinedRun?: PastRun;
}

/** @throws HoldfastError `refused` if the period's work may have been done under another occurrence. */
export function resolvePeriod(periods: JobPeriods, request: PeriodRequest): ResolvedPeriod {
  const { oncePer, schedule, pastRuns } = periods;
  const { job, dueAt, recovery, isExplicit, force } = request;
  // A retry of a recorded run keeps its period, even if the schedule has changed since.
  const ownRun = pastRuns.find(({ occurrence }) => occurrence === request.occurrence);
  if (!ownRun) rejectDate(periods, request.occurrence);
  // A new ID counts for the current period, so forcing a typo or an old message's ID would repeat that period.
  if (!ownRun && force && request.hasId) throw unknownOccurrenceError(request);
  const date = ownRun?.date ?? localDate(dueAt, schedule.timeZone);
  const period = periodOf(oncePer, date);
  const forcesOtherTime = force && isExplicit && !ownRun && recovery === "other-time";
  if (forcesOtherTime && periods.periodAt(Date.parse(request.occurrence)) !== period)
    throw forcedOtherPeriodError(periods, request.occurrence);
  const { runs, isUnclear } = periods.runsIn(period);
  const occurrence = occurrenceAt(dueAt);
  const delivery = { job, oncePer, date, dueOccurrence: occurrence.id };
  const join = (joinedRun: PastRun): ResolvedPeriod => {
    const scheduledAt = ownRun ? (joinedRun.first.scheduledAt ?? undefined) : dueAt;
    return { occurrence: { id: joinedRun.occurrence, scheduledAt }, date, joinedRun };
  };

  const isOwnPeriod = ownRun !== undefined && runs.includes(ownRun);
  if (isOwnPeriod && (force || isUnclear)) return join(ownRun);
  if (runs.length > 0 && !isUnclear) {
    const success = runs.find(({ latest }) => latest.state === "succeeded");
    const chosenRun = success ?? (isOwnPeriod && isExplicit ? ownRun : undefined);
    if (!chosenRun && runs.length > 1) throw severalRunsError(delivery, runs);
    return join(chosenRun ?? (runs[0] as PastRun));
  }

  const isSettledByOperator = force && isExplicit && request.occurrence === occurrence.id;
  if (isSettledByOperator) return { occurrence, date };
  if (isUnclear) throw unclearRunError(delivery, runs.at(-1) as PastRun);
  if (recovery && !force && pastRuns.length === 0) throw newJobError(delivery, recovery === "late");
  if (mayHaveRunUnderEarlierSchedule(periods, dueAt)) throw earlierScheduleError(delivery);
  return { occurrence, date };
}

/** Under the stored schedule, the period's run would have this due time's record, even if it has left the history. */
function mayHaveRunUnderEarlierSchedule(
  { history, schedule, pastRuns, periodAt }: JobPeriods,
  dueAt: number,
): boolean {
  const isStored = history.schedule === schedule.text && history.timeZone === schedule.timeZone;
  if (isStored && dueAt >= (history.scheduledSince ?? 0)) return false;
  const period = periodAt(dueAt);
  const forgottenUntil = history.runs[TASK_LIMITS.runs.max - 1]?.startedAt;
  return (
    pastRuns.some((run) => run.period > period) ||
    (forgottenUntil !== undefined && periodAt(forgottenUntil) >= period)
  );
}

/** Returns the latest due time at or before the delivery's own. A delivery with an ID has only its arrival. */
export function findDueTime(
  { occurrence: { scheduledAt }, lateMs, origin }: IdentifiedDelivery & { readonly origin: DeliveryOrigin },
  schedule: Schedule,
  options: CronRunOptions,
  nowEpochMs: number,
): DueTime {
  if (scheduledAt === undefined) {
    const arrival = identifyByArrival(schedule, options, nowEpochMs, origin);
    const dueAt = arrival.occurrence.scheduledAt as number;
    return arrival.lateMs === undefined ? { dueAt } : { dueAt, recovery: "late" };
  }
  // A whole minute is a trigger's own time. Any other may be from a clock that's slightly behind.
  const dueAt = deriveScheduledTime(
    schedule,
    scheduledAt,
    scheduledAt % MINUTE_MS === 0 ? 0 : options.skewMs,
  );
  if (dueAt >= scheduledAt || matchScheduledTime(schedule, scheduledAt) !== undefined)
    return lateMs === undefined ? { dueAt } : { dueAt, recovery: "late" };
  // If the main trigger fires in a zone that's ahead of UTC, it would pass for a recovery of the previous period.
  if (!hasTimeZone(options, schedule))
    throw invalid(
      `oncePer needs a time zone to tell which run ${occurrenceAt(scheduledAt).id} belongs to. Set timeZone to the ` +
        'zone that your scheduler uses, such as "UTC" or "Europe/Berlin".',
    );
  return { dueAt, recovery: "other-time" };
}
