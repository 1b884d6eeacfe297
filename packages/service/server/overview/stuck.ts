import { taskLock } from "@holdfast/sdk/cron";
import type { LockEventBody, StuckBody } from "../../protocol/index.ts";
import { mayName } from "../accounts/permissions.ts";
import { latestEvents } from "../history/entries.ts";
import { catchUp } from "../history/processing.ts";
import type { ServiceContext } from "../instance/context.ts";
import { type TenantContext, tenantContext } from "../instance/tenant.ts";
import { type AllJobs, hasFailed, JOBS_PACE, readJobs, type SeenJob } from "../inventory/jobs.ts";
import { isLeadership, liveWaiters, type SeenLock } from "../inventory/lock-snapshot.ts";
import { type AllLocks, viewLocks } from "../inventory/locks.ts";
import { countUncheckedQueues } from "../inventory/queues.ts";
import { ORDERS, toRows } from "../locks/list-rows.ts";
import type { Principal } from "../options/options.ts";

const MAX_SHOWN = 10;
const MAX_LOSSES = 1000;

/** `GET /v1/stuck`. */
export async function stuck(c: ServiceContext): Promise<Response> {
  const context = tenantContext(c);
  const { principal } = c.var;
  const [allLocks, losses] = await Promise.all([viewLocks(context), readLosses(context, principal)]);
  const [locks, allJobs] = await Promise.all([
    describeLocks(context, principal, allLocks),
    readJobs(context, allLocks.scan, JOBS_PACE.viewer),
  ]);
  return c.json(
    { asOf: Date.now(), locks, losses, jobs: describeJobs(principal, allJobs) } satisfies StuckBody,
    200,
  );
}

async function describeLocks(
  context: TenantContext,
  principal: Principal,
  all: AllLocks,
): Promise<StuckBody["locks"]> {
  const mine = all.locks.filter(({ name }) => mayName(principal, name));
  const waitedFor = mine.filter((lock) => liveWaiters(lock) > 0).sort(ORDERS.waiting);
  const held = mine.filter(({ holder }) => holder !== undefined).sort(ORDERS.held);
  const first = (locks: readonly SeenLock[]) =>
    locks.filter((lock) => !isLeadership(lock)).slice(0, MAX_SHOWN);
  const [mostWaited, longestHeld] = await Promise.all([
    toRows(context, first(waitedFor)),
    toRows(context, first(held)),
  ]);
  const waiting = waitedFor.reduce((sum, lock) => sum + liveWaiters(lock), 0);
  const { complete, readAt, scannedAt } = all;
  const uncheckedQueues = countUncheckedQueues(mine);
  return {
    total: mine.length,
    waiting,
    uncheckedQueues,
    mostWaited,
    longestHeld,
    complete,
    readAt,
    scannedAt,
  };
}

async function readLosses(context: TenantContext, principal: Principal): Promise<LockEventBody[]> {
  await catchUp(context);
  const losses = await latestEvents(context.db, context.keys.latestLosses, 0, MAX_LOSSES);
  return losses.filter(({ name }) => mayName(principal, name)).slice(0, MAX_SHOWN);
}

function describeJobs(principal: Principal, { jobs, complete, readAt }: AllJobs): StuckBody["jobs"] {
  const mine = jobs.filter((job) => maySeeJob(principal, job));
  const inTrouble = mine.filter((job) => job.overdue || hasFailed(job));
  const lastWellAt = ({ lastSucceededAt, startedAt }: SeenJob) => lastSucceededAt ?? startedAt ?? 0;
  inTrouble.sort((a, b) => lastWellAt(a) - lastWellAt(b) || (a.job < b.job ? -1 : 1));
  const worst = inTrouble.slice(0, MAX_SHOWN).map(({ checkAt: _, ...job }) => job);
  return { total: mine.length, inTrouble: inTrouble.length, worst, complete, readAt };
}

export function maySeeJob(principal: Principal, { job }: SeenJob): boolean {
  return mayName(principal, taskLock({ job, occurrence: "" }));
}
