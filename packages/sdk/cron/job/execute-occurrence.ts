import { combineSignals } from "../../core/abort-signals.ts";
import { randomFraction, sleep } from "../../core/clock.ts";
import { hasCode } from "../../core/errors.ts";
import type { Lease } from "../../core/index.ts";
import { releaseAfterCallback } from "../../core/lease/held-lease.ts";
import { retryTemporaryErrors } from "../../core/store/retry.ts";
import { type FailedAttempt, runAttempt } from "../../runs/attempt/run-attempt.ts";
import {
  fingerprintMismatchError,
  leaseOptions,
  MAX_STALE_LEASES,
  type StartRejection,
  type StartSuccess,
  unknownStateError,
} from "../../runs/attempt/start-requests.ts";
import type { Attempt, AttemptResult, TaskPlan, TaskRunResult } from "../../runs/attempt/task-plan.ts";
import { encodeResult } from "../../runs/results/serialize-result.ts";
import { ThrownSuccess } from "../../runs/results/thrown-redirect-or-404.ts";
import {
  type JobContext,
  type JobRequests,
  separateRequests,
  type TryLockResult,
} from "./separate-lock-requests.ts";

const MIN_LOCK_WAIT_MS = 500;
/** How often to poll for the end of a run that holds a different lock. */
const POLL_INTERVAL_MS = 1000;
/** Acquire, begin, release. */
const REQUESTS_PER_CHECK = 3;

interface DeliveryState<T> {
  readonly context: JobContext;
  readonly plan: TaskPlan;
  readonly requests: JobRequests;
  readonly fn: (run: Attempt) => T | Promise<T>;
  remainingWaitMs(): number;
  /** How many more requests the call may spend on waiting. */
  waitRequestsLeft: number;
  wasSeenRunning: boolean;
}

/** If the occurrence can't run, returns the reason, after waiting if the plan allows. */
export async function executeOccurrence<T>(
  context: JobContext,
  plan: TaskPlan,
  fn: (run: Attempt) => T | Promise<T>,
): Promise<TaskRunResult<T>> {
  const { clock } = context;
  const waitDeadline = clock.now() + plan.waitMs;
  const delivery: DeliveryState<T> = {
    context,
    plan,
    requests: context.combinedRequests?.(plan) ?? separateRequests(context, plan),
    fn,
    remainingWaitMs: () => Math.max(Math.floor(waitDeadline - clock.now()), 0),
    waitRequestsLeft: plan.budget.waiting,
    wasSeenRunning: false,
  };
  const isLastTry = () => delivery.remainingWaitMs() === 0 || delivery.waitRequestsLeft < REQUESTS_PER_CHECK;
  const arrivalResult = await delivery.requests.arrive(isLastTry());
  if ("state" in arrivalResult) return toRunResult(delivery, arrivalResult);

  for (
    let lockResult = arrivalResult, staleLeaseCount = 0;
    ;
    lockResult = await delivery.requests.tryLock()
  ) {
    const lease = lockResult.lease ?? (await waitForLock(delivery));
    if ("state" in lease) return lease;
    const isFinal = lockResult.combinedBegin?.isFinal ?? isLastTry();
    const roundResult = await runWithLease(delivery, lease, isFinal, lockResult).finally(() =>
      releaseAfterCallback(lease),
    );
    if (roundResult.state === "ran" || roundResult.state === "failed") return roundResult;
    if (roundResult.state === "stale" && ++staleLeaseCount < MAX_STALE_LEASES) continue;
    const delayMs = isFinal ? undefined : recheckDelayMs(delivery, roundResult);
    if (delayMs === undefined) return toRunResult(delivery, roundResult);
    delivery.wasSeenRunning ||= roundResult.state === "running";
    delivery.waitRequestsLeft -= REQUESTS_PER_CHECK;
    await sleep(clock, Math.min(delayMs, delivery.remainingWaitMs()), plan.signal);
  }
}

async function waitForLock<T>(delivery: DeliveryState<T>): Promise<TaskRunResult<T> | Lease> {
  const { context, plan, requests, remainingWaitMs } = delivery;
  const getBusyReason = async (isFinal: boolean) =>
    requests.getBusyReason(await isHeldForOccurrence(delivery), isFinal);
  const maxRequests = delivery.waitRequestsLeft;
  const hasRequestBudget = maxRequests >= REQUESTS_PER_CHECK;
  const busyReason = await getBusyReason(!hasRequestBudget);
  delivery.wasSeenRunning ||= busyReason.state === "running";
  const canWait =
    (busyReason.state === "running" || busyReason.state === "busy") && plan.waits[busyReason.state];
  if (!canWait || !hasRequestBudget) return toRunResult(delivery, busyReason);
  const hasRequestLimit = Number.isFinite(maxRequests);
  if (hasRequestLimit) delivery.waitRequestsLeft = 0;
  try {
    // A request with a very short wait could fail as `unavailable` before the response arrives. To avoid that, sleep
    // through the wait, then acquire with `waitMs: 0`, which uses the normal timeout.
    const isShortWait = remainingWaitMs() < MIN_LOCK_WAIT_MS;
    if (isShortWait) await sleep(context.clock, remainingWaitMs(), plan.signal);
    // After the sleep, use 0 explicitly. A timer can fire early, so `remainingWaitMs()` may still be above 0.
    const waitMs = isShortWait ? 0 : remainingWaitMs();
    const options = { ...leaseOptions(plan), waitMs, ...(hasRequestLimit && { maxRequests }) };
    return await context.locks.acquire(plan.lockName, options);
  } catch (error) {
    if (!hasCode(error, "timeout")) throw error;
    return toRunResult(delivery, await getBusyReason(true));
  }
}

