import { groupBy } from "@holdfast/sdk/internal";
import type { LockEventBody } from "../../protocol/index.ts";
import { inBackground } from "../background-tasks.ts";
import type { ServiceContext } from "../instance/handler-types.ts";
import { mapPerService } from "../instance/service-state.ts";
import type { TenantContext } from "../instance/tenant-context.ts";
import { tenantContext } from "../instance/tenant-context.ts";
import { EXPIRY_GRACE_MS, findExpiredLeases, MAX_LOCKS_PER_BATCH } from "./expired-leases.ts";
import {
  applyEventsToLeases,
  findUnmatchedLeaseEnds,
  leaseUpdateCommands,
  readTrackedLeases,
} from "./held-leases.ts";
import { storeLatestEvents } from "./latest-events.ts";
import { indexUpdateCommands } from "./lock-name-index.ts";
import { minuteStatsCommands } from "./per-minute-stats.ts";
import {
  type HistoryCheckpoint,
  readCheckpointAndDueLocks,
  saveCheckpoint,
} from "./processing-checkpoint.ts";
import { mayBeTrimmedAfter, readEventsAfter } from "./read-stream-entries.ts";
import { isHistoryIdle, recordActivity, saveIdleSnapshot } from "./skip-reads-without-new-events.ts";
import { type NewEvent, writeEvents } from "./write-events.ts";

/** How many steps a history request waits for. The rest run in the background. */
const MAX_BLOCKING_BATCHES = 2;
const MAX_PROCESSING_MS = 5000;
/** Database requests needed for one step plus the work after the last step. */
const DB_REQUESTS_PER_BATCH = 19;
const PROCESS_INTERVAL_MS = 15_000;

/** Returns whether more events remain. After a failure, the next call resumes processing. */
async function processEventBatches(context: TenantContext, maxBatches: number): Promise<boolean> {
  if (!context.service.options.hasHistory) return false;
  const deadline = Date.now() + MAX_PROCESSING_MS;
  const events: LockEventBody[] = [];
  let hasMore = true;
  try {
    for (
      let i = 0;
      hasMore &&
      i < maxBatches &&
      Date.now() < deadline &&
      context.db.hasRequestBudget(DB_REQUESTS_PER_BATCH);
      i++
    ) {
      const batchResult = await processEventBatch(context);
      if (batchResult.expired.length > 0) await writeEvents(context, batchResult.expired);
      events.push(...batchResult.events);
      hasMore = batchResult.hasMore;
    }
  } finally {
    await storeLatestEvents(context, events).catch(() => {});
  }
  return hasMore;
}

/** Processes as many new events as the request budget allows. Returns whether more remain. */
export async function processHistory(context: TenantContext): Promise<boolean> {
  const hasMore = await processEventBatches(context, Number.POSITIVE_INFINITY);
  // Reset the timer so the next request continues processing. Otherwise processing could fall behind a busy history.
  if (hasMore) getLastCheckTimes(context.service).set(context.tenant ?? "", 0);
  return hasMore;
}

/** Briefly processes new events before the history is shown. Failures are ignored. */
export async function catchUpOnHistory(context: TenantContext): Promise<void> {
  const hasMore = await processEventBatches(context, MAX_BLOCKING_BATCHES).catch(() => false);
  if (hasMore) context.waitUntil(processHistory(context));
}

const getLastCheckTimes = /* @__PURE__ */ mapPerService<number>(1000);

export function processHistoryIfDue(c: ServiceContext): void {
  const context = tenantContext(c);
  if (!c.var.onlyRenews) recordActivity(context);
  else if (isHistoryIdle(context)) return;
  const lastCheckByTenant = getLastCheckTimes(context.service);
  const tenant = context.tenant ?? "";
  const lastCheckAt = lastCheckByTenant.get(tenant);
  const now = Date.now();
  if (lastCheckAt !== undefined && now - lastCheckAt < PROCESS_INTERVAL_MS) return;
  lastCheckByTenant.set(tenant, now);
  // An instance's first request only starts the timer, so short-lived instances do no extra work.
  if (lastCheckAt !== undefined) inBackground(c)(processHistory(context));
}

