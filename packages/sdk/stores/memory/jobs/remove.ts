import type { Step } from "../database/database.ts";
import { histories } from "./history.ts";
import { jobs } from "./job.ts";

/** Deletes a job and its history, but keeps its tasks so no occurrence runs twice. */
export function removeJob(step: Step, name: string): boolean {
  const tables = [jobs(step), histories(step)];
  const wasKnown = tables.some((table) => table.get(name) !== undefined);
  for (const table of tables) table.delete(name);
  return wasKnown;
}
