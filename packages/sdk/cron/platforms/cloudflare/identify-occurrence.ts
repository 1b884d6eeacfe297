import { MINUTE_MS } from "../../../runs/limits-and-validation.ts";
import type { CronRunOptions } from "../../job/run-options.ts";

/** The Cron Trigger passed to `scheduled`. */
export interface CloudflareTrigger {
  /** The scheduled time, in milliseconds since the Unix epoch. */
  readonly scheduledTime: number;
  /** The trigger's expression, as written in the Worker's configuration. */
  readonly cron: string;
}

/**
 * Identifies a Cloudflare Cron Trigger run. The occurrence is `scheduledTime` rounded down to the minute, because
 * `scheduledTime` can be several seconds into that minute.
 *
 * Unless you set `maxRequests`, a `cron.run` call with these options spends about 10 subrequests at most on waiting for
 * another run, because the free plan allows only 50.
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
  // A trigger fired manually with Wrangler may have no expression.
  return { occurrence, ...(cron && { schedule: cron, firedBy: cron, dialect: "cloudflare" }) };
}
