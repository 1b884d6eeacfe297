import type { NotInferred } from "../../../runs/no-infer.ts";
import type { CronHandlerOptions, ScheduledRun } from "../handler.ts";
import type { JobName } from "../job-name.ts";
import { awaitEnd } from "./await-end.ts";
import { createDelivery } from "./delivery.ts";
import { type RouteAnswer, type RouteInput, readExchange } from "./exchange.ts";
import { watchNext } from "./watch-next.ts";

/**
 * Creates the route of a Vercel schedule or cron job, which runs the function once for each time of each schedule that
 * calls it. The function gets the run, and then the arguments of the route. To keep a handler as it is, use
 * `withVercelCron`. Does no I/O.
 *
 * The route takes a `Request`, Node's `(req, res)`, or the event of SvelteKit, Astro, Nuxt or Hono. It answers 401
 * unless the request has `CRON_SECRET` as its bearer token. It finds the database in the option `env`, or without that
 * option in the variables of the process; for `CRON_SECRET` it looks in both.
 * A request that names no schedule is a start by hand, and runs. A preview's job is `<job>@preview/<branch>`.
 *
 * A `Response` that the function returns or writes is the answer. The run has failed if that is a refusal, such as a
 * 401 or a 429, or has any 5xx status. So it has if the function returns an error or passes one to `next`. Without a
 * response, the route answers as {@link answerFor} does. If the database cannot be used, the answer is a 503 or a 500
 * that says why.
 *
 * `run.signal` aborts up to 5 seconds before the function's deadline, unless you set `lockAtMostForMs` (default 30
 * minutes) or `waitMs`. If Vercel names no deadline, 5 minutes are assumed.
 * The default `missedAfterMs` is how late Vercel may start: 16 minutes for a schedule, 61 for a
 * daily job under `crons`, and 2 for the others there.
 *
 * @param job - The job's name. A route that serves several tasks passes a function, which gets the route's arguments
 *   after the secret is checked. Each name has its own lock, history and status, and the options apply to all. If the
 *   function returns no name, or one with the word `undefined` or `null`, nothing runs and the answer is 400. To read
 *   the body of a `Request` there, read that of its `clone()`.
 * @throws HoldfastError `invalid-argument` for an invalid name, function or option.
 * @example
 * ```ts
 * export const GET = vercelCron("report", async ({ signal }) => {
 *   const { ok, status } = await fetch(url, { signal });
 *   if (!ok) throw new Error(`refused: ${status}`);
 * });
 * ```
 */
export function vercelCron<Input extends RouteInput = Request, Rest extends unknown[] = []>(
  job: JobName<[input: Input, ...rest: NotInferred<Rest>]>,
  fn: (run: ScheduledRun, input: Input, ...rest: Rest) => unknown,
  options: CronHandlerOptions = {},
): (input: Input, ...rest: Rest) => Promise<RouteAnswer<Input>> {
  const deliver = createDelivery("vercelCron", job, fn, options);
  return async (...given) => {
    const { args, exchange, checkResult } = watchNext(given, readExchange("vercelCron", given));
    const answer = await deliver(exchange, args, async (run) => checkResult(await fn(run, ...args)));
    return (exchange.hasAnswered() ? undefined : await exchange.answer(answer)) as RouteAnswer<Input>;
  };
}

/**
 * Wraps the handler of a cron route that you have, so that it runs once for each time of each schedule that calls it.
 * The handler gets the arguments that it got before, and what it returns, writes or throws reaches the framework
 * unchanged. Its run has failed if it throws an error, returns one or passes one to `next`, and if it answers with a
 * refusal, such as a 401 or a 429, or with any 5xx. A `(req, res)` handler is done when it has returned and has ended its
 * response, even if its caller has left. Does no I/O.
 *
 * Holdfast answers only the requests for which the handler is not called: those without `CRON_SECRET` or without a job,
 * duplicates, and those during an outage of the database. These answers, the frameworks and the options are those of
 * {@link vercelCron}.
 *
 * @param job - The job's name, or a function that finds it in the handler's arguments, as for {@link vercelCron}.
 * @throws HoldfastError `invalid-argument` for an invalid name, handler or option.
 * @example
 * ```ts
 * export const GET = withVercelCron("reminders", async (request: Request) => {
 *   return Response.json({ sent: await sendReminders() });
 * });
 * ```
 */
export function withVercelCron<
  Input extends RouteInput = Request,
  Rest extends unknown[] = [],
  Result = Response,
>(
  job: JobName<[input: Input, ...rest: NotInferred<Rest>]>,
  handler: (input: Input, ...rest: Rest) => Result,
  options: CronHandlerOptions = {},
): (input: Input, ...rest: Rest) => Promise<Awaited<Result> | RouteAnswer<Input>> {
  const deliver = createDelivery("withVercelCron", job, handler, options);
  return async (...given): Promise<Awaited<Result> | RouteAnswer<Input>> => {
    const { args, exchange, passedOn, checkResult } = watchNext(given, readExchange("withVercelCron", given));
    let latestCall: Promise<Result> | undefined;
    const answer = await deliver(exchange, args, async (run) => {
      const ended = exchange.ended();
      // The handler's own error comes first.
      ended.catch(() => {});
      latestCall = (async () => handler(...args))();
      const result = await latestCall;
      await awaitEnd(Promise.race([ended, passedOn]), exchange, run);
      return checkResult(result);
    });
    if (latestCall) return await latestCall;
    return (await exchange.answer(answer)) as RouteAnswer<Input>;
  };
}
