import { onAbort } from "../../core/abort-signals.ts";
import { invalid } from "../../core/errors.ts";
import { isAbortedByClose } from "../../core/lease/lease-state.ts";
import { checkNamespace } from "../../core/lock-names-and-keys.ts";
import { checkKnown, checkMs } from "../../core/validate-arguments.ts";
import type { OnceOptions, OnceOutcome, OnceRun } from "../../once/index.ts";
import { hasSeenAbort, noteSkippedWork } from "../../runs/attempt/watch-for-early-stop.ts";
import { checkText, TASK_LIMITS } from "../../runs/limits-and-validation.ts";
import { FailedResponse, findFailure } from "../../runs/results/detect-failure.ts";
import type { Run } from "../job/handle-delivery.ts";
import { addSource, RUN_SOURCE, rejectOtherSource } from "../job/run-source.ts";
import { STEP_SCOPE, type StepScope, type WithStepScope } from "../job/step-scope.ts";
import { createStepClient } from "./create-step-client.ts";
import { deriveIdempotencyKey } from "./derive-idempotency-key.ts";
import { trackStep } from "./track-step.ts";

/** The argument passed to a step's function. */
export interface StepRun {
  /** Aborts when the job's signal does, or when the step loses its own lock. */
  readonly signal: AbortSignal;
  /** Whether a crash or lost lease interrupted an earlier attempt, which may have done some or all of this step. */
  readonly interrupted: boolean;
  /**
   * A UUID to send to a payment provider or another API that deduplicates requests. It depends only on the namespace,
   * job, occurrence, and step name, so every attempt gets the same one.
   */
  readonly idempotencyKey: string;
}

/** Options for `step`. */
export interface StepOptions {
  /**
   * How long to remember that the step finished. After that, a rerun of the occurrence repeats it. Range: 1,000 to
   * 31,622,400,000 ms. Default: the maximum, 366 days.
   *
   * It must last as long as the occurrence can run again. If the job runs at least once a day and you never rerun an
   * occurrence that's more than a week old, 14 days is enough.
   */
  readonly keepForMs?: number;
  /**
   * The namespace to include in `idempotencyKey`, so that apps with the same job name and provider account get different
   * keys. Required with `createCronOver`, whose backend doesn't reveal its namespace. Otherwise, the job's is used.
   * Never change it, or a retry gets a different key.
   */
  readonly namespace?: string;
}

/**
 * Runs one step of a job once per occurrence, so a retry resumes where the job stopped. Returns the function's result,
 * which is copied and stored as with `once`. If the result can't be stored, the step is still finished, and later
 * attempts get `undefined`.
 *
 * The step uses the job's store, namespace, time limit, and shutdown. If an earlier attempt still holds the step, as
 * after a crash, this call waits for it. A step takes about two requests, which don't count toward `maxRequests`. On
 * Vercel and Lambda, the first one takes two more to record the run's source.
 *
 * Await every step. If one is still running when the job's other work has ended, the run waits for it, and fails if it fails.
 * An earlier failure also fails the run if nothing awaited or caught it. The run can't detect one behind another promise
 * that you didn't await, such as an async `forEach` callback's. A step that's called after the run has ended throws.
 *
 * Steps can run in parallel. If one fails, the run waits for any that have started, so give each step its own timeout. A
 * step counts as unfinished if it returns nothing after any of your code has found `run.signal` aborted. So with parallel
 * steps, check and pass on only each step's own `signal`.
 *
 * @param run - The run that `cron.run` or a platform wrapper passed to the job.
 * @param name - Identifies the step within its job. In a loop, include the item's ID, because an attempt can reuse a name
 * only to retry a step that failed. Any other reuse fails the run, even if you catch the error. The step's `once` key is
 * `job:occurrence:name`, which can have up to 400 UTF-16 code units.
 * @throws The error that the function threw or returned. If it returned a failed response or `{ data: null, error }`,
 * the error's `cause` has that value as `response`.
 * @throws The reason from `run.signal`, if it aborted before the step started, or the step saw that and returned nothing.
 * @throws HoldfastError `invalid-argument` for invalid arguments, `unavailable` if the store doesn't respond, or
 * `kind-mismatch` if another source, such as staging, started the occurrence's steps. In these cases, the function
 * didn't run.
 * @example
 * ```ts
 * await cron.run({ job: "billing", schedule: "0 2 1 * *", timeZone: "UTC" }, async (run) => {
 *   await step(run, "charge", ({ idempotencyKey, signal }) =>
 *     fetch(url, { method: "POST", headers: { "idempotency-key": idempotencyKey }, signal }),
 *   );
 * });
 * ```
 */
export function step<T>(
  run: Run,
  name: string,
  fn: (step: StepRun) => T | Promise<T>,
  options: StepOptions = {},
): Promise<T> {
  const scope = (run as WithStepScope | undefined)?.[STEP_SCOPE]?.();
  const result = runOrReplay(scope, run, name, fn, options);
  return scope ? trackStep(scope, result) : result;
}

