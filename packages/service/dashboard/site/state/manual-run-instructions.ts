import type { Run } from "./job-run-status.ts";

// The service can't start jobs, so the dashboard shows how to start one manually. The instructions always specify the
// occurrence to run. A request that just imitated the scheduler's could be attributed to a different occurrence, and
// the work would then run twice.

/** One way to start runs manually, with a copyable line for each run. */
export interface RunInstructions {
  readonly advice: string;
  readonly lines: readonly string[];
}

type RunInfo = Pick<Run, "job" | "occurrence" | "host" | "metadata">;

export function listRunInstructions(runs: readonly RunInfo[]): RunInstructions[] {
  const instructions = [
    {
      advice: "To run the job now, add its command, database, and namespace to this line and run it:",
      lines: [...new Set(runs.filter(wasStartedByCli).map(formatCliCommand))],
    },
    {
      advice:
        "To run the job now, make this call from a protected route of your app or Worker, with the job's store and namespace. " +
        "Replace work(env, run) with a call to the job's async function. Don't call a scheduled handler, because " +
        "any work it passes to waitUntil would be recorded as successful even if that work fails.",
      lines: [...new Set(runs.filter((run) => !wasStartedByCli(run)).map(formatSdkCall))],
    },
  ];
  return instructions.filter(({ lines }) => lines.length > 0);
}

/** Whether `holdfast run` started this run. That command records its host, PID, and command as metadata. */
function wasStartedByCli({ host, metadata }: RunInfo): boolean {
  const metadataFields = Object(metadata) as { host?: unknown; pid?: unknown };
  return (
    metadataFields.host === host && typeof metadataFields.pid === "number" && "command" in metadataFields
  );
}

function formatCliCommand({ job, occurrence }: RunInfo): string {
  return `holdfast run --job ${shellQuote(job)} --occurrence ${shellQuote(occurrence)} -- ./the-command`;
}

function formatSdkCall({ job, occurrence }: RunInfo): string {
  return `await cron.run({ job: ${JSON.stringify(job)}, occurrence: ${JSON.stringify(occurrence)} }, (run) => work(env, run));`;
}

function shellQuote(text: string): string {
  return /^[\w@%+=:,./-]+$/.test(text) ? text : `'${text.replaceAll("'", "'\\''")}'`;
}
