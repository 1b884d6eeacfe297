import { createBackground } from "../../../core/background.ts";
import { processEnv, readVariable } from "../../../core/platform.ts";
import { MINUTE_MS } from "../../../runs/check.ts";
import {
  classifyResponse,
  FailedResponse,
  isResponse,
  mayBeTimeout,
  UnsuccessfulWork,
} from "../../../runs/results/response-rule.ts";
import { type CronHandlerOptions, createHandler, type ScheduledRun } from "../handler.ts";
import { findJobName, type JobName, missingNameResponse } from "../job-name.ts";
import { holdfastErrorResponse, responseWithAdvice } from "../responses.ts";
import { hasSecret, readSecrets } from "../secret.ts";
import { findTimeLimit } from "../vercel-deadline.ts";
import { refuseCaller } from "./caller.ts";
import type { Exchange } from "./exchange.ts";
import { describeFiring } from "./firing.ts";

/** Vercel terminates a function after five minutes unless it sets `maxDuration`. */
const DEFAULT_LIMIT_MS = 5 * MINUTE_MS;
/** The lock must not expire before the function ends, regardless of `maxDuration`. */
export const LOCK_AT_MOST_FOR_MS = 30 * MINUTE_MS;

const ADVICE =
  "the latest scheduled run already succeeded, so the job didn't run. To rerun it manually, call " +
  "this route with the secret and without the x-vercel-cron-schedule and x-vercel-schedule-expression headers.";

type Work = (run: ScheduledRun) => unknown;

/** Runs the work for one request unless it's a duplicate, and returns a response describing the outcome. */
type Deliver<Args> = (exchange: Exchange, args: Args, work: Work) => Promise<Response>;

/**
 * Shared by `vercelCron` and `withVercelCron`.
 *
 * @throws HoldfastError `invalid-argument` for an invalid name, function, or option.
 */
export function createDelivery<Args extends unknown[]>(
  maker: string,
  name: JobName<Args>,
  fn: unknown,
  options: CronHandlerOptions,
): Deliver<Args> {
  const platform = { maker, limitMs: DEFAULT_LIMIT_MS, run: { lockAtMostForMs: LOCK_AT_MOST_FOR_MS } };
  // A name function is resolved per request, so a placeholder is enough to validate the options.
  const handle = createHandler(platform, typeof name === "function" ? "any" : name, fn, options);
  // `env` may be incomplete. Without Vercel's own variables, a preview would be mistaken for production.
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
    // The response doesn't include the error.
    if ("error" in outcome && !(outcome.error instanceof FailedResponse))
      console.error(`holdfast: ${outcome.job} ${outcome.occurrence} failed:`, outcome.error);
    return responseWithAdvice(outcome, ADVICE);
  }

  return (exchange, args, work) => {
    const answer = deliver(exchange, args, work);
    // A handler that writes its own response ends it before the success is recorded, and Vercel may then freeze the
    // process.
    if (exchange.status() !== undefined) createBackground(maker, undefined)(answer, { endsWithCall: true });
    return answer;
  };
}

/** A retry would use the same request, so backing off can't help. */
const CALLER_REFUSED = [401, 403];

/** Throws if the work isn't done. `cron.run` can't see the framework's response and would retry a rejected caller. */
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
    // A retry would also be rejected, or find the response already used.
    if (error instanceof FailedResponse || hasFailed() || exchange.hasAnswered()) giveUp.abort(error);
    throw error;
  }
}

/** Timeouts also write to the framework's response, so a possible timeout status isn't treated as a rejection. */
function errorForStatus(head: { status: number }): Error {
  const message = `the handler responded with status ${head.status}.`;
  return mayBeTimeout(head.status) ? new Error(message) : new UnsuccessfulWork(message, head);
}
