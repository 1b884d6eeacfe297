import type { z } from "@hono/zod-openapi";
import type * as accounts from "./accounts.ts";
import type * as acquiring from "./acquire.ts";
import type * as history from "./history.ts";
import type * as looking from "./inspect.ts";
import type * as jobs from "./jobs.ts";
import type * as holding from "./leases.ts";
import type * as tasks from "./tasks.ts";
import type * as watching from "./watch.ts";

/** Request types are schema inputs, and response types are schema outputs. */

export type AcquireRequest = z.input<typeof acquiring.acquireBody>;
/** Request body for acquiring multiple locks together. */
export type AcquireAllRequest = z.input<typeof acquiring.acquireAllBody>;
/** A lease returned by the service. */
export type LeaseBody = z.output<typeof acquiring.lease>;
/** Response containing a granted lease. */
export type LeaseAnswer = z.output<typeof acquiring.leaseAnswer>;
/** Response to a queued acquire request. */
export type QueuedAnswer = z.output<typeof acquiring.queued>;
/** Request body for extending a lease. */
export type ExtendRequest = z.input<typeof holding.extendBody>;
/** Request body for releasing a lease. */
export type ReleaseRequest = z.input<typeof holding.releaseBody>;
/** Response to releasing a lease. */
export type ReleaseAnswer = z.output<typeof holding.releaseAnswer>;
/** Request body for upgrading or downgrading a lease. */
export type ConvertRequest = z.input<typeof holding.convertBody>;
/** Response to upgrading or downgrading a lease. */
export type ConvertAnswer = z.output<typeof holding.convertAnswer>;
/** Request body for changing a semaphore's permit count. */
export type ResizeRequest = z.input<typeof holding.resizeBody>;
/** Request body for extending multiple leases. */
export type ExtendAllRequest = z.input<typeof holding.extendAllBody>;
/** Response to extending multiple leases. */
export type ExtendAllAnswer = z.output<typeof holding.extendAllAnswer>;
/** Request body for releasing multiple leases. */
export type ReleaseAllRequest = z.input<typeof holding.releaseAllBody>;
/** Request body for counting down a latch. */
export type CountDownRequest = z.input<typeof holding.countDownBody>;
/** Response to counting down a latch. */
export type CountDownAnswer = z.output<typeof holding.countDownAnswer>;
/** Request body for subscribing to waiter notifications. */
export type WakeUpsRequest = z.input<typeof holding.wakeUpsBody>;
/** Response listing a lock's holders and waiters. */
export type InspectionBody = z.output<typeof looking.inspection>;
/** Response listing a quorum's databases. */
export type NodesBody = z.output<typeof looking.nodes>;
/** One entry in a lock listing. */
export type LockRow = z.output<typeof looking.lockRow>;
/** Response containing one page of locks. */
export type LockPageBody = z.output<typeof looking.lockPage>;
/** Response containing lock history events. */
export type HistoryBody = z.output<typeof history.history>;
/** Response containing per-minute lock statistics. */
export type OverviewBody = z.output<typeof history.overview>;
/** Request body for force releasing a lock. */
export type BreakRequest = z.input<typeof looking.breakBody>;
/** Response to force releasing a lock. */
export type BreakAnswer = z.output<typeof looking.breakAnswer>;
/** Request body for starting a job or `once` attempt. */
export type BeginTaskRequest = z.input<typeof tasks.beginBody>;
/** Response indicating whether an attempt started. */
export type BeginTaskAnswer = z.output<typeof tasks.beginAnswer>;
/** Request body for recording an attempt's outcome. */
export type FinishTaskRequest = z.input<typeof tasks.finishBody>;
/** Response to recording an attempt's outcome. */
export type FinishTaskAnswer = z.output<typeof tasks.finishAnswer>;
/** Request body for reading task records. */
export type LookAtTasksRequest = z.input<typeof tasks.lookBody>;
/** Response containing task records. */
export type LookAtTasksAnswer = z.output<typeof tasks.lookAnswer>;
/** Response containing a job's latest runs. */
export type JobHistoryBody = z.output<typeof jobs.jobHistory>;
/** Response to allowing an occurrence to run again. */
export type RunAgainAnswer = z.output<typeof jobs.againAnswer>;
/** Request body for allowing multiple occurrences to run again. */
export type RunManyAgainRequest = z.input<typeof jobs.manyAgainBody>;
/** Response to allowing multiple occurrences to run again. */
export type RunManyAgainAnswer = z.output<typeof jobs.manyAgainAnswer>;
/** Response listing locks and jobs that appear stuck. */
export type StuckBody = z.output<typeof history.stuck>;
/** Response containing one page of jobs. */
export type JobPageBody = z.output<typeof jobs.jobPage>;
/** Request body for creating an API key. */
export type CreateKeyRequest = z.input<typeof accounts.createKeyBody>;
/** An API key's details, excluding its secret. */
export type KeyInfo = z.output<typeof accounts.keyInfo>;
/** A new API key, including its secret. */
export type CreatedKey = z.output<typeof accounts.createdKey>;
/** Response containing the caller's identity and permissions. */
export type Me = z.output<typeof accounts.me>;
/** An audit log entry. */
export type AuditEntry = z.output<typeof accounts.auditEntry>;
/** A lock's holders and waiters, as reported by `POST /v1/watch`. */
export type LockStateBody = z.output<typeof watching.lockState>;
/** Response from `POST /v1/watch/once`. */
export type LockStatesBody = z.output<typeof watching.lockStates>;
