import { MINUTE_MS } from "../../runs/check.ts";
import type { JobHistory, RunRecord } from "../../runs/commands/task-commands.ts";
import { MAX_USUAL_DELAY_MS } from "../schedule/derive-time.ts";
import { parseStored, type Schedule } from "../schedule/schedule.ts";

// The rules that the status, `cron.missed` and `onMissed` share, so that they agree.

/** How many lines of the history the status needs. Skipped deliveries count. */
export const RECENT_RUNS = 12;

/** How far the scheduler's clock may be ahead of the server's. */
const SKEW_MS = 5000;

export function hasStarted(run: RunRecord): boolean {
  return run.state !== "skipped";
}

/** Returns how long after a scheduled time the job counts as missed: its setting, or what its recent runs show. */
export function allowedDelayMs(history: JobHistory, schedule = parseStored(history)): number {
  const { missedAfterMs, runs } = history;
  if (missedAfterMs) return missedAfterMs;
  const latest = runs.find(hasStarted);
  const recent = runs.filter((run, i) => hasStarted(run) && (i < RECENT_RUNS || run === latest));
  // Beside runs that have a time, one with an id was started by hand, and says nothing about the scheduler.
  const ofIds = recent.every(({ scheduledAt }) => scheduledAt === null) ? parseStored(history) : undefined;
  const allowedMs = recent.map((run) => {
    const at = run.scheduledAt ?? ofIds?.atOrBefore(runTime(run)) ?? run.startedAt;
    return allowanceMs(at, run.startedAt - at, schedule);
  });
  return Math.max(MINUTE_MS, ...allowedMs);
}

/**
 * A late run allows twice its delay, up to one interval of the schedule. It may have been started by hand, and more would
 * hide that the scheduler has stopped. For the same reason, a run that is a whole interval late allows nothing.
 */
function allowanceMs(at: number, delayMs: number, schedule: Schedule | undefined): number {
  // A minute is allowed in any case, which spares most runs the search in the schedule.
  if (2 * delayMs <= MINUTE_MS || delayMs > MAX_USUAL_DELAY_MS) return 0;
  const neighbours = [schedule?.atOrBefore(at - 1), schedule?.after(at)].filter((time) => time !== undefined);
  const intervalMs = Math.min(...neighbours.map((time) => Math.abs(time - at)));
  return delayMs < intervalMs ? Math.min(2 * delayMs, intervalMs) : 0;
}

/** A run counts for the latest scheduled time up to this moment. For a run with an id, that is when it started. */
export function runTime({ scheduledAt, startedAt }: Pick<RunRecord, "scheduledAt" | "startedAt">): number {
  return scheduledAt ?? startedAt + SKEW_MS;
}

/** Whether this line shows a success for its `runTime`. A duplicate with an id may repeat a run of any earlier time. */
export function showsSuccess({ state, why, scheduledAt }: RunRecord): boolean {
  return state === "succeeded" || (why === "succeeded" && scheduledAt !== null);
}
