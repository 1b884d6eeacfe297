export { TASK_LIMITS } from "./check.ts";
export type {
  AttemptEnd,
  BeginAsk,
  BeginReply,
  CronCommands,
  FinishAsk,
  FinishReply,
  JobHistory,
  JobPage,
  Reopened,
  RunRecord,
  SkipReason,
  Task,
  TaskLock,
  TaskRecord,
} from "./commands.ts";
export type {
  CronBackend,
  CronClientOptions,
  CronEvent,
  CronEventListener,
  CronOptions,
  RunEvent,
} from "./context.ts";
export { type Cron, createCron, createCronOver } from "./cron.ts";
export type { Run } from "./job/deliver.ts";
export type { CronRunOptions } from "./job/options.ts";
export type { Outcome } from "./job/outcome.ts";
export { createOnce, createOnceOver, type Once } from "./once/create-once.ts";
export type { OnceOptions } from "./once/options.ts";
export type { OnceOutcome, OnceRun } from "./once/outcome.ts";
export type { Attempt, Backoff } from "./run/plan.ts";
export type { ScheduleDialect } from "./schedule/expression.ts";
export type { StatusOptions, StatusPage } from "./status/list.ts";
export { type Missed, type MissedOptions, missedTimes } from "./status/missed.ts";
export { type JobStatus, jobStatus } from "./status/status.ts";
export { taskLock } from "./store/keys.ts";
export { reopenTask, storeCommands } from "./store/store-commands.ts";
