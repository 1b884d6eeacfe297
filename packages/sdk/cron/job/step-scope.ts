import type { TaskPlan } from "../../runs/attempt/task-plan.ts";
import type { RunsClientContext } from "../../runs/client-context.ts";
import type { WithRunSource } from "./run-source.ts";

// All that a job does for its steps. It imports no code, so jobs without steps don't bundle `once`.

/** A property of the run, because wrappers and apps copy the run with spread syntax. */
export const STEP_SCOPE: unique symbol = /* @__PURE__ */ Symbol.for("holdfast.step-scope");

/** What a step inherits from its job. */
export interface StepScope {
  readonly context: RunsClientContext;
  readonly plan: TaskPlan & WithRunSource;
  /** The job's time limit, as a `clock.now()` timestamp. */
  readonly endsAt: number;
  /** The steps that the run must wait for. These never reject. */
  readonly runningSteps: Set<Promise<unknown>>;
  /** The names of this attempt's running and finished steps. */
  readonly stepNames: Set<string>;
  /** The steps that have failed, in order. A failure is handled once the job has awaited or caught it. */
  readonly stepFailures: { readonly error: unknown; isHandled(): boolean }[];
  /** Set by the attempt's first step. Rejects unless the occurrence's steps belong to this run's source. */
  sourceCheck?: Promise<void>;
  /** Whether the run has stopped waiting for steps. A later one would work without the job's lock. */
  hasEnded?: boolean;
}

/** The scope is behind a function, so logging the run doesn't print the store. */
export interface WithStepScope {
  readonly [STEP_SCOPE]?: () => StepScope;
}

/**
 * Waits for a run's steps, including any that start meanwhile.
 *
 * @param isFinal - Whether the run ends after this wait, so no more steps may start.
 * @throws The first error that the job's function can't have reported, because it never handled that error or had
 * already returned.
 * Also throws if the source check failed, because a job that catches each step's error would otherwise succeed.
 */
export async function awaitSteps(run: object, isFinal = false): Promise<void> {
  const scope = (run as WithStepScope)[STEP_SCOPE]?.();
  if (!scope) return;
  const earlierFailureCount = scope.stepFailures.length;
  while (scope.runningSteps.size > 0) await Promise.all(scope.runningSteps);
  scope.hasEnded ||= isFinal;
  await scope.sourceCheck;
  const failure = scope.stepFailures.find(({ isHandled }, i) => i >= earlierFailureCount || !isHandled());
  if (failure) throw failure.error;
}
