import { abortedBy } from "../../core/abort.ts";
import { randomFraction, sleep } from "../../core/clock.ts";
import { hasCode } from "../../core/errors.ts";
import type { Lease } from "../../core/index.ts";
import { leave } from "../../core/lease/held-lease.ts";
import { keepTrying } from "../../core/store/retry.ts";
import { type Failure, runAttempt } from "../../runs/attempt/attempt.ts";
import type { Attempt, AttemptEnding, Ending, Plan } from "../../runs/attempt/plan.ts";
import {
  type Began,
  leaseOptions,
  MAX_STALE_LEASES,
  mismatchError,
  type Refusal,
  unknownStateError,
} from "../../runs/attempt/start.ts";
import { encodeResult } from "../../runs/results/result.ts";
import { ThrownSuccess } from "../../runs/results/thrown-success.ts";
import { type JobContext, type JobRequests, separateRequests, type Tried } from "./requests.ts";

const MIN_WAIT_MS = 500;
/** How often to poll for the end of a run that holds a different lock. */
const CHECK_MS = 1000;
/** Acquire, begin, release. */
const REQUESTS_PER_CHECK = 3;

interface Delivery<T> {
  readonly context: JobContext;
  readonly plan: Plan;
  readonly requests: JobRequests;
  readonly fn: (run: Attempt) => T | Promise<T>;
  remainingWaitMs(): number;
  waitRequests: number;
  sawItRunning: boolean;
}

/**
 * Runs an occurrence once: checks whether there's work to do, acquires the lock, begins an attempt, and calls the
 * function. If it can't run, returns the reason, after waiting if the plan allows.
 */
export async function perform<T>(
  context: JobContext,
  plan: Plan,
  fn: (run: Attempt) => T | Promise<T>,
): Promise<Ending<T>> {
  const { clock } = context;
  const until = clock.now() + plan.waitMs;
  const delivery: Delivery<T> = {
    context,
    plan,
    requests: context.carriedRequests?.(plan) ?? separateRequests(context, plan),
    fn,
    remainingWaitMs: () => Math.max(Math.floor(until - clock.now()), 0),
    waitRequests: plan.budget.waiting,
    sawItRunning: false,
  };
  const isLastTry = () => delivery.remainingWaitMs() === 0 || delivery.waitRequests < REQUESTS_PER_CHECK;
  const arrival = await delivery.requests.arrive(isLastTry());
  if ("state" in arrival) return endWith(delivery, arrival);

  for (let tried = arrival, staleLeases = 0; ; tried = await delivery.requests.tryLock()) {
    const lease = tried.lease ?? (await waitForLock(delivery));
    if ("state" in lease) return lease;
    const isFinal = tried.begun?.isFinal ?? isLastTry();
    const found = await runUnder(delivery, lease, isFinal, tried).finally(() => leave(lease));
    if (found.state === "ran" || found.state === "failed") return found;
    if (found.state === "stale" && ++staleLeases < MAX_STALE_LEASES) continue;
    const pauseMs = isFinal ? undefined : pauseBeforeCheck(delivery, found);
    if (pauseMs === undefined) return endWith(delivery, found);
    delivery.sawItRunning ||= found.state === "running";
    delivery.waitRequests -= REQUESTS_PER_CHECK;
    await sleep(clock, Math.min(pauseMs, delivery.remainingWaitMs()), plan.signal);
  }
}

async function waitForLock<T>(delivery: Delivery<T>): Promise<Ending<T> | Lease> {
  const { context, plan, requests, remainingWaitMs } = delivery;
  const askWhy = async (isFinal: boolean) => requests.askWhyBusy(await isHeldForTask(delivery), isFinal);
  const maxRequests = delivery.waitRequests;
  const hasRequests = maxRequests >= REQUESTS_PER_CHECK;
  const reason = await askWhy(!hasRequests);
  delivery.sawItRunning ||= reason.state === "running";
  const canWait = (reason.state === "running" || reason.state === "busy") && plan.waits[reason.state];
  if (!canWait || !hasRequests) return endWith(delivery, reason);
  const isLimited = Number.isFinite(maxRequests);
  if (isLimited) delivery.waitRequests = 0;
  try {
    // A request with a very short wait could fail as `unavailable` before the response arrives. To avoid that, sleep
    // through the wait, then acquire with `waitMs: 0`, which uses the normal timeout.
    const isShort = remainingWaitMs() < MIN_WAIT_MS;
    if (isShort) await sleep(context.clock, remainingWaitMs(), plan.signal);
    // A timer can fire early, so the remaining time may still be above 0.
    const waitMs = isShort ? 0 : remainingWaitMs();
    const options = { ...leaseOptions(plan), waitMs, ...(isLimited && { maxRequests }) };
    return await context.locks.acquire(plan.lockName, options);
  } catch (error) {
    if (!hasCode(error, "timeout")) throw error;
    return endWith(delivery, await askWhy(true));
  }
}

