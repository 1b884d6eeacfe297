import { onAbort } from "../../core/abort-signals.ts";
import { actualLossSignal } from "../../core/lease/actual-loss-signal.ts";
import { type FailedAttempt, runAttempt, type StartedAttempt } from "../../runs/attempt/run-attempt.ts";
import type { Attempt, AttemptResult, TaskPlan } from "../../runs/attempt/task-plan.ts";
import { hasSeenAbort } from "../../runs/attempt/watch-for-early-stop.ts";
import type { RunsClientContext } from "../../runs/client-context.ts";
import { isResponse } from "../../runs/results/classify-response.ts";
import { findFailure, findThrownSuccess } from "../../runs/results/detect-failure.ts";
import { encodeResult } from "../../runs/results/serialize-result.ts";
import { ThrownRedirectOr404 } from "../../runs/results/thrown-redirect-or-404.ts";
import { awaitResponseBody } from "./await-response-body.ts";
import { awaitSteps, STEP_SCOPE, type StepScope, type WithStepScope } from "./step-scope.ts";

interface JobCall<T> {
  readonly context: RunsClientContext;
  readonly plan: TaskPlan;
  readonly fn: (run: Attempt) => T | Promise<T>;
}

/** Runs a job's function, including the body of a response that it returns, and records the outcome. */
export async function runJobAttempt<T>(
  { context, plan, fn }: JobCall<T>,
  startedAttempt: StartedAttempt,
  endsAt: number,
  previousFailure?: FailedAttempt,
): Promise<AttemptResult<T>> {
  const scope: StepScope = {
    context,
    plan,
    endsAt,
    runningSteps: new Set(),
    stepNames: new Set(),
    stepFailures: [],
  };
  const stepScope: WithStepScope = { [STEP_SCOPE]: () => scope };
  const attemptEnd = new AbortController();

  async function runToEnd(attempt: Attempt): Promise<T> {
    const returned = await fn(Object.assign(attempt, stepScope));
    const hadSeenAbort = hasSeenAbort(startedAttempt.lease.signal);
    const result = await awaitResponseBody(returned, attemptEnd.signal);
    // A stream that sees the abort and ends is like a function that sees it and returns nothing.
    const isStream = isResponse(result) || result instanceof ReadableStream;
    const wasCutShort = isStream && !hadSeenAbort && hasSeenAbort(startedAttempt.lease.signal);
    return wasCutShort ? (undefined as T) : result;
  }

  /**
   * If one of several parallel steps fails, the others are still working, and need the lock and the process. But a job
   * that has failed must report its own error, and not a step's, or the loss that follows a hung step.
   */
  function finishSteps(attempt: Attempt, hasFailed: boolean): Promise<unknown> {
    const stepsEnd = awaitSteps(attempt, true);
    if (!hasFailed) return stepsEnd;
    const lost = new Promise<void>((resolve) => onAbort(actualLossSignal(startedAttempt.lease), resolve));
    return Promise.race([lost, stepsEnd.catch(() => {})]);
  }

  const runWithSteps = (attempt: Attempt): Promise<T> =>
    runToEnd(attempt).then(
      async (result) => {
        await finishSteps(attempt, findFailure(result) !== undefined);
        return result;
      },
      async (error: unknown) => {
        await finishSteps(attempt, !findThrownSuccess(error));
        throw error;
      },
    );

  const toStoredResult = (result: unknown) =>
    encodeResult(result instanceof ThrownRedirectOr404 ? undefined : result, plan.maxResultLength);
  const attemptResult = await runAttempt(
    context,
    plan,
    startedAttempt,
    runWithSteps,
    toStoredResult,
    previousFailure,
  )
    // Otherwise, a body that outlasted the lease would be read forever.
    .finally(() => attemptEnd.abort());
  if (attemptResult.state === "failed") return attemptResult;
  const { result } = attemptResult;
  if (result instanceof ThrownRedirectOr404) throw result.thrown;
  return { ...attemptResult, result };
}
