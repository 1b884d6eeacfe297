import { invalid } from "../../core/errors.ts";
import { checkFlag, checkKnown, checkMetadata, checkMs, checkWhole } from "../../core/validate-arguments.ts";
import { COMMON_OPTIONS, parseTaskPlan } from "../../runs/attempt/parse-task-options.ts";
import { JOB_START_RETRY_MS } from "../../runs/attempt/retry-window.ts";
import type { Backoff, TaskPlan } from "../../runs/attempt/task-plan.ts";
import { jobLockName, taskLock } from "../../runs/commands/redis-key-names.ts";
import {
  checkFunction,
  checkJob,
  checkOneOf,
  DAY_MS,
  HOUR_MS,
  MINUTE_MS,
  TASK_LIMITS,
} from "../../runs/limits-and-validation.ts";
import { legacyTask } from "../schedule/legacy.ts";
import type { JobTask } from "../schedule/occurrence.ts";
import { defaultKeepMs } from "../schedule/retention-periods.ts";
import type { DeliveryOrigin } from "./delivery-origin.ts";
import { type IdentifiedDelivery, identifyOccurrence } from "./identify-occurrence.ts";
import { type CronRunOptions, JOB_OPTIONS } from "./run-options.ts";

const MIN_RETENTION_MS = MINUTE_MS;
const DEFAULT_ATTEMPTS_PER_CALL = 3;

interface Invocation extends IdentifiedDelivery {
  /** The trigger and expression that fired. Empty if the call specifies neither. */
  readonly fingerprint: string;
  readonly origin: DeliveryOrigin;
}

export interface ParsedRun extends Invocation {
  readonly plan: TaskPlan;
  readonly task: JobTask;
  readonly legacy: JobTask | undefined;
  readonly force: boolean;
  readonly throwOnFailure: boolean;
  readonly onMissed: CronRunOptions["onMissed"];
}

/** @throws HoldfastError `invalid-argument` before any request. */
export function parseRun(options: CronRunOptions, wallMs: number, origin: DeliveryOrigin): ParsedRun {
  const input = checkKnown(options, [...JOB_OPTIONS, ...COMMON_OPTIONS], "cron.run option");
  const job = checkJob(input.job);
  const { onMissed, missedAfterMs } = input;
  checkFunction("onMissed", onMissed);
  if (missedAfterMs !== undefined)
    checkMs("missedAfterMs", missedAfterMs, TASK_LIMITS.missedAfterMs.min, TASK_LIMITS.missedAfterMs.max);
  const delivery = identifyOccurrence(input, wallMs, origin);
  const fingerprint = `${origin.trigger ?? ""} ${delivery.firedSchedule?.text ?? ""}`
    .trim()
    .slice(0, TASK_LIMITS.fingerprintLength);
  const invocation = { ...delivery, fingerprint, origin };
  const task = { job, occurrence: delivery.occurrence.id };
  return {
    ...invocation,
    plan: createRunPlan(input, task, invocation, wallMs),
    task,
    legacy: legacyTask(task, input.job, input.occurrence),
    force: checkFlag("force", input.force ?? false),
    throwOnFailure: checkFlag("throwOnFailure", input.throwOnFailure ?? true),
    onMissed,
  };
}

/**
 * Replans a call whose scheduled time was claimed by another of the job's schedules. The new occurrence ID combines the
 * time and fingerprint.
 */
export function parseCollidingRun(
  options: CronRunOptions,
  originalRun: ParsedRun,
  wallMs: number,
): ParsedRun {
  const occurrenceId = `${originalRun.task.occurrence} (${originalRun.fingerprint})`.slice(
    0,
    TASK_LIMITS.occurrenceLength,
  );
  const task = { ...originalRun.task, occurrence: occurrenceId };
  return { ...originalRun, task, legacy: undefined, plan: createRunPlan(options, task, originalRun, wallMs) };
}

