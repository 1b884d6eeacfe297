import type { Json } from "../../../core/index.ts";
import type { StoreBeginRequest } from "../../../runs/commands/cron-store.ts";
import type { BeginReply, SkipReason } from "../../../runs/commands/task-commands.ts";
import type { CommandContext } from "../database/database.ts";
import type { Job, OccurrenceReservation } from "./job-state.ts";
import { addRun, copyJson, countRejectedOccurrences, findRun } from "./run-history.ts";
import { runId, type TaskState } from "./task-state.ts";

// Replies from `begin` that don't start an attempt. If the client will give up after the reply, the skip is recorded in
// the job's history.

/** `once` keys have no job. */
export interface Delivery {
  readonly step: CommandContext;
  readonly ask: StoreBeginRequest;
  readonly task: TaskState;
  readonly job: Job | undefined;
}

export function rejectAsSucceeded(delivery: Delivery): BeginReply {
  const { attempts: attempt, endedAt, result, resultTypes, remembered } = delivery.task;
  const { now } = delivery.step;
  const runMetadata = readRunMetadata(delivery);
  recordSkip(delivery, "succeeded");
  return {
    state: "succeeded",
    now,
    attempt,
    endedAt: endedAt ?? now,
    result,
    remembered,
    ...(resultTypes && { resultTypes }),
    ...runMetadata,
  };
}

export function rejectAsRunning(delivery: Delivery, endsAt: number): BeginReply {
  const reply = { state: "running", now: delivery.step.now, endsAt } as const;
  if (!delivery.ask.ends.running) return reply;
  // The lock's holder may not have started its attempt yet.
  const runMetadata = delivery.task.state === "running" && readRunMetadata(delivery);
  recordSkip(delivery, "running");
  return { ...reply, ...runMetadata };
}

/** The client compares the run's source, which is in its metadata, with its own. */
function readRunMetadata({ step: context, task }: Delivery): { readonly metadata?: Json } {
  const metadata = findRun(context, task.id, runId(task.latest))?.metadata ?? null;
  return metadata === null ? {} : { metadata: copyJson(metadata) };
}

export function rejectAsOutOfAttempts(delivery: Delivery): BeginReply {
  const { attempts, error } = delivery.task;
  recordSkip(delivery, "exhausted");
  return { state: "exhausted", now: delivery.step.now, attempts, error };
}

export function rejectAsTooSoon(
  delivery: Delivery,
  { until }: OccurrenceReservation,
  isFinalReply: boolean,
): BeginReply {
  const { now } = delivery.step;
  if (!isFinalReply) return { state: "too-soon", now, retryAfterMs: until - now };
  recordSkip(delivery, "too-soon");
  return { state: "too-soon", now, retryAfterMs: until - now + retryStaggerMs(delivery) };
}

export function rejectAsBusy(delivery: Delivery): BeginReply {
  const { step: context, ask: request } = delivery;
  if (!request.ends.busy) return { state: "busy", now: context.now };
  recordSkip(delivery, "overlap");
  return {
    state: "busy",
    now: context.now,
    retryAfterMs: request.lockAtMostForMs + retryStaggerMs(delivery),
  };
}

/**
 * Returns an extra retry delay, so that occurrences that were rejected together retry at different times. Schedulers
 * redeliver only a few times, so the retries shouldn't be wasted on another collision.
 */
function retryStaggerMs({ step: context, ask: request }: Delivery): number {
  const rejectedCount = "job" in request.task ? countRejectedOccurrences(context, request.task.job) : 0;
  return Math.max(rejectedCount - 1, 0) * request.lockAtMostForMs;
}

function recordSkip({ step: context, ask: request, task }: Delivery, skipReason: SkipReason): void {
  const { now } = context;
  const historyEntry = {
    id: request.id,
    why: skipReason,
    attempt: task.attempts,
    fence: 0,
    startedAt: now,
    endedAt: now,
  };
  addRun(context, request, { ...historyEntry, state: "skipped" }, request.keepForMs);
}
