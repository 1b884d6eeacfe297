import { setTimeout as sleep } from "node:timers/promises";
import { type Cron, createCronOver, type JobStatus, type RunRecord } from "@holdfast/sdk/cron";
import { MAX_TIMER_MS } from "@holdfast/sdk/internal";
import { type Command, InvalidArgumentError } from "commander";
import { type ConnectOptions, withConnection } from "../connect.ts";
import { type LockList, listLocksForWatch, scanLocks } from "../list-locks.ts";
import { formatJobs, formatRuns, jobToJson, runToJson } from "../output/jobs.ts";
import { formatLocks, lockToJson } from "../output/locks.ts";
import { print } from "../output/terminal-text.ts";
import { addConnectionOptions, integerParser, parseDurationArg } from "./common-options.ts";

export interface OutputOptions extends ConnectOptions {
  readonly json?: boolean;
  /** The interval in milliseconds; `true` for the default. */
  readonly watch?: number | true;
}

const LS_EXAMPLES = `
Free locks that were held in the last minute are also listed, except with --watch when connected to a lock service.
A once() key is listed only while its call is running.

Examples:
  holdfast ls --prefix invoice: --watch
  holdfast ls --json | jq -r '.locks[] | select(.held) | .name'
`;

export function lsCommand(parent: Command): void {
  const command = parent
    .command("ls")
    .description("list currently and recently held locks")
    .option("--prefix <prefix>", "only list locks whose names start with this prefix", "")
    .addHelpText("after", LS_EXAMPLES);
  addOutputOptions(command).action(async (options: OutputOptions & { readonly prefix: string }) => {
    const listLocks = options.watch === undefined ? scanLocks : listLocksForWatch;
    const toJson = ({ locks, note }: LockList) => ({ locks: locks.map(lockToJson), note });
    const toText = ({ locks, note }: LockList) => formatLocks(locks) + (note ? `\n\n${note}` : "");
    await withConnection(options, ({ locks }) =>
      printOrWatch(options, () => listLocks(locks, options.prefix), toJson, toText),
    );
  });
}

const HISTORY_EXAMPLES = `
Examples:
  holdfast history nightly --limit 10
  holdfast history --json | jq -r '.jobs[] | select(.overdue) | .job'
`;

export function historyCommand(parent: Command): void {
  const command = parent
    .command("history")
    .description("show a job's recent runs, or list every job with its state")
    .argument("[job]", "job name (omit to list all jobs)")
    .option("--limit <n>", "number of runs to show", integerParser(1, 200), 20)
    .option("--prefix <prefix>", "only list jobs whose names start with this prefix", "")
    .addHelpText("after", HISTORY_EXAMPLES);
  addOutputOptions(command).action(
    async (
      job: string | undefined,
      options: OutputOptions & { readonly limit: number; readonly prefix: string },
    ) => {
      const { limit, prefix } = options;
      await withConnection(options, async ({ jobs, locks }) => {
        const cron = createCronOver({ commands: jobs, locks });
        if (job === undefined) {
          const toJson = (jobs: JobStatus[]) => ({ jobs: jobs.map(jobToJson) });
          return printOrWatch(options, () => listAllJobs(cron, prefix), toJson, formatJobs);
        }
        const toJson = (runs: readonly RunRecord[]) => ({ job, runs: runs.map(runToJson) });
        return printOrWatch(options, () => cron.history(job, { limit }), toJson, formatRuns);
      });
    },
  );
}

async function listAllJobs(cron: Cron, prefix: string): Promise<JobStatus[]> {
  const jobsByName = new Map<string, JobStatus>();
  let cursor: string | null = null;
  do {
    const page = await cron.status({ prefix, cursor });
    for (const status of page.jobs) jobsByName.set(status.job, status);
    cursor = page.cursor;
  } while (cursor !== null);
  return [...jobsByName.values()].sort((a, b) => (a.job < b.job ? -1 : 1));
}

const DEFAULT_WATCH_INTERVAL_MS = 2000;
const CLEAR_SCREEN = "\u001b[H\u001b[2J\u001b[3J";

export function addOutputOptions(command: Command): Command {
  return addConnectionOptions(
    command
      .option("--json", "output as JSON")
      .option("--watch [duration]", "refresh the output at this interval (default: 2s)", parseWatchInterval),
  );
}

function parseWatchInterval(text: string): number {
  const intervalMs = parseDurationArg(text);
  if (intervalMs < 100 || intervalMs > MAX_TIMER_MS)
    throw new InvalidArgumentError("Must be between 100ms and 24d.");
  return intervalMs;
}

/**
 * Prints the result of `readResult` once, or repeatedly with `--watch`. JSON is pretty-printed, except that `--watch`
 * prints one line per result.
 */
export async function printOrWatch<T>(
  { json = false, watch }: OutputOptions,
  readResult: () => Promise<T>,
  asJson: (result: T) => object,
  asText: (result: T) => string,
): Promise<void> {
  const shouldPrintOnce = watch === undefined;
  for (;;) {
    const result = await readResult();
    if (json) print(JSON.stringify(asJson(result), undefined, shouldPrintOnce ? 2 : 0));
    else
      print(
        shouldPrintOnce ? asText(result) : `${process.stdout.isTTY ? CLEAR_SCREEN : ""}${asText(result)}\n`,
      );
    if (shouldPrintOnce) return;
    await sleep(watch === true ? DEFAULT_WATCH_INTERVAL_MS : watch);
  }
}
