import type { Run } from "./runs.ts";

// The service can't start jobs, so the dashboard shows how to start one manually. The instructions always specify the
// occurrence to run. A request that just imitated the scheduler's could be attributed to a different occurrence, and
// the work would then run twice.

/** One way to start runs manually, with a copyable line for each run. */
export interface Way {
  readonly advice: string;
  readonly lines: readonly string[];
}

type Recorded = Pick<Run, "job" | "occurrence" | "host" | "metadata">;

export function listWays(runs: readonly Recorded[]): Way[] {
  const ways = [
    {
      advice: "To run the job now, add its command, database, and namespace to this line and run it:",
      lines: [...new Set(runs.filter(isCommand).map(commandOf))],
    },
    {
      advice:
        "To run the job now, make this call from a protected route of your app or Worker, with the job's store and namespace. " +
        "Replace work(env, run) with a call to the job's async function. Don't call a scheduled handler, because " +
        "any work it passes to waitUntil would be recorded as successful even if that work fails.",
      lines: [...new Set(runs.filter((run) => !isCommand(run)).map(callOf))],
    },
  ];
  return ways.filter(({ lines }) => lines.length > 0);
}

/** Whether `holdfast run` started this run. That command records its host, PID, and command as metadata. */
function isCommand({ host, metadata }: Recorded): boolean {
  const recorded = Object(metadata) as { host?: unknown; pid?: unknown };
  return recorded.host === host && typeof recorded.pid === "number" && "command" in recorded;
}

function commandOf({ job, occurrence }: Recorded): string {
  return `holdfast run --job ${quoted(job)} --occurrence ${quoted(occurrence)} -- ./the-command`;
}

function callOf({ job, occurrence }: Recorded): string {
  return `await cron.run({ job: ${JSON.stringify(job)}, occurrence: ${JSON.stringify(occurrence)} }, (run) => work(env, run));`;
}

function quoted(text: string): string {
  return /^[\w@%+=:,./-]+$/.test(text) ? text : `'${text.replaceAll("'", "'\\''")}'`;
}
