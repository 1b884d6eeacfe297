import type { CronRunOptions } from "../job/options.ts";

/**
 * Identifies the run of `Deno.cron`. Deno does not pass the time, so pass the same schedule as to `Deno.cron`. Deno
 * Deploy also fires once for each branch and preview, which become jobs of their own: `report@git-branch/fix`.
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
    // Deno Deploy always allows this. Elsewhere, the program may lack the permission to read its environment.
    return undefined;
  }
}
