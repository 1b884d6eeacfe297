export {
  createOnce,
  createOnceOver,
  type Once,
  type OnceOptions,
  type OnceOutcome,
  type OnceRun,
} from "../once/index.ts";
export type { Attempt, Backoff } from "../runs/attempt/task-plan.ts";
export type {
  CronBackend,
  CronClientOptions,
  CronEvent,
  CronEventListener,
  RunEvent,
} from "../runs/client-context.ts";
export { taskLock } from "../runs/commands/redis-key-names.ts";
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
export type { Closable } from "../runs/graceful-shutdown.ts";
export { TASK_LIMITS } from "../runs/limits-and-validation.ts";
export { reopenTask } from "./commands/job-commands.ts";
export { storeCommands } from "./commands/store-commands.ts";
export { type Cron, createCron, createCronOver } from "./cron.ts";
export type { CronOptions } from "./job/create-context.ts";
export type { Outcome } from "./job/delivery-outcome.ts";
export type { Run } from "./job/handle-delivery.ts";
export type { CronRunOptions } from "./job/run-options.ts";
export type { ScheduleDialect } from "./schedule/parse-expression.ts";
export { type JobStatus, jobStatus } from "./status/compute-job-status.ts";
export type { StatusOptions, StatusPage } from "./status/list-jobs.ts";
export { type Missed, type MissedOptions, missedTimes } from "./status/missed-runs.ts";
export { type StepOptions, type StepRun, step } from "./step/step.ts";
