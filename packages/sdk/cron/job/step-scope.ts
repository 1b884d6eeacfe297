import type { TaskPlan } from "../../runs/attempt/task-plan.ts";
import type { RunsClientContext } from "../../runs/client-context.ts";

// All that a job does for its steps. It imports no code, so jobs without steps don't bundle `once`.

/** A property of the run, because wrappers and apps copy the run with spread syntax. */
export const STEP_SCOPE: unique symbol = /* @__PURE__ */ Symbol.for("holdfast.step-scope");

/** What a step inherits from its job. */
export interface StepScope {
  readonly context: RunsClientContext;
  readonly plan: TaskPlan;
  /** The job's time limit, as a `clock.now()` timestamp. */
  readonly endsAt: number;
  /** The steps that the run must wait for. These never reject. */
  readonly runningSteps: Set<Promise<unknown>>;
}

/** The scope is behind a function, so logging the run doesn't print the store. */
export interface WithStepScope {
  readonly [STEP_SCOPE]?: () => StepScope;
}
