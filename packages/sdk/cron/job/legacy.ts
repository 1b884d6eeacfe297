import { hasCode } from "../../core/errors.ts";
import type { RunOptions } from "../../core/index.ts";
import type { Ending } from "../../runs/attempt/plan.ts";
import type { Context } from "../../runs/context.ts";
import { lookUp } from "../status/history.ts";
import type { ParsedRun } from "./parse-run.ts";

/** The Durable Object of builds up to 4bda6a2b has no commands that carry a job's start and end, and says so in these words. */
export function isUnknownToObject(error: unknown): boolean {
  return hasCode(error, "refused") && error.message.includes("which its Durable Object does not understand");
}

/**
 * Returns the ending of this delivery if its occurrence is running, or has succeeded, under the name that builds up to
 * 9f9c896a gave it. `schedule/legacy.ts` finds that name.
 */
export async function findLegacyEnding(
  context: Context,
  { legacy, force }: ParsedRun,
  options: RunOptions,
): Promise<Ending<never> | undefined> {
  const record = await lookUp(context, legacy, options);
  if (record?.state === "running") return { state: "running" };
  if (record?.state !== "succeeded" || force) return undefined;
  const { attempt, endedAt, result, remembered } = record;
  return { state: "succeeded", now: 0, attempt, endedAt: endedAt ?? 0, result, remembered, waited: false };
}
