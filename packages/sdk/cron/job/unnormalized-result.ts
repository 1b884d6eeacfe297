import type { RunOptions } from "../../core/index.ts";
import type { TaskRunResult } from "../../runs/attempt/task-plan.ts";
import type { RunsClientContext } from "../../runs/client-context.ts";
import { readTaskRecord } from "../status/read-run-history.ts";
import type { ParsedRunOptions } from "./parse-run-options.ts";

/**
 * Returns this delivery's result if the occurrence is running or succeeded under its unnormalized name. See
 * `schedule/unnormalized-names.ts`.
 */
export async function findUnnormalizedResult(
  context: RunsClientContext,
  { unnormalizedTask, force }: ParsedRunOptions,
  options: RunOptions,
): Promise<TaskRunResult<never> | undefined> {
  const record = await readTaskRecord(context, unnormalizedTask, options);
  if (record?.state === "running") return { state: "running" };
  if (record?.state !== "succeeded" || force) return undefined;
  const { attempt, endedAt, result, remembered } = record;
  return { state: "succeeded", now: 0, attempt, endedAt: endedAt ?? 0, result, remembered, waited: false };
}