const EVENTS_PER_BATCH = 1000;

interface EventBatchResult {
  readonly events: readonly LockEventBody[];
  readonly expired: readonly NewEvent[];
  readonly hasMore: boolean;
}

const EMPTY_BATCH_RESULT: EventBatchResult = { events: [], expired: [], hasMore: false };

/** The caller must record the returned `expired` events. */
async function processEventBatch(context: TenantContext): Promise<EventBatchResult> {
  const { service, db, keys } = context;
  const historyLimits = service.options.history;
  const at = Date.now();
  const expiredBefore = at - EXPIRY_GRACE_MS;
  const { position, due, nextDueAt } = await readCheckpointAndDueLocks(
    context,
    expiredBefore,
    MAX_LOCKS_PER_BATCH,
  );
  const eventPage = await readEventsAfter(db, keys.events, position.at, EVENTS_PER_BATCH);
  const { events, lastId, full } = eventPage;
  const eventsByName = groupBy(events, ({ name }) => name);
  const leasesBefore = await readTrackedLeases(context, [...new Set([...due, ...eventsByName.keys()])]);
  const isCaughtUp = lastId === position.at && due.length < MAX_LOCKS_PER_BATCH;
  if (isCaughtUp && saveIdleSnapshot(context, { at, due: leasesBefore, nextDueAt }))
    return EMPTY_BATCH_RESULT;

  const leaseEndByHolder = new Map(position.early.map((leaseEnd) => [leaseEnd.holder, leaseEnd]));
  const leasesAfter = [...leasesBefore].map(
    ([name, leases]) =>
      [name, applyEventsToLeases(leases, eventsByName.get(name) ?? [], leaseEndByHolder)] as const,
  );
  // If the page was full, don't mark any lease as expired. The event that ended the lease may be on a later page.
  const expiryResult = await findExpiredLeases(context, new Map(leasesAfter), full ? 0 : expiredBefore);
  const nextCheckpoint = {
    at: lastId,
    read: position.read + events.length,
    early: findUnmatchedLeaseEnds(leaseEndByHolder),
    ...(await computeStatsStartTime(context, position, eventPage, historyLimits.events)),
  };
  const wasStored = await saveCheckpoint(context, position, nextCheckpoint, historyLimits.keepMs, [
    ...leaseUpdateCommands(context, leasesBefore, expiryResult.holds, historyLimits.keepMs),
    ...(await minuteStatsCommands(context, events)),
    ...indexUpdateCommands(context, events, position.read, historyLimits),
  ]);
  if (!wasStored) return EMPTY_BATCH_RESULT;
  return {
    events,
    expired: expiryResult.expired,
    hasMore: full || expiryResult.hasMore || due.length === MAX_LOCKS_PER_BATCH,
  };
}

/**
 * Computes `since`, the time when the statistics start to be complete. Events before that time were dropped from the
 * history without being processed.
 */
async function computeStatsStartTime(
  { db, keys }: TenantContext,
  { at, since, read, firstAt }: HistoryCheckpoint,
  { events, full }: Awaited<ReturnType<typeof readEventsAfter>>,
  maxEvents: number,
): Promise<Pick<HistoryCheckpoint, "since" | "firstAt">> {
  const [firstEvent] = events;
  const isFirstPass = read === 0 || firstAt > 0;
  if (isFirstPass) {
    const firstEventAt = firstAt || (firstEvent?.at ?? 0);
    if (full) return { since, firstAt: firstEventAt };
    return { since: read + events.length >= maxEvents ? firstEventAt : since, firstAt: 0 };
  }
  const wasTrimmed = full && firstEvent !== undefined && (await mayBeTrimmedAfter(db, keys.events, at));
  return { since: wasTrimmed ? firstEvent.at : since, firstAt };
}
