import { invalid } from "../../core/errors.ts";
import { HoldfastError, type RunOptions } from "../../core/index.ts";
import { startRetryWindow } from "../../runs/attempt/retry-window.ts";
import { runTaskCall } from "../../runs/attempt/run-task-call.ts";
import { createStartRequests, fingerprintMismatchError } from "../../runs/attempt/start-requests.ts";
import type { Attempt, TaskPlan, TaskRunResult } from "../../runs/attempt/task-plan.ts";
import type { RunsClientContext } from "../../runs/client-context.ts";
import { FailedResponse, isUnsuccessfulResponse } from "../../runs/results/classify-response.ts";
import type { Missed } from "../status/missed-runs.ts";
import { findMissedBetween, findMissedForIdRun } from "../status/on-missed-report.ts";
import type { DeliveryOrigin } from "./delivery-origin.ts";
import { type Outcome, toOutcome } from "./delivery-outcome.ts";
import { executeOccurrence } from "./execute-occurrence.ts";
import { findLegacyResult } from "./legacy.ts";
import { type ParsedRun, parseCollidingRun, parseRun } from "./parse-run-options.ts";
import type { CronRunOptions } from "./run-options.ts";
import type { JobContext } from "./separate-lock-requests.ts";

/** The argument passed to a job's function. */
export interface Run extends Attempt {
  readonly job: string;
  /** The occurrence: an ISO timestamp or the platform's ID. */
  readonly occurrence: string;
  /** The scheduled time, if the occurrence is a timestamp. */
  readonly scheduledAt: Date | undefined;
}

type JobFunction<T> = (run: Run) => T | Promise<T>;

/** Implements `cron.run`. Each call is one delivery of an occurrence, and a scheduler may deliver it many times. */
export async function handleDelivery<T>(
  context: JobContext,
  options: CronRunOptions,
  fn: JobFunction<T>,
  origin: DeliveryOrigin = {},
): Promise<Outcome<T>> {
  if (typeof fn !== "function") throw invalid("cron.run needs a function: cron.run(options, fn).");
  const wallMs = context.clock.wall();
  let run = parseRun(options, wallMs, origin);
  // The CLI prints its own warning that refers to its flags.
  if (run.isZoneGuessed && !origin.isZoneAssumed) warnGuessedZone(run);
  const executeParsedRun = () =>
    runTaskCall(context, run.plan, fn, (plan, wrappedFn) =>
      runOccurrence(context, { ...run, plan }, wrappedFn),
    );
  let runResult: TaskRunResult<T>;
  try {
    runResult = await executeParsedRun();
  } catch (error) {
    // A fingerprint mismatch means another trigger or expression claimed this occurrence. Errors from `fn` are returned
    // as a `TaskRunResult`, so they don't reach here.
    const isFingerprintMismatch =
      run.fingerprint !== "" && error instanceof HoldfastError && error.code === "kind-mismatch";
    if (!isFingerprintMismatch) throw error;
    run = parseCollidingRun(options, run, wallMs);
    runResult = await executeParsedRun();
  }
  const { task } = run;
  const outcome = { ...task, ...toOutcome(runResult, run, wallMs) };
  if (outcome.outcome === "skipped") context.emit({ type: "run-skipped", task, why: outcome.why });
  if (runResult.state === "exhausted") context.emit({ type: "run-skipped", task, why: "exhausted" });
  return outcome;
}

async function runOccurrence<T>(
  context: JobContext,
  run: ParsedRun,
  fn: JobFunction<T>,
): Promise<TaskRunResult<T>> {
  if (run.force) await reopenOccurrence(context, run);
  const runResult = await findLegacyResult(context, run, startRetryOptions(context, run.plan));
  if (runResult) return runResult;
  const scheduledMs = run.occurrence.scheduledAt;
  const scheduledAt = scheduledMs === undefined ? undefined : new Date(scheduledMs);
  const onBegan = (attempt: number, previousAt: number | null) =>
    reportMissed(context, run, attempt, previousAt);
  return executeOccurrence(context, { ...run.plan, onFirstAttempt: onBegan }, async (attempt) => {
    const result = await fn({ ...run.task, scheduledAt, ...attempt });
    if (isUnsuccessfulResponse(result)) throw new FailedResponse(result);
    return result;
  });
}

function warnGuessedZone({ task }: ParsedRun): void {
  console.warn(
    `holdfast: the job ${JSON.stringify(task.job)} started at ${task.occurrence}, which doesn't match ` +
      "its schedule in UTC. The scheduler may use another time zone, so this is treated as a separate run. A " +
      "duplicate trigger at this time would also run. Set timeZone to the scheduler's zone, even if it's UTC.",
  );
}

/**
 * Implements `force`. If the occurrence is still running, it isn't reopened, and this delivery handles it as it would
 * without `force`.
 */
async function reopenOccurrence(
  context: RunsClientContext,
  { task, plan, fingerprint }: ParsedRun,
): Promise<void> {
  const { commands } = context;
  if (!commands.reopen)
    throw invalid('"force" needs backend.commands.reopen. Implement that method, or pass a new occurrence.');
  // Check the fingerprint before reopening, because the stored occurrence with this ID may belong to a different
  // schedule.
  const precheckReply = fingerprint === "" ? undefined : await createStartRequests(context, plan).precheck();
  if (precheckReply?.state === "mismatch") throw fingerprintMismatchError(plan);
  await commands.reopen({ ...task, force: true }, startRetryOptions(context, plan));
}

function startRetryOptions({ clock }: RunsClientContext, plan: TaskPlan): RunOptions {
  const retryOptions = startRetryWindow(clock, plan);
  return { ...retryOptions(), signal: plan.signal };
}

function reportMissed(
  context: RunsClientContext,
  run: ParsedRun,
  attempt: number,
  previousAt: number | null,
): void {
  const { task, schedule, onMissed } = run;
  const { scheduledAt } = run.occurrence;
  if (!schedule || !onMissed) return;
  const callOnMissed = async (missedRuns: readonly Missed[]) => missedRuns.length > 0 && onMissed(missedRuns);
  if (scheduledAt === undefined)
    context.background(findMissedForIdRun(context, task, attempt, schedule).then(callOnMissed));
  else if (previousAt !== null)
    context.background(
      findMissedBetween(context, task.job, schedule, [previousAt, scheduledAt]).then(callOnMissed),
    );
}