async function runOrReplay<T>(
  scope: StepScope | undefined,
  run: Run,
  name: string,
  fn: (step: StepRun) => T | Promise<T>,
  options: StepOptions,
): Promise<T> {
  if (!scope || typeof fn !== "function")
    throw invalid(
      "step needs the run that Holdfast passed to the job, a name, and a function: step(run, name, fn).",
    );
  const { keepForMs = TASK_LIMITS.keepForMs.max, namespace } = checkKnown(
    options,
    ["keepForMs", "namespace"],
    "step option",
  );
  if (namespace !== undefined) checkNamespace(namespace);
  checkMs("keepForMs", keepForMs, TASK_LIMITS.keepForMs.min, TASK_LIMITS.keepForMs.max);
  const key = `${run.job}:${run.occurrence}:${checkText("name", name, TASK_LIMITS.keyLength)}`;
  const keyNamespace = scope.context.namespace?.current() ?? namespace;
  if (keyNamespace === undefined)
    throw invalid(
      "with createCronOver, step needs a namespace that's unique to this app and environment, so that no " +
        'other app gets the same idempotency keys: step(run, name, fn, { namespace: "shop-production" }).',
    );
  if (scope.hasEnded)
    throw invalid(
      `the step ${JSON.stringify(name)} was called after its run had ended, so it didn't start. Await all of the job's ` +
        "work, and use Promise.allSettled if one part can fail before the others.",
    );
  // Otherwise, a loop that reuses a name would skip every item after the first.
  if (scope.stepNames.has(name)) {
    const error = invalid(
      `this run already has a step named ${JSON.stringify(name)}. In a loop over items, add the item's ID to the ` +
        "name. To retry, keep the name, and either retry one step after it has failed or set the job's backoff option.",
    );
    // Catching the error doesn't do the skipped item's work.
    scope.stepFailures.push({ error, isHandled: () => false });
    throw error;
  }
  scope.stepNames.add(name);

  const runStep = async ({ signal, interrupted }: OnceRun): Promise<T> => {
    const idempotencyKey = await deriveIdempotencyKey(keyNamespace, key);
    const result = await fn({ signal, interrupted, idempotencyKey });
    const failure = findFailure(result);
    // A wrapper would send a `FailedResponse` to the scheduler as the job's own response.
    if (failure instanceof FailedResponse)
      throw new Error(`the step ${JSON.stringify(name)} failed: ${failure.message}`, { cause: failure });
    if (failure) throw failure;
    // `once` only watches the step's own signal, but the function can also see the job's.
    if (result === undefined && hasSeenAbort(run.signal)) noteSkippedWork(signal);
    return result;
  };

  scope.sourceCheck ??= claimSteps(scope, run, Math.max(keepForMs, scope.plan.params.keepForMs));
  const outcome = await scope.sourceCheck
    .then(() => runWithinJob(scope, run.signal, key, runStep, keepForMs))
    .catch((error: unknown) => {
      scope.stepNames.delete(name);
      throw error;
    });
  if (outcome.resultDropped === undefined) return outcome.result;
  console.warn(`holdfast: retries get undefined from the step ${key}, because ${outcome.resultDropped}.`);
  return outcome.outcome === "ran" ? outcome.result : (undefined as T);
}

/**
 * An occurrence's steps belong to the first source that starts one, so that source is stored like a step's result.
 * Otherwise, production could retry an occurrence that failed in staging, and skip the steps that staging had finished.
 */
async function claimSteps(scope: StepScope, run: Run, keepForMs: number): Promise<void> {
  const source = scope.plan[RUN_SOURCE];
  if (!source) return;
  const key = `${run.job}:${run.occurrence}:holdfastSource`;
  const { result } = await runWithinJob(
    scope,
    run.signal,
    key,
    async () => addSource(null, source),
    keepForMs,
  );
  rejectOtherSource(scope.context, run, source, result);
}

/** Checks `reason` and gives `once` its own signal, because a read of `aborted` counts as the app seeing the abort. */
async function runWithinJob<T>(
  scope: StepScope,
  jobSignal: AbortSignal,
  key: string,
  fn: (run: OnceRun) => Promise<T>,
  keepForMs: number,
): Promise<OnceOutcome<T>> {
  const once = createStepClient(scope.context);
  const controller = new AbortController();
  const stopListening = onAbort(jobSignal, () => {
    controller.abort(jobSignal.reason);
    // Release the step's lock along with the job's, even if the function hangs.
    if (isAbortedByClose(jobSignal)) scope.context.background(once.close({ until: controller.signal }));
  });
  try {
    if (jobSignal.reason !== undefined) throw jobSignal.reason;
    return await once(key, fn, { ...inheritLimits(scope), keepForMs, signal: controller.signal });
  } catch (error) {
    // The job isn't done, even if it catches this error to go on with its other steps.
    if (jobSignal.reason !== undefined) noteSkippedWork(jobSignal);
    throw error;
  } finally {
    stopListening();
  }
}

function inheritLimits({ context, plan, endsAt }: StepScope): Omit<OnceOptions, "keepForMs"> {
  const { min, max } = TASK_LIMITS.lockAtMostForMs;
  const remainingMs = Math.min(Math.max(Math.ceil(endsAt - context.clock.now()), min), max);
  return {
    lockAtMostForMs: remainingMs,
    waitMs: remainingMs,
    // The lock service can lower a default TTL to its limit, but it rejects a chosen one.
    ...(!plan.isTtlDefault && { ttlMs: Math.min(plan.ttlMs, remainingMs) }),
    graceMs: plan.graceMs,
  };
}
