import type { z } from "@hono/zod-openapi";
import type * as accounts from "./accounts.ts";
import type * as acquiring from "./acquiring.ts";
import type * as history from "./history.ts";
import type * as holding from "./holding.ts";
import type * as jobs from "./jobs.ts";
import type * as looking from "./looking.ts";
import type * as tasks from "./tasks.ts";
import type * as watching from "./watching.ts";

/** Types of the bodies: requests as a client writes them, responses as it reads them. */

export type AcquireRequest = z.input<typeof acquiring.acquireBody>;
/** The body of a request for several names at once. */
export type AcquireAllRequest = z.input<typeof acquiring.acquireAllBody>;
/** A lease, as responses describe it. */
export type LeaseBody = z.output<typeof acquiring.lease>;
/** The response to a request that was granted a lease. */
export type LeaseAnswer = z.output<typeof acquiring.leaseAnswer>;
/** The response to a request that waits in the queue. */
export type QueuedAnswer = z.output<typeof acquiring.queued>;
/** The body of a request that extends a lease. */
export type ExtendRequest = z.input<typeof holding.extendBody>;
/** The body of a request that releases a lease. */
export type ReleaseRequest = z.input<typeof holding.releaseBody>;
/** The response to a release. */
export type ReleaseAnswer = z.output<typeof holding.releaseAnswer>;
/** The body of a request that upgrades or downgrades a lease. */
export type ConvertRequest = z.input<typeof holding.convertBody>;
/** The response to an upgrade or a downgrade. */
export type ConvertAnswer = z.output<typeof holding.convertAnswer>;
/** The body of a request that changes the permits of a semaphore. */
export type ResizeRequest = z.input<typeof holding.resizeBody>;
/** The body of a request that extends several leases. */
export type ExtendAllRequest = z.input<typeof holding.extendAllBody>;
/** The response to extending several leases. */
export type ExtendAllAnswer = z.output<typeof holding.extendAllAnswer>;
/** The body of a request that releases several leases. */
export type ReleaseAllRequest = z.input<typeof holding.releaseAllBody>;
/** The body of a request that counts a latch down. */
export type CountDownRequest = z.input<typeof holding.countDownBody>;
/** The response to counting a latch down. */
export type CountDownAnswer = z.output<typeof holding.countDownAnswer>;
/** The body of a request for a stream of wake-ups. */
export type WakeUpsRequest = z.input<typeof holding.wakeUpsBody>;
/** The response that shows the holders and waiters of a lock. */
export type InspectionBody = z.output<typeof looking.inspection>;
/** The response that shows the databases of a quorum. */
export type NodesBody = z.output<typeof looking.nodes>;
/** One lock in a list of locks. */
export type LockRow = z.output<typeof looking.lockRow>;
/** The response with one page of locks. */
export type LockPageBody = z.output<typeof looking.lockPage>;
/** The response with events of the history. */
export type HistoryBody = z.output<typeof history.history>;
/** The response with the service's overview. */
export type OverviewBody = z.output<typeof history.overview>;
/** The body of a request that ends other holders' leases by force. */
export type BreakRequest = z.input<typeof looking.breakBody>;
/** The response to ending leases by force. */
export type BreakAnswer = z.output<typeof looking.breakAnswer>;
/** The body of a request that begins an attempt of a job or of `once`. */
export type BeginTaskRequest = z.input<typeof tasks.beginBody>;
/** The response that says whether an attempt has begun. */
export type BeginTaskAnswer = z.output<typeof tasks.beginAnswer>;
/** The body of a request that records the end of an attempt. */
export type FinishTaskRequest = z.input<typeof tasks.finishBody>;
/** The response to the end of an attempt. */
export type FinishTaskAnswer = z.output<typeof tasks.finishAnswer>;
/** The body of a request for the records of tasks. */
export type LookAtTasksRequest = z.input<typeof tasks.lookBody>;
/** The response with the records of tasks. */
export type LookAtTasksAnswer = z.output<typeof tasks.lookAnswer>;
/** The response with the latest runs of a job. */
export type JobHistoryBody = z.output<typeof jobs.jobHistory>;
/** The response to letting an occurrence run again. */
export type RunAgainAnswer = z.output<typeof jobs.againAnswer>;
/** The body of a request that lets several occurrences run again. */
export type RunManyAgainRequest = z.input<typeof jobs.manyAgainBody>;
/** The response to letting several occurrences run again. */
export type RunManyAgainAnswer = z.output<typeof jobs.manyAgainAnswer>;
/** The response that lists what seems stuck. */
export type StuckBody = z.output<typeof history.stuck>;
/** The response with one page of jobs. */
export type JobPageBody = z.output<typeof jobs.jobPage>;
/** The body of a request that creates an API key. */
export type CreateKeyRequest = z.input<typeof accounts.createKeyBody>;
/** The description of an API key, without its secret. */
export type KeyInfo = z.output<typeof accounts.keyInfo>;
/** A new API key, with its secret. */
export type CreatedKey = z.output<typeof accounts.createdKey>;
/** The response that tells callers who they are and what they may do. */
export type Me = z.output<typeof accounts.me>;
/** One entry of the audit log. */
export type AuditEntry = z.output<typeof accounts.auditEntry>;
/** Who holds a lock and who waits for it, as `POST /v1/watch` reports it. */
export type LockStateBody = z.output<typeof watching.lockState>;
/** The response of `POST /v1/watch/once`. */
export type LockStatesBody = z.output<typeof watching.lockStates>;
