import { MINUTE_MS } from "../check.ts";
import type { CronRunOptions } from "../job/options.ts";
import { requireDone } from "./answers.ts";
import { type CronHandlerOptions, createHandler, type ScheduledRun } from "./handler.ts";

/** The argument of `scheduled` for a Cron Trigger. */
export interface CloudflareTrigger {
  readonly scheduledTime: number;
  readonly cron: string;
}

/**
 * Identifies the run of a Cloudflare Cron Trigger. The occurrence is the minute of `scheduledTime`, which may lie some
 * seconds into it.
 *
 * @example
 * ```ts
 * async scheduled(controller, env, ctx) {
 *   const run = { job: "report", ...fromCloudflare(controller), overlap: "queue", whenRunning: "wait" };
 *   requireDone(await cron.run(run, work));
 * }
 * ```
 */
export function fromCloudflare({ scheduledTime, cron }: CloudflareTrigger): Pick<
  CronRunOptions,
  "schedule" | "firedBy" | "dialect"
> & {
  readonly occurrence: Date;
} {
  const occurrence = new Date(Math.floor(scheduledTime / MINUTE_MS) * MINUTE_MS);
  // A trigger that was started manually with wrangler may have no expression.
  return { occurrence, ...(cron && { schedule: cron, firedBy: cron, dialect: "cloudflare" }) };
}

/** The part of a Worker's `ctx` that a job needs. */
export interface CloudflareContext {
  /** Keeps the Worker alive until the work has ended. */
  waitUntil(work: Promise<unknown>): void;
}

const CLOUDFLARE = {
  maker: "cloudflareCron",
  defaults: {
    // Cloudflare ends a trigger after this time.
    lockAtMostForMs: 15 * MINUTE_MS,
    // The free plan allows 50 subrequests. The rest is for the work.
    maxRequests: 36,
  },
};

/**
 * Creates the `scheduled` handler of a Worker, which runs the function once for each time of each Cron Trigger. It finds
 * the database in `env`, waits for another run of the job, and tries the function three times. The
 * handler rejects unless the occurrence has succeeded. Does no I/O.
 *
 * @throws HoldfastError `invalid-argument` for an invalid name or function, or an unknown option.
 * @example
 * ```ts
 * export default {
 *   scheduled: cloudflareCron("report", async ({ signal }) => {
 *     const { ok, status } = await fetch(url, { signal });
 *     if (!ok) throw new Error(`refused: ${status}`);
 *   }),
 * };
 * ```
 */
export function cloudflareCron<Env = unknown, Context extends CloudflareContext = CloudflareContext>(
  job: string,
  fn: (run: ScheduledRun, env: Env, ctx: Context) => unknown,
  options: CronHandlerOptions = {},
): (controller: CloudflareTrigger, env: Env, ctx: Context) => Promise<void> {
  const handle = createHandler(CLOUDFLARE, job, fn, options);
  return async (controller, env, ctx) => {
    const client = {
      env: env as object,
      host: "cloudflare",
      waitUntil: (work: Promise<unknown>) => ctx.waitUntil(work),
    };
    requireDone(await handle({ client, run: fromCloudflare(controller) }, (run) => fn(run, env, ctx)));
  };
}
