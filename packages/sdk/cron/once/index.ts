export type { CronOptions as CreateOnceOptions } from "../context.ts";
export { createOnce, createOnceOver, type Once } from "./create-once.ts";
export type { OnceOptions, OnceOutcome, OnceRun } from "./options.ts";
