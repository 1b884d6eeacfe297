import type { RunOptions } from "../../core/index.ts";
import type { Ending } from "../../runs/attempt/plan.ts";
import type { Context } from "../../runs/context.ts";
import { lookUp } from "../status/history.ts";
import type { ParsedRun } from "./parse-run.ts";

// Only for runs that builds up to 9f9c896a stored under another name. `schedule/legacy.ts` finds that name.

/** Returns the ending of this delivery if its occurrence is running, or has succeeded, under its legacy name. */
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
