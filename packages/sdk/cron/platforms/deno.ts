import type { CronRunOptions } from "../job/run-options.ts";
import { type DenoSchedule, toCronExpression } from "./deno-schedule.ts";

/**
 * Identifies a `Deno.cron` run. Deno doesn't provide the scheduled time, so pass the same schedule you gave
 * `Deno.cron`. Deno Deploy also fires for each branch and preview, and each becomes a separate job, such as
 * `report@git-branch/fix`.
 *
 * @param schedule - A cron expression, or an object such as `{ minute: { every: 10 } }`.
 * @throws HoldfastError `invalid-argument` if a field of the object has a form that `Deno.cron` doesn't accept.
 * @example
 * ```ts
 * Deno.cron("report", schedule, async () => {
 *   requireDone(await cron.run(fromDeno("report", schedule), work));
 * });
 * ```
 */
export function fromDeno(
  job: string,
  schedule: string | DenoSchedule,
): Pick<CronRunOptions, "job"> & Required<Pick<CronRunOptions, "schedule" | "dialect">> {
  const deployEnvironment = readDeployEnvironment();
  const jobName =
    deployEnvironment === undefined || deployEnvironment === "production"
      ? job
      : `${job}@${deployEnvironment}`;
  const expression = schedule && typeof schedule === "object" ? toCronExpression(schedule) : schedule;
  return { job: jobName, schedule: expression, dialect: "deno" };
}

/** The timeline on Deno Deploy: `production`, `git-branch/<name>` or `preview/<revision>`. */
function readDeployEnvironment(): string | undefined {
  const { Deno } = globalThis as {
    readonly Deno?: { readonly env: { get(name: string): string | undefined } };
  };
  try {
    return Deno?.env.get("DENO_TIMELINE");
  } catch {
    // Deno Deploy always allows this. Elsewhere, the app may lack permission to read environment variables.
    return undefined;
  }
}
