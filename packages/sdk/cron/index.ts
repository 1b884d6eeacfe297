export {
  createOnce,
  createOnceOver,
  type Once,
  type OnceOptions,
  type OnceOutcome,
  type OnceRun,
} from "../once/index.ts";
export type { Attempt, Backoff } from "../runs/attempt/plan.ts";
export type { Closable } from "../runs/closing.ts";
export { taskLock } from "../runs/commands/keys.ts";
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
} from "../runs/commands/task-commands.ts";
export type {
  CronBackend,
  CronClientOptions,
  CronEvent,
  CronEventListener,
  RunEvent,
} from "../runs/context.ts";
export { TASK_LIMITS } from "../runs/validate.ts";
export { reopenTask } from "./commands/job-commands.ts";
export { storeCommands } from "./commands/store-commands.ts";
export { type Cron, createCron, createCronOver } from "./cron.ts";
export type { CronOptions } from "./job/context.ts";
export type { Run } from "./job/handle-delivery.ts";
export type { CronRunOptions } from "./job/options.ts";
export type { Outcome } from "./job/outcome.ts";
export type { ScheduleDialect } from "./schedule/expression.ts";
export type { StatusOptions, StatusPage } from "./status/list.ts";
export { type Missed, type MissedOptions, missedTimes } from "./status/missed.ts";
export { type JobStatus, jobStatus } from "./status/status.ts";
