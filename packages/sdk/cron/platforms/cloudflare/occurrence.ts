import { MINUTE_MS } from "../../../runs/check.ts";
import type { CronRunOptions } from "../../job/options.ts";

/** The argument of `scheduled` for a Cron Trigger. */
export interface CloudflareTrigger {
  /** The time for which the trigger fired, in milliseconds since 1970. */
  readonly scheduledTime: number;
  /** The trigger's expression, as it is written in the Worker's configuration. */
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