/** Whether the lock is held for this same occurrence, whose attempt may not have started yet. */
async function isHeldForTask<T>({ context, plan, requests }: Delivery<T>): Promise<boolean> {
  const { ask, lockName, signal } = plan;
  if (ask.lock === "task") return true;
  const { holders } = await keepTrying(context.clock, requests.whileWaiting().patienceMs ?? 0, () => {
    signal?.throwIfAborted();
    return context.locks.inspect(lockName);
  });
  const metadata = holders[0]?.metadata as { occurrence?: unknown } | null | undefined;
  return "job" in ask.task && metadata?.occurrence === ask.task.occurrence;
}

/** Returns the retry delay after `begin` is rejected under the lease, or `undefined` to stop. */
function pauseBeforeCheck<T>(delivery: Delivery<T>, refusal: Refusal): number | undefined {
  const { waits } = delivery.plan;
  if (refusal.state === "too-soon" && waits.busy) return refusal.retryAfterMs;
  // The occurrence can be running under a different lock if only some of this job's callers allow overlap.
  if (refusal.state !== "running" || !waits.running) return undefined;
  const checksLeft = Math.floor(delivery.waitRequests / REQUESTS_PER_CHECK);
  return Math.max(CHECK_MS, delivery.remainingWaitMs() / checksLeft);
}

async function runUnder<T>(
  delivery: Delivery<T>,
  lease: Lease,
  isFinal: boolean,
  { begun }: Tried,
): Promise<AttemptEnding<T> | Refusal> {
  const { context, plan, requests } = delivery;
  const leaseEndsAt = context.clock.now() + plan.ask.lockAtMostForMs;
  const first = await requests.begin(lease, 1, isFinal, begun?.send);
  if (first.state !== "began") return first;
  plan.onBegan?.(first.attempt, first.previousAt);
  let ending = await runOnce(delivery, first);
  for (let round = 2; round <= Math.min(plan.rounds, plan.budget.rounds); round++) {
    if (ending.state !== "failed" || ending.attemptsLeft === 0) break;
    if (!(await pauseBeforeRetry(delivery, lease, round, leaseEndsAt))) break;
    // If `begin` fails, report the function's last error. A store error would imply that the function never ran.
    const next = await requests.begin(lease, round, isFinal).catch(() => undefined);
    if (next === undefined) break;
    if (next.state !== "began") return next;
    ending = await runOnce(delivery, next, ending);
  }
  return ending;
}

async function runOnce<T>(
  { context, plan, fn }: Delivery<T>,
  began: Began,
  previous?: Failure,
): Promise<AttemptEnding<T>> {
  const storeResult = (result: unknown) =>
    encodeResult(result instanceof ThrownSuccess ? undefined : result, plan.maxResultLength);
  const ending = await runAttempt(context, plan, began, fn, storeResult, previous);
  if (ending.state === "failed") return ending;
  const { result } = ending;
  if (result instanceof ThrownSuccess) throw result.thrown;
  return { ...ending, result };
}

/** Returns false if the call shouldn't retry, such as when there's no backoff or the lease would expire first. */
async function pauseBeforeRetry<T>(
  { context: { clock }, plan: { backoff, signal } }: Delivery<T>,
  lease: Lease,
  round: number,
  leaseEndsAt: number,
): Promise<boolean> {
  if (!backoff) return false;
  const { firstMs, factor, maxMs } = backoff;
  const pauseMs = Math.min(firstMs * factor ** (round - 2), maxMs) * (0.75 + randomFraction(clock) / 2);
  if (clock.now() + pauseMs >= leaseEndsAt) return false;
  const abort = abortedBy(lease.signal, signal);
  await sleep(clock, pauseMs, abort.signal).catch(() => {});
  abort.stop();
  return !lease.signal.aborted && !signal?.aborted;
}

function endWith<T>({ plan, sawItRunning }: Delivery<T>, refusal: Refusal): Ending<T> {
  switch (refusal.state) {
    case "succeeded":
      return { ...refusal, waited: sawItRunning };
    case "running":
      return { state: "running", retryAfterMs: Math.max(refusal.endsAt - refusal.now, 0) };
    case "busy":
    case "too-soon":
    case "exhausted":
      return refusal;
    case "mismatch":
      throw mismatchError(plan);
    default:
      throw unknownStateError();
  }
}
