import { expect } from "vitest";
import { createCron, type Run } from "../../../packages/sdk/cron/index.ts";
import { MINUTE_MS } from "../../../packages/sdk/runs/limits-and-validation.ts";
import { memoryStore } from "../../../packages/sdk/stores/memory/index.ts";
import { throwing } from "../client-helpers.ts";
import { sleepUntil } from "../schedule/virtual-time-helpers.ts";

export type Job = (run: Run) => Promise<unknown>;

export const pass = (ms: number) => sleepUntil(Date.now() + ms);
export const hang = () => new Promise<never>(() => {});
export const decline = throwing("declined");
/** The record of a run that failed with `decline`'s error, and left this step unfinished. */
export const declined = (name: string) => ({
  state: "failed",
  error: expect.stringMatching(`^1 step didn't finish \\("${name}"\\): Error: declined`),
});

/** Drops a promise as a Worker does. Vitest would fail the test for its unhandled rejection. */
export const drop = (promise: Promise<unknown>) => void promise.catch(() => {});

/** Runs the job with a one-minute time limit, and returns its history entry. */
export async function recordOf(job: Job) {
  const cron = createCron({ store: memoryStore() });
  await cron.run({ job: "billing", occurrence: "1", lockAtMostForMs: MINUTE_MS }, job).catch(() => {});
  return (await cron.history("billing"))[0];
}
