import type { CronRunOptions } from "../job/options.ts";

/**
 * Identifies a `Deno.cron` run. Deno doesn't provide the scheduled time, so pass the same schedule you gave
 * `Deno.cron`. Deno Deploy also fires for each branch and preview, and each becomes a separate job, such as
 * `report@git-branch/fix`.
 *
 * @example
 * ```ts
 * Deno.cron("report", schedule, async () => {
 *   requireDone(await cron.run(fromDeno("report", schedule), work));
 * });
 * ```
 */
export function fromDeno(
  job: string,
  schedule: string,
): Pick<CronRunOptions, "job"> & Required<Pick<CronRunOptions, "schedule" | "dialect">> {
  const branch = timeline();
  const name = branch === undefined || branch === "production" ? job : `${job}@${branch}`;
  return { job: name, schedule, dialect: "deno" };
}

/** The timeline on Deno Deploy: `production`, `git-branch/<name>` or `preview/<revision>`. */
function timeline(): string | undefined {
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
