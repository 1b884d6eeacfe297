import { findPiggybackDatabase } from "../../runs/attempt/combined-requests.ts";
import { createStoreContext, type StoreContextOptions } from "../../runs/context.ts";
import { combinedJobCommands, supportsCombinedJobs } from "../commands/combined-commands.ts";
import { jobCommands } from "../commands/job-commands.ts";
import { combinedRequests } from "./combined-requests.ts";
import type { JobContext } from "./requests.ts";

/** Options for `createCron`. */
export interface CronOptions extends StoreContextOptions {}

/** `apiName` is the public function that was called. */
export function createJobContext(apiName: string, options: CronOptions): JobContext {
  const context = createStoreContext(apiName, options, jobCommands);
  const database = findPiggybackDatabase(context);
  if (!database || !supportsCombinedJobs(database.store)) return context;
  const commands = database.namespace.bind((name) =>
    combinedJobCommands(database.store, name, database.emit),
  );
  return { ...context, combinedRequests: (plan) => combinedRequests(context, database, commands, plan) };
}