/** Whether the lock is held for this same occurrence, whose attempt may not have started yet. */
async function isHeldForOccurrence<T>({ context, plan, requests }: DeliveryState<T>): Promise<boolean> {
  const { params, lockName, signal } = plan;
  if (params.lock === "task") return true;
  const { holders } = await retryTemporaryErrors(
    context.clock,
    requests.retryOptions().patienceMs ?? 0,
    () => {
      signal?.throwIfAborted();
      return context.locks.inspect(lockName);
    },
  );
  const metadata = holders[0]?.metadata as { occurrence?: unknown } | null | undefined;
  return "job" in params.task && metadata?.occurrence === params.task.occurrence;
}

/** Returns the retry delay after `begin` is rejected under the lease, or `undefined` to stop. */
function recheckDelayMs<T>(delivery: DeliveryState<T>, rejection: StartRejection): number | undefined {
  const { waits } = delivery.plan;
  if (rejection.state === "too-soon" && waits.busy) return rejection.retryAfterMs;
  // The occurrence can be running under a different lock if only some of this job's callers allow overlap.
  if (rejection.state !== "running" || !waits.running) return undefined;
  const checksLeft = Math.floor(delivery.waitRequestsLeft / REQUESTS_PER_CHECK);
  return Math.max(POLL_INTERVAL_MS, delivery.remainingWaitMs() / checksLeft);
}

async function runWithLease<T>(
  delivery: DeliveryState<T>,
  lease: Lease,
  isFinal: boolean,
  { combinedBegin }: TryLockResult,
): Promise<AttemptResult<T> | StartRejection> {
  const { context, plan, requests } = delivery;
  const leaseEndsAt = context.clock.now() + plan.params.lockAtMostForMs;
  const firstStart = await requests.begin(lease, 1, isFinal, combinedBegin?.send);
  if (firstStart.state !== "began") return firstStart;
  plan.onFirstAttempt?.(firstStart.attempt, firstStart.previousAt);
  let attemptResult = await runAttemptRound(delivery, firstStart);
  for (let round = 2; round <= Math.min(plan.maxCallAttempts, plan.budget.maxCallAttempts); round++) {
    if (attemptResult.state !== "failed" || attemptResult.attemptsLeft === 0) break;
    if (!(await waitForRetry(delivery, lease, round, leaseEndsAt))) break;
    // If `begin` fails, report the function's last error. A store error would imply that the function never ran.
    const nextStart = await requests.begin(lease, round, isFinal).catch(() => undefined);
    if (nextStart === undefined) break;
    if (nextStart.state !== "began") return nextStart;
    attemptResult = await runAttemptRound(delivery, nextStart, attemptResult);
  }
  return attemptResult;
}

async function runAttemptRound<T>(
  { context, plan, fn }: DeliveryState<T>,
  startedAttempt: StartSuccess,
  previousFailure?: FailedAttempt,
): Promise<AttemptResult<T>> {
  const toStoredResult = (result: unknown) =>
    encodeResult(result instanceof ThrownSuccess ? undefined : result, plan.maxResultLength);
  const attemptResult = await runAttempt(context, plan, startedAttempt, fn, toStoredResult, previousFailure);
  if (attemptResult.state === "failed") return attemptResult;
  const { result } = attemptResult;
  if (result instanceof ThrownSuccess) throw result.thrown;
  return { ...attemptResult, result };
}

async function waitForRetry<T>(
  { context: { clock }, plan: { backoff, signal } }: DeliveryState<T>,
  lease: Lease,
  round: number,
  leaseEndsAt: number,
): Promise<boolean> {
  if (!backoff) return false;
  const { firstMs, factor, maxMs } = backoff;
  const delayMs = Math.min(firstMs * factor ** (round - 2), maxMs) * (0.75 + randomFraction(clock) / 2);
  if (clock.now() + delayMs >= leaseEndsAt) return false;
  const combinedAbort = combineSignals(lease.signal, signal);
  await sleep(clock, delayMs, combinedAbort.signal).catch(() => {});
  combinedAbort.stop();
  return !lease.signal.aborted && !signal?.aborted;
}

function toRunResult<T>(
  { plan, wasSeenRunning }: DeliveryState<T>,
  rejection: StartRejection,
): TaskRunResult<T> {
  switch (rejection.state) {
    case "succeeded":
      return { ...rejection, waited: wasSeenRunning };
    case "running":
      return { state: "running", retryAfterMs: Math.max(rejection.endsAt - rejection.now, 0) };
    case "busy":
    case "too-soon":
    case "exhausted":
      return rejection;
    case "mismatch":
      throw fingerprintMismatchError(plan);
    default:
      throw unknownStateError();
  }
}
