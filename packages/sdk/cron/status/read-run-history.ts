import type { RunOptions } from "../../core/store/store.ts";
import { checkKnown, checkWhole } from "../../core/validate-arguments.ts";
import type { RunsClientContext } from "../../runs/client-context.ts";
import { newerFormatError } from "../../runs/commands/decode-replies.ts";
import type { RunRecord, TaskRecord } from "../../runs/commands/task-commands.ts";
import { checkJob, TASK_LIMITS } from "../../runs/limits-and-validation.ts";
import { type JobTask, parseOccurrence } from "../schedule/occurrence.ts";
import { toUnnormalizedTask } from "../schedule/unnormalized-names.ts";

export async function readHistory(
  { commands }: RunsClientContext,
  name: string,
  options: { readonly limit?: number } = {},
): Promise<readonly RunRecord[]> {
  const job = checkJob(name);
  const { limit = 50 } = checkKnown(options, ["limit"], "history option");
  checkWhole("limit", limit, 1, TASK_LIMITS.runs.max);
  const { runs } = await commands.history({ job, limit }, {});
  // b1fa972's format stores the job under its unnormalized name.
  const runRecords =
    runs.length > 0 || job === name ? runs : (await commands.history({ job: name, limit }, {})).runs;
  return runRecords.slice(0, limit);
}

export async function readOccurrence(
  clientContext: RunsClientContext,
  job: string,
  occurrence: Date | string,
): Promise<TaskRecord | null> {
  const { id } = parseOccurrence(occurrence, Number.POSITIVE_INFINITY);
  const task = { job: checkJob(job), occurrence: id };
  const occurrenceRecord =
    (await readTaskRecord(clientContext, task)) ??
    (await readTaskRecord(clientContext, toUnnormalizedTask(task, job, occurrence)));
  if (occurrenceRecord?.state === "unknown") throw newerFormatError();
  return occurrenceRecord;
}

export async function readTaskRecord(
  { commands }: RunsClientContext,
  task: JobTask | undefined,
  options: RunOptions = {},
): Promise<TaskRecord | null> {
  if (!task) return null;
  const { records } = await commands.look({ tasks: [task], results: true }, options);
  return records[0] ?? null;
}
