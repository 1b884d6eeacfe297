import type { StoreBeginRequest } from "../../../runs/commands/cron-store.ts";
import type { BeginReply } from "../../../runs/commands/task-commands.ts";
import type { Step } from "../database/database.ts";
import { addRun, endRun } from "./history.ts";
import { credibleTime, findPreviousTime, jobs, keepJob, noteStart, type Reservation } from "./job.ts";
import { legacyListedMs } from "./legacy.ts";
import {
  type Delivery,
  refuseAsBusy,
  refuseAsExhausted,
  refuseAsRunning,
  refuseAsSucceeded,
  refuseAsTooSoon,
} from "./refusals.ts";
import {
  compareAttempts,
  findTask,
  hasOtherFingerprint,
  newTask,
  runId,
  runningKeepMs,
  saveTask,
  startAttempt,
} from "./task.ts";

/** Starts an attempt under the task's lock, or reports why it can't. Without a lease, it only reports why. */
export function begin(step: Step, ask: StoreBeginRequest): BeginReply {
  const { now } = step;
  const known = findTask(step, ask.task);
  const task = known ?? newTask(ask.task);
  const job = "job" in ask.task ? jobs(step).get(ask.task.job) : undefined;
  const delivery = { step, ask, task, job };

  if (hasOtherFingerprint(task, ask.fingerprint)) return { state: "mismatch", now };
  if (task.state === "succeeded") return refuseAsSucceeded(delivery);
  const isRepetition = task.state === "running" && compareAttempts(ask, task.latest) === 0;
  if (isRepetition) return reportStart(delivery);
  if (mayStillRun(delivery)) return refuseAsRunning(delivery, task.deadline);
  if (ask.fence === 0) return answerWithoutLease(delivery, known === undefined);
  if (compareAttempts(ask, task.latest) <= 0) return { state: "stale", now };

  if (task.state === "running") {
    // This lease proves that the previous one ended.
    endRun(step, ask.task, runId(task.latest), { state: "abandoned", endedAt: now });
    Object.assign(task, { state: "abandoned", endedAt: now, error: null });
  }
  if (hasNoAttemptLeft(delivery)) return refuseAsExhausted(delivery);
  if (job?.start && isForAnother(delivery, job.start))
    return refuseAsTooSoon(delivery, job.start, ask.ends.busy);
  start(delivery);
  return reportStart(delivery);
}

function answerWithoutLease(delivery: Delivery, isNew: boolean): BeginReply {
  const { step, ask, task, job } = delivery;
  const { now } = step;
  if (ask.held) return refuseAsRunning(delivery, now + ask.lockAtMostForMs);
  if (task.state !== "running" && hasNoAttemptLeft(delivery)) return refuseAsExhausted(delivery);

  // New occurrences arriving within lockAtLeastForMs are the same tick with different IDs. Only the first may queue.
  if ("job" in ask.task && isNew && ask.lockAtLeastForMs > 0) {
    if (job?.arrival && isForAnother(delivery, job.arrival))
      return refuseAsTooSoon(delivery, job.arrival, true);
    const arrival = { occurrence: ask.task.occurrence, until: now + ask.lockAtLeastForMs };
    if ((job?.arrival?.until ?? 0) <= now) keepJob(step, ask.task.job, runningKeepMs(ask)).arrival = arrival;
  }
  return refuseAsBusy(delivery);
}

function start({ step, ask, task, job }: Delivery): void {
  const { now } = step;
  startAttempt(task, ask, now);
  if (task.previousAt === undefined) task.previousAt = findPreviousTime(job, ask);
  saveTask(step, task, runningKeepMs(ask));
  // A `once` key keeps the previous error for calls that waited for that attempt.
  if ("once" in ask.task) return;

  task.error = null;
  task.countsFor = credibleTime(step, ask) ?? now;
  task.longestKeepMs = Math.max(task.longestKeepMs, ask.keepForMs);
  const reservation = { occurrence: ask.task.occurrence, until: now + ask.lockAtLeastForMs };
  if (reservation.until > Math.max(job?.start?.until ?? 0, now))
    keepJob(step, ask.task.job, runningKeepMs(ask)).start = reservation;
}

function reportStart({ step, ask, task }: Delivery): BeginReply {
  const { now } = step;
  const { attempts: attempt, previousAt = null } = task;
  if ("job" in ask.task) {
    const keepMs = Math.max(runningKeepMs(ask), ask.listedMs ?? legacyListedMs(ask));
    const startedAt = task.startedAt ?? now;
    noteStart(step, ask.task.job, ask, startedAt, keepMs);
    addRun(
      step,
      ask,
      { id: runId(ask), state: "running", attempt, fence: ask.fence, startedAt, endedAt: null },
      keepMs,
    );
  }
  return { state: "began", now, attempt, previousAt, ...(task.wasInterrupted && { interrupted: true }) };
}

/** A later lease on the same lock proves an attempt ended. Otherwise, assume it's running until its deadline. */
function mayStillRun({ step, ask, task, job }: Delivery): boolean {
  if (task.state !== "running" || (ask.fence > 0 && ask.lock === task.lock)) return false;
  if (task.lock === "job" && (job?.fence ?? 0) > task.latest.fence) return false;
  return step.now < task.deadline;
}

function hasNoAttemptLeft({ ask, task }: Delivery): boolean {
  return ask.attempts > 0 && task.attempts >= ask.attempts;
}

function isForAnother({ step, ask }: Delivery, { occurrence, until }: Reservation): boolean {
  return "job" in ask.task && until > step.now && occurrence !== ask.task.occurrence;
}
