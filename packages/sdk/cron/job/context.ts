import { type Context, contextWith, type StoreContextOptions } from "../../runs/context.ts";
import { jobCommands } from "../commands/job-commands.ts";

/** The options of `createCron`. */
export interface CronOptions extends StoreContextOptions {}

/** The context of jobs over a store. `maker` is the public function that was called. */
export function storeContext(maker: string, options: CronOptions): Context {
  return contextWith(maker, options, jobCommands);
}