function createRunPlan(
  input: CronRunOptions,
  task: JobTask,
  invocation: Invocation,
  wallMs: number,
): TaskPlan {
  const { occurrence, schedule, fingerprint, origin } = invocation;
  const { overlap = "skip", whenRunning = "skip", attempts, missedAfterMs } = input;
  const lock = checkOneOf("overlap", overlap, ["skip", "queue", "allow"]) === "allow" ? "task" : "job";
  checkOneOf("whenRunning", whenRunning, ["skip", "wait"]);
  checkMetadata(input.metadata);
  const { keepForMs = defaultKeepMs(schedule, occurrence.scheduledAt ?? wallMs) } = input;
  const plan = parseTaskPlan(
    task,
    { ...input, ...intervalJobDefaults(input, invocation), keepForMs },
    MIN_RETENTION_MS,
  );
  const maxWaitRequests = input.maxRequests === undefined ? origin.maxWaitRequests : undefined;
  return {
    ...plan,
    params: {
      ...plan.params,
      lock,
      attempts: attempts === undefined ? 0 : checkWhole("attempts", attempts, 1, TASK_LIMITS.attempts.max),
      scheduledAt: occurrence.scheduledAt ?? null,
      schedule: schedule?.text ?? null,
      timeZone: schedule?.timeZone ?? null,
      // Legacy: omit this field unless it's set, because services up to prerelease 3 reject unknown fields.
      ...(missedAfterMs !== undefined && { missedAfterMs }),
      metadata: input.metadata ?? null,
      fingerprint,
    },
    lockName: lock === "job" ? jobLockName(task.job) : taskLock(task),
    budget: {
      ...plan.budget,
      waiting: maxWaitRequests ?? plan.budget.waiting,
      // During an outage, retries are normally spread over the whole wait. But a wrapper's default wait is long enough
      // for another run to finish, so the retries would be minutes apart. Spread them over `JOB_START_RETRY_MS`
      // instead.
      ...(origin.waitsUntilNextTime && { outageMs: JOB_START_RETRY_MS }),
    },
    waitMs: Math.min(plan.waitMs, maxWaitMs(invocation, wallMs)),
    waits: { running: whenRunning === "wait", busy: overlap === "queue" },
    maxCallAttempts: attempts ?? DEFAULT_ATTEMPTS_PER_CALL,
    backoff: checkBackoff(input.backoff),
  };
}

/**
 * Without this default, an interval job's long `lockAtLeastForMs` would be rejected for exceeding `lockAtMostForMs`.
 */
function intervalJobDefaults(
  { lockAtLeastForMs = 0, lockAtMostForMs }: CronRunOptions,
  { isInterval }: Invocation,
) {
  if (!isInterval || lockAtMostForMs !== undefined) return {};
  checkMs("lockAtLeastForMs", lockAtLeastForMs, 0, DAY_MS);
  return { lockAtMostForMs: Math.max(lockAtLeastForMs, HOUR_MS) };
}

/** If this delivery and the next both waited, a slow job would build a backlog. */
function maxWaitMs({ occurrence: { scheduledAt }, schedule, origin }: Invocation, wallMs: number): number {
  if (!origin.waitsUntilNextTime || scheduledAt === undefined) return Number.POSITIVE_INFINITY;
  // A delivery can arrive early, or after later scheduled times have passed.
  const nextScheduledAt = schedule?.after(Math.max(scheduledAt, wallMs)) ?? Number.POSITIVE_INFINITY;
  return Math.ceil(nextScheduledAt - wallMs);
}

function checkBackoff(input: Backoff | undefined): Required<Backoff> | undefined {
  if (input === undefined) return undefined;
  const {
    firstMs,
    factor = 2,
    maxMs = 60_000,
  } = checkKnown(input, ["firstMs", "factor", "maxMs"], "backoff option");
  checkMs("backoff.firstMs", firstMs, 0, DAY_MS);
  if (typeof factor !== "number" || !(factor >= 1 && factor <= 10))
    throw invalid("backoff.factor must be a number from 1 to 10.");
  return { firstMs, factor, maxMs: checkMs("backoff.maxMs", maxMs, 0, DAY_MS) };
}
