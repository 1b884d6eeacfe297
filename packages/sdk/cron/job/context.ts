import { carryingDatabase } from "../../runs/attempt/carried.ts";
import { contextWith, type StoreContextOptions } from "../../runs/context.ts";
import { carriedJobCommands, carriesJobs } from "../commands/carried-commands.ts";
import { jobCommands } from "../commands/job-commands.ts";
import { carriedRequests } from "./carried-requests.ts";
import type { JobContext } from "./requests.ts";

/** Options for `createCron`. */
export interface CronOptions extends StoreContextOptions {}

/** Creates a store-backed job context. `maker` is the public function that was called. */
export function storeContext(maker: string, options: CronOptions): JobContext {
  const context = contextWith(maker, options, jobCommands);
  const database = carryingDatabase(context);
  if (!database || !carriesJobs(database.store)) return context;
  const commands = database.namespace.bind((name) => carriedJobCommands(database.store, name, database.emit));
  return { ...context, carriedRequests: (plan) => carriedRequests(context, database, commands, plan) };
}
