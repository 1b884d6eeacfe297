import { createBackgroundRunner } from "../../../core/background-work.ts";
import { processEnv, readVariable } from "../../../core/platform-and-env.ts";
import { MINUTE_MS } from "../../../runs/limits-and-validation.ts";
import { isResponse } from "../../../runs/results/classify-response.ts";
import { findFailure } from "../../../runs/results/detect-failure.ts";
import { requireFinished } from "../../job/unfinished-work.ts";
import type { AwaitStream } from "../await-returned-stream.ts";
import { createInvocationHandler, type ScheduledRun } from "../create-invocation-handler.ts";
import type { CronHandlerOptions } from "../handler-options.ts";
import { findJobName, type JobName, missingNameResponse } from "../job-name.ts";
import {
  findReturnedResponse,
  holdfastErrorResponse,
  responseForOutcome,
} from "../outcome-to-http-response.ts";
import { findVercelTimeLimit } from "../vercel-deadline.ts";
import { hasValidSecret, readSecrets } from "../verify-cron-secret.ts";
import { rejectUnauthorized } from "./reject-unauthorized.ts";
import type { RequestAdapter } from "./request-adapter.ts";
import { describeInvocation } from "./request-to-run-options.ts";

/** Vercel terminates a function after five minutes unless it sets `maxDuration`. */
const DEFAULT_TIME_LIMIT_MS = 5 * MINUTE_MS;
/** The lock must outlast the function even if Vercel doesn't report its deadline. A later deadline extends this. */
export const LOCK_AT_MOST_FOR_MS = 30 * MINUTE_MS;

const RERUN_HINT =
  "the latest scheduled run already succeeded, so the job didn't run. To run everything again, name an extra run " +
  "in the holdfast-extra-run header, and omit the x-vercel-cron-schedule and x-vercel-schedule-* headers.";

type JobCallback = (run: ScheduledRun, awaitStream: AwaitStream) => Promise<unknown>;

/** Runs the work for one request unless it's a duplicate, and returns a response describing the outcome. */
type DeliveryHandler<Args> = (
  adapter: RequestAdapter,
  args: Args,
  callback: JobCallback,
) => Promise<Response>;

/** @throws HoldfastError `invalid-argument` for an invalid name, function, or option. */
export function createDeliveryHandler<Args extends unknown[]>(
  maker: string,
  name: JobName<Args>,
  fn: unknown,
  options: CronHandlerOptions,
): DeliveryHandler<Args> {
  const platformSettings = {
    maker,
    limitMs: DEFAULT_TIME_LIMIT_MS,
    run: { lockAtMostForMs: LOCK_AT_MOST_FOR_MS },
  };
  // If `name` is a function, the job name isn't known until a request arrives, so validate the options with a
  // placeholder name.
  const handleInvocation = createInvocationHandler(
    platformSettings,
    typeof name === "function" ? "any" : name,
    fn,
    options,
  );
  // Fall back to the process environment, because `env` may lack Vercel's own variables. Without them, a preview would
  // be mistaken for production.
  const readEnv = (variable: string) =>
    readVariable(options.env ?? {}, variable) || readVariable(processEnv(), variable);

  const authorizeAndRun: DeliveryHandler<Args> = async (adapter, args, callback) => {
    const { headers } = adapter.request;
    const secrets = readSecrets([options.env ?? {}, processEnv()]);
    if (!(await hasValidSecret(headers, secrets))) return rejectUnauthorized(maker, headers, secrets);
    const job = await findJobName(name, args);
    if (job === undefined) return missingNameResponse(maker);
    return runJob(job, adapter, callback, secrets).catch((error) => holdfastErrorResponse(job, error));
  };

  async function runJob(
    job: string,
    adapter: RequestAdapter,
    callback: JobCallback,
    secrets: readonly string[],
  ) {
    const { run, ...delivery } = await describeInvocation(
      adapter.request,
      job,
      options.schedule,
      readEnv,
      secrets,
    );
    const retryController = new AbortController();
    const invocation = {
      client: { host: "vercel" },
      run: { ...platformSettings.run, ...run },
      ...delivery,
      stopRetryingSignal: retryController.signal,
      reportedTimeLimit: findVercelTimeLimit(),
    };
    const outcome = await handleInvocation(invocation, (scheduledRun, awaitStream) =>
      awaitAttempt(
        adapter,
        requireFinished(scheduledRun, callback(scheduledRun, awaitStream)),
        retryController,
      ),
    );
    // Log the error, because the response doesn't include it.
    if ("error" in outcome && !findReturnedResponse(outcome))
      console.error(`holdfast: ${outcome.job} ${outcome.occurrence} failed:`, outcome.error);
    return responseForOutcome(outcome, RERUN_HINT);
  }

  return (adapter, args, callback) => {
    const response = authorizeAndRun(adapter, args, callback);
    // Keep the process alive until the outcome is recorded. If the handler writes its own response, that response ends
    // before the outcome is recorded, and Vercel may then freeze the process.
    if (adapter.status() !== undefined)
      createBackgroundRunner(maker, undefined)(response, { endsWithCall: true });
    return response;
  };
}

/** Statuses that reject the caller. They aren't retried, because a retry would use the same request. */
const AUTH_FAILURE_STATUSES = [401, 403];

/**
 * Waits for one attempt, and throws if the work isn't done. This checks the framework's response, which `cron.run` can't
 * see. It also aborts `retryController` if the handler rejects the caller, because `cron.run` would otherwise retry.
 */
async function awaitAttempt(
  adapter: RequestAdapter,
  work: Promise<unknown>,
  retryController: AbortController,
): Promise<unknown> {
  const hasFailed = () => (adapter.status() ?? 200) >= 400;
  let result: unknown;
  try {
    result = await work;
    const failure = findFailure(result);
    if (failure) throw failure;
    if (hasFailed()) throw new Error(`the handler responded with status ${adapter.status()}.`);
    return result;
  } catch (error) {
    const isCallerRejected = isResponse(result) && AUTH_FAILURE_STATUSES.includes(result.status);
    // Another attempt would be rejected too, or would find the response already used.
    if (isCallerRejected || hasFailed() || adapter.hasResponded()) retryController.abort(error);
    throw error;
  }
}
