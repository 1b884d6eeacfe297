import { createBackground } from "../../../core/background.ts";
import { processEnv, readVariable } from "../../../core/platform.ts";
import {
  classifyResponse,
  FailedResponse,
  isResponse,
  mayBeTimeout,
  UnsuccessfulWork,
} from "../../../runs/results/response-rule.ts";
import { MINUTE_MS } from "../../../runs/validate.ts";
import { type CronHandlerOptions, createHandler, type ScheduledRun } from "../handler.ts";
import { findJobName, type JobName, missingNameResponse } from "../job-name.ts";
import { holdfastErrorResponse, responseWithAdvice } from "../responses.ts";
import { hasSecret, readSecrets } from "../secret.ts";
import { findTimeLimit } from "../vercel-deadline.ts";
import { describeFiring } from "./invocation.ts";
import type { Exchange } from "./request-adapter.ts";
import { refuseCaller } from "./unauthorized.ts";

/** Vercel terminates a function after five minutes unless it sets `maxDuration`. */
const DEFAULT_LIMIT_MS = 5 * MINUTE_MS;
/** The lock must outlast the function even if Vercel doesn't report its deadline. A later deadline extends this. */
export const LOCK_AT_MOST_FOR_MS = 30 * MINUTE_MS;

const ADVICE =
  "the latest scheduled run already succeeded, so the job didn't run. To rerun it manually, call " +
  "this route with the secret and without the x-vercel-cron-schedule and x-vercel-schedule-expression headers.";

type Work = (run: ScheduledRun) => unknown;

/** Runs the work for one request unless it's a duplicate, and returns a response describing the outcome. */
type Deliver<Args> = (exchange: Exchange, args: Args, work: Work) => Promise<Response>;

/** @throws HoldfastError `invalid-argument` for an invalid name, function, or option. */
export function createDelivery<Args extends unknown[]>(
  maker: string,
  name: JobName<Args>,
  fn: unknown,
  options: CronHandlerOptions,
): Deliver<Args> {
  const platform = { maker, limitMs: DEFAULT_LIMIT_MS, run: { lockAtMostForMs: LOCK_AT_MOST_FOR_MS } };
  // If `name` is a function, the job name isn't known until a request arrives, so validate the options with a
  // placeholder name.
  const handle = createHandler(platform, typeof name === "function" ? "any" : name, fn, options);
  // Fall back to the process environment, because `env` may lack Vercel's own variables. Without them, a preview would
  // be mistaken for production.
  const read = (variable: string) =>
    readVariable(options.env ?? {}, variable) || readVariable(processEnv(), variable);

  const deliver: Deliver<Args> = async (exchange, args, work) => {
    const { headers } = exchange.request;
    const secrets = readSecrets([options.env ?? {}, processEnv()]);
    if (!(await hasSecret(headers, secrets))) return refuseCaller(maker, headers, secrets);
    const job = await findJobName(name, args);
    if (job === undefined) return missingNameResponse(maker);
    return runJob(job, exchange, work, secrets).catch((error) => holdfastErrorResponse(job, error));
  };

  async function runJob(job: string, exchange: Exchange, work: Work, secrets: readonly string[]) {
    const { run, origin } = await describeFiring(exchange.request, job, options.schedule, read, secrets);
    const giveUp = new AbortController();
    const firing = {
      client: { host: "vercel" },
      run: { ...platform.run, ...run },
      origin,
      giveUp: giveUp.signal,
      knownLimit: findTimeLimit(),
    };
    const outcome = await handle(firing, (attempt) => attemptWork(exchange, () => work(attempt), giveUp));
    // Log the error, because the response doesn't include it.
    if ("error" in outcome && !(outcome.error instanceof FailedResponse))
      console.error(`holdfast: ${outcome.job} ${outcome.occurrence} failed:`, outcome.error);
    return responseWithAdvice(outcome, ADVICE);
  }

  return (exchange, args, work) => {
    const answer = deliver(exchange, args, work);
    // Keep the process alive until the outcome is recorded. If the handler writes its own response, that response ends
    // before the outcome is recorded, and Vercel may then freeze the process.
    if (exchange.status() !== undefined) createBackground(maker, undefined)(answer, { endsWithCall: true });
    return answer;
  };
}

/** Statuses that reject the caller. They aren't retried, because a retry would use the same request. */
const CALLER_REFUSED = [401, 403];

/**
 * Runs one attempt, and throws if the work isn't done. This checks the framework's response, which `cron.run` can't
 * see. It also aborts `giveUp` if the handler rejects the caller, because `cron.run` would otherwise retry.
 */
async function attemptWork(
  exchange: Exchange,
  work: () => unknown,
  giveUp: AbortController,
): Promise<unknown> {
  const head = () => ({ status: exchange.status() ?? 200 });
  const hasFailed = () => classifyResponse(head()) !== "done";
  try {
    const result = await work();
    if (hasFailed()) throw errorForStatus(head());
    if (isResponse(result) && CALLER_REFUSED.includes(result.status)) throw new FailedResponse(result);
    return result;
  } catch (error) {
    // Another attempt would be rejected too, or would find the response already used.
    if (error instanceof FailedResponse || hasFailed() || exchange.hasAnswered()) giveUp.abort(error);
    throw error;
  }
}

/**
 * A status that may come from a timeout instead of the handler gets a plain `Error`, so it isn't treated as the
 * handler's rejection.
 */
function errorForStatus(head: { status: number }): Error {
  const message = `the handler responded with status ${head.status}.`;
  return mayBeTimeout(head.status) ? new Error(message) : new UnsuccessfulWork(message, head);
}
