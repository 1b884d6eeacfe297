import type { CommandContext } from "../database/database.ts";
import { jobsTable } from "./job-state.ts";
import { historiesTable } from "./run-history.ts";

/** Deletes a job and its history, but keeps its tasks so no occurrence runs twice. */
export function removeJob(context: CommandContext, jobName: string): boolean {
  const tables = [jobsTable(context), historiesTable(context)];
  const jobExisted = tables.some((table) => table.get(jobName) !== undefined);
  for (const table of tables) table.delete(jobName);
  return jobExisted;
}
