import { taskLock } from "@holdfast/sdk/cron";
import type { LockEventBody, StuckBody } from "../../protocol/index.ts";
import { canAccessName } from "../accounts/permissions.ts";
import { catchUpOnHistory } from "../history/process-events.ts";
import { latestEvents } from "../history/read-stream-entries.ts";
import type { ServiceContext } from "../instance/handler-types.ts";
import { type TenantContext, tenantContext } from "../instance/tenant-context.ts";
import { countUncheckedQueues } from "../inventory/exclude-dead-waiters.ts";
import { withOldestHolders } from "../inventory/inspect-locks.ts";
import { countLiveWaiters, isElectionLock, type LockSnapshot } from "../inventory/lock-snapshot.ts";
import {
  hasFailed,
  JOBS_REFRESH_INTERVALS,
  type JobInventory,
  type JobSnapshot,
  readJobs,
} from "../inventory/read-jobs.ts";
import { type LockInventory, readLocksCached } from "../inventory/read-locks.ts";
import { LOCK_COMPARATORS, toLockRows } from "../locks/list-rows.ts";
import type { Principal } from "../options/options.ts";

const MAX_ROWS_PER_LIST = 10;
const MAX_LOSS_EVENTS_READ = 1000;

/** `GET /v1/stuck`. */
export async function listStuck(c: ServiceContext): Promise<Response> {
  const context = tenantContext(c);
  const { principal } = c.var;
  const [lockInventory, losses] = await Promise.all([
    readLocksCached(context),
    readLostLeases(context, principal),
  ]);
  const [locks, jobInventory] = await Promise.all([
    describeLocks(context, principal, lockInventory),
    readJobs(context, lockInventory.scan, JOBS_REFRESH_INTERVALS.viewer),
  ]);
  return c.json(
    { asOf: Date.now(), locks, losses, jobs: describeJobs(principal, jobInventory) } satisfies StuckBody,
    200,
  );
}

async function describeLocks(
  context: TenantContext,
  principal: Principal,
  lockInventory: LockInventory,
): Promise<StuckBody["locks"]> {
  const visibleLocks = lockInventory.locks.filter(({ name }) => canAccessName(principal, name));
  const contendedLocks = visibleLocks
    .filter((lock) => countLiveWaiters(lock) > 0)
    .sort(LOCK_COMPARATORS.waiting);
  const heldLocks = (await withOldestHolders(context, visibleLocks))
    .filter(({ holder }) => holder !== undefined)
    .sort(LOCK_COMPARATORS.held);
  const topLocks = (locks: readonly LockSnapshot[]) =>
    locks.filter((lock) => !isElectionLock(lock)).slice(0, MAX_ROWS_PER_LIST);
  const [mostWaited, longestHeld] = await Promise.all([
    toLockRows(context, topLocks(contendedLocks)),
    toLockRows(context, topLocks(heldLocks)),
  ]);
  const waiting = contendedLocks.reduce((sum, lock) => sum + countLiveWaiters(lock), 0);
  const { complete, readAt, scannedAt } = lockInventory;
  const uncheckedQueues = countUncheckedQueues(visibleLocks);
  return {
    total: visibleLocks.length,
    waiting,
    uncheckedQueues,
    mostWaited,
    longestHeld,
    complete,
    readAt,
    scannedAt,
  };
}

async function readLostLeases(context: TenantContext, principal: Principal): Promise<LockEventBody[]> {
  await catchUpOnHistory(context);
  const lossEvents = await latestEvents(context.db, context.keys.latestLosses, 0, MAX_LOSS_EVENTS_READ);
  return lossEvents.filter(({ name }) => canAccessName(principal, name)).slice(0, MAX_ROWS_PER_LIST);
}

function describeJobs(principal: Principal, { jobs, complete, readAt }: JobInventory): StuckBody["jobs"] {
  const visibleJobs = jobs.filter((job) => canAccessJob(principal, job));
  const problemJobs = visibleJobs.filter((job) => job.overdue || hasFailed(job));
  const lastHealthyAt = ({ lastSucceededAt, startedAt }: JobSnapshot) => lastSucceededAt ?? startedAt ?? 0;
  problemJobs.sort((a, b) => lastHealthyAt(a) - lastHealthyAt(b) || (a.job < b.job ? -1 : 1));
  const worst = problemJobs.slice(0, MAX_ROWS_PER_LIST).map(({ checkAt: _, ...job }) => job);
  return { total: visibleJobs.length, inTrouble: problemJobs.length, worst, complete, readAt };
}

export function canAccessJob(principal: Principal, { job }: JobSnapshot): boolean {
  return canAccessName(principal, taskLock({ job, occurrence: "" }));
}
