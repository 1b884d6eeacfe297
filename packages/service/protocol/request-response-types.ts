import type { z } from "@hono/zod-openapi";
import type * as accounts from "./account-schemas.ts";
import type * as acquireSchemas from "./acquire-schemas.ts";
import type * as tasks from "./cron-and-once-schemas.ts";
import type * as history from "./history-schemas.ts";
import type * as inspectSchemas from "./inspect-schemas.ts";
import type * as jobs from "./job-schemas.ts";
import type * as leaseSchemas from "./lease-schemas.ts";
import type * as watchSchemas from "./watch-schemas.ts";

/** Request types are schema inputs, and response types are schema outputs. */

export type AcquireRequest = z.input<typeof acquireSchemas.acquireBody>;
/** Request body for acquiring multiple locks together. */
export type AcquireAllRequest = z.input<typeof acquireSchemas.acquireAllBody>;
/** A lease returned by the service. */
export type LeaseBody = z.output<typeof acquireSchemas.lease>;
/** Response containing a granted lease. */
export type LeaseAnswer = z.output<typeof acquireSchemas.leaseResponse>;
/** Response to a queued acquire request. */
export type QueuedAnswer = z.output<typeof acquireSchemas.queuedResponse>;
/** Request body for extending a lease. */
export type ExtendRequest = z.input<typeof leaseSchemas.extendBody>;
/** Request body for releasing a lease. */
export type ReleaseRequest = z.input<typeof leaseSchemas.releaseBody>;
/** Response to releasing a lease. */
export type ReleaseAnswer = z.output<typeof leaseSchemas.releaseResponse>;
/** Request body for upgrading or downgrading a lease. */
export type ConvertRequest = z.input<typeof leaseSchemas.convertModeBody>;
/** Response to upgrading or downgrading a lease. */
export type ConvertAnswer = z.output<typeof leaseSchemas.convertModeResponse>;
/** Request body for changing a semaphore's permit count. */
export type ResizeRequest = z.input<typeof leaseSchemas.resizeBody>;
/** Request body for extending multiple leases. */
export type ExtendAllRequest = z.input<typeof leaseSchemas.extendAllBody>;
/** Response to extending multiple leases. */
export type ExtendAllAnswer = z.output<typeof leaseSchemas.extendAllResponse>;
/** Request body for releasing multiple leases. */
export type ReleaseAllRequest = z.input<typeof leaseSchemas.releaseAllBody>;
/** Request body for counting down a latch. */
export type CountDownRequest = z.input<typeof leaseSchemas.countDownBody>;
/** Response to counting down a latch. */
export type CountDownAnswer = z.output<typeof leaseSchemas.countDownResponse>;
/** Request body for subscribing to waiter notifications. */
export type WakeUpsRequest = z.input<typeof leaseSchemas.subscribeWakeUpsBody>;
/** Response listing a lock's holders and waiters. */
export type InspectionBody = z.output<typeof inspectSchemas.lockInspectionSchema>;
/** Response listing a quorum's databases. */
export type NodesBody = z.output<typeof inspectSchemas.nodesResponse>;
/** One entry in a lock listing. */
export type LockRow = z.output<typeof inspectSchemas.lockRowSchema>;
/** Response containing one page of locks. */
export type LockPageBody = z.output<typeof inspectSchemas.lockPageResponse>;
/** Response containing lock history events. */
export type HistoryBody = z.output<typeof history.history>;
/** Response containing per-minute lock statistics. */
export type OverviewBody = z.output<typeof history.overviewResponse>;
/** Request body for force releasing a lock. */
export type BreakRequest = z.input<typeof inspectSchemas.forceReleaseBody>;
/** Response to force releasing a lock. */
export type BreakAnswer = z.output<typeof inspectSchemas.forceReleaseResponse>;
/** Request body for starting a job or `once` attempt. */
export type BeginTaskRequest = z.input<typeof tasks.beginBody>;
/** Response indicating whether an attempt started. */
export type BeginTaskAnswer = z.output<typeof tasks.beginResponse>;
/** Request body for recording an attempt's outcome. */
export type FinishTaskRequest = z.input<typeof tasks.finishBody>;
/** Response to recording an attempt's outcome. */
export type FinishTaskAnswer = z.output<typeof tasks.finishResponse>;
/** Request body for reading task records. */
export type LookAtTasksRequest = z.input<typeof tasks.readTasksBody>;
/** Response containing task records. */
export type LookAtTasksAnswer = z.output<typeof tasks.readTasksResponse>;
/** Response containing a job's latest runs. */
export type JobHistoryBody = z.output<typeof jobs.jobHistoryResponse>;
/** Response to allowing an occurrence to run again. */
export type RunAgainAnswer = z.output<typeof jobs.runAgainResponse>;
/** Request body for allowing multiple occurrences to run again. */
export type RunManyAgainRequest = z.input<typeof jobs.bulkRerunBody>;
/** Response to allowing multiple occurrences to run again. */
export type RunManyAgainAnswer = z.output<typeof jobs.bulkRerunResponse>;
/** Response listing locks and jobs that appear stuck. */
export type StuckBody = z.output<typeof history.stuckResponse>;
/** Response containing one page of jobs. */
export type JobPageBody = z.output<typeof jobs.jobPageResponse>;
/** Request body for creating an API key. */
export type CreateKeyRequest = z.input<typeof accounts.createKeyBody>;
/** An API key's details, excluding its secret. */
export type KeyInfo = z.output<typeof accounts.keyInfo>;
/** A new API key, including its secret. */
export type CreatedKey = z.output<typeof accounts.createdKeyResponse>;
/** Response containing the caller's identity and permissions. */
export type Me = z.output<typeof accounts.me>;
/** An audit log entry. */
export type AuditEntry = z.output<typeof accounts.auditEntrySchema>;
/** A lock's holders and waiters, as reported by `POST /v1/watch`. */
export type LockStateBody = z.output<typeof watchSchemas.lockState>;
/** Response from `POST /v1/watch/once`. */
export type LockStatesBody = z.output<typeof watchSchemas.lockStates>;
