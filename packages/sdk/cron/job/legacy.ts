import { hasCode } from "../../core/errors.ts";
import type { RunOptions } from "../../core/index.ts";
import type { TaskRunResult } from "../../runs/attempt/task-plan.ts";
import type { RunsClientContext } from "../../runs/client-context.ts";
import { readTaskRecord } from "../status/read-run-history.ts";
import type { ParsedRunOptions } from "./parse-run-options.ts";

/** Durable Objects up to prerelease 6 reject the combined lock and job commands with this message. */
export function isUnsupportedCommand(error: unknown): boolean {
  return hasCode(error, "refused") && error.message.includes("which its Durable Object does not understand");
}

/**
 * Returns this delivery's result if the occurrence is running or succeeded under the name used by builds up to
 * prerelease 3. `schedule/legacy.ts` computes that name.
 */
export async function findLegacyResult(
  context: RunsClientContext,
  { legacy: legacyTask, force }: ParsedRunOptions,
  options: RunOptions,
): Promise<TaskRunResult<never> | undefined> {
  const legacyTaskRecord = await readTaskRecord(context, legacyTask, options);
  if (legacyTaskRecord?.state === "running") return { state: "running" };
  if (legacyTaskRecord?.state !== "succeeded" || force) return undefined;
  const { attempt, endedAt, result, remembered } = legacyTaskRecord;
  return { state: "succeeded", now: 0, attempt, endedAt: endedAt ?? 0, result, remembered, waited: false };
}
