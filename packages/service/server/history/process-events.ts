import type { LockEventBody } from "../../protocol/index.ts";
import { groupBy } from "../array-helpers.ts";
import { inBackground } from "../background-tasks.ts";
import type { ServiceContext } from "../instance/handler-types.ts";
import { mapPerService } from "../instance/service-state.ts";
import type { TenantContext } from "../instance/tenant-context.ts";
import { tenantContext } from "../instance/tenant-context.ts";
import { EXPIRY_GRACE_MS, findExpiredLeases, MAX_LOCKS_PER_STEP } from "./expired-leases.ts";
import { applyEventsToHolds, findUnmatchedEnds, holdUpdateCommands, readHolds } from "./held-leases.ts";
import { storeLatestEvents } from "./latest-events.ts";
import { indexCommands } from "./lock-name-index.ts";
import { minuteStatsCommands } from "./per-minute-stats.ts";
import { type HistoryPosition, readPositionAndDueLocks, storeStep } from "./processing-checkpoint.ts";
import { eventsAfter, mayBeTrimmedAfter } from "./read-stream-entries.ts";
import { isHistoryIdle, recordActivity, saveIdleSnapshot } from "./skip-idle-reads.ts";
import { type NewEvent, writeEvents } from "./write-events.ts";

/** How many steps a history request waits for. The rest run in the background. */
const MAX_BLOCKING_STEPS = 2;
const MAX_PROCESSING_MS = 5000;
/** Database requests needed for one step plus the work after the last step. */
const REQUESTS_PER_STEP = 19;
const PROCESS_INTERVAL_MS = 15_000;

/** Returns whether more events remain. After a failure, the next call resumes processing. */
async function processSteps(context: TenantContext, maxSteps: number): Promise<boolean> {
  if (!context.service.options.hasHistory) return false;
  const deadline = Date.now() + MAX_PROCESSING_MS;
  const events: LockEventBody[] = [];
  let hasMore = true;
  try {
    for (
      let i = 0;
      hasMore && i < maxSteps && Date.now() < deadline && context.db.hasRequestBudget(REQUESTS_PER_STEP);
      i++
    ) {
      const step = await processStep(context);
      if (step.expired.length > 0) await writeEvents(context, step.expired);
      events.push(...step.events);
      hasMore = step.hasMore;
    }
  } finally {
    await storeLatestEvents(context, events).catch(() => {});
  }
  return hasMore;
}

/** Processes as many new events as the request budget allows. Returns whether more remain. */
export async function processHistory(context: TenantContext): Promise<boolean> {
  const hasMore = await processSteps(context, Number.POSITIVE_INFINITY);
  // Reset the timer so the next request continues processing. Otherwise processing could fall behind a busy history.
  if (hasMore) getLastCheckTimes(context.service).set(context.tenant ?? "", 0);
  return hasMore;
}

/** Briefly processes new events before the history is shown. Failures are ignored. */
export async function catchUpOnHistory(context: TenantContext): Promise<void> {
  const hasMore = await processSteps(context, MAX_BLOCKING_STEPS).catch(() => false);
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

const EVENTS_PER_STEP = 1000;

interface StepResult {
  readonly events: readonly LockEventBody[];
  readonly expired: readonly NewEvent[];
  readonly hasMore: boolean;
}

const EMPTY_STEP: StepResult = { events: [], expired: [], hasMore: false };

/** The caller must record the returned `expired` events. */
async function processStep(context: TenantContext): Promise<StepResult> {
  const { service, db, keys } = context;
  const historyLimits = service.options.history;
  const at = Date.now();
  const expiredBefore = at - EXPIRY_GRACE_MS;
  const { position, due, nextDueAt } = await readPositionAndDueLocks(
    context,
    expiredBefore,
    MAX_LOCKS_PER_STEP,
  );
  const eventPage = await eventsAfter(db, keys.events, position.at, EVENTS_PER_STEP);
  const { events, lastId, full } = eventPage;
  const eventsByName = groupBy(events, ({ name }) => name);
  const holdsBefore = await readHolds(context, [...new Set([...due, ...eventsByName.keys()])]);
  const isCaughtUp = lastId === position.at && due.length < MAX_LOCKS_PER_STEP;
  if (isCaughtUp && saveIdleSnapshot(context, { at, due: holdsBefore, nextDueAt })) return EMPTY_STEP;

  const endByHolder = new Map(position.early.map((leaseEnd) => [leaseEnd.holder, leaseEnd]));
  const holdsAfter = [...holdsBefore].map(
    ([name, holds]) => [name, applyEventsToHolds(holds, eventsByName.get(name) ?? [], endByHolder)] as const,
  );
  // If the page was full, don't mark any lease as expired. The event that ended the lease may be on a later page.
  const expiryResult = await findExpiredLeases(context, new Map(holdsAfter), full ? 0 : expiredBefore);
  const nextPosition = {
    at: lastId,
    read: position.read + events.length,
    early: findUnmatchedEnds(endByHolder),
    ...(await computeCompleteSince(context, position, eventPage, historyLimits.events)),
  };
  const wasStored = await storeStep(context, position, nextPosition, historyLimits.keepMs, [
    ...holdUpdateCommands(context, holdsBefore, expiryResult.holds, historyLimits.keepMs),
    ...(await minuteStatsCommands(context, events)),
    ...indexCommands(context, events, position.read, historyLimits),
  ]);
  if (!wasStored) return EMPTY_STEP;
  return {
    events,
    expired: expiryResult.expired,
    hasMore: full || expiryResult.hasMore || due.length === MAX_LOCKS_PER_STEP,
  };
}

/**
 * Computes `since`, the time when the statistics start to be complete. Events before that time were dropped from the
 * history without being processed.
 */
async function computeCompleteSince(
  { db, keys }: TenantContext,
  { at, since, read, firstAt }: HistoryPosition,
  { events, full }: Awaited<ReturnType<typeof eventsAfter>>,
  maxEvents: number,
): Promise<Pick<HistoryPosition, "since" | "firstAt">> {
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
