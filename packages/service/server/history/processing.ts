import type { LockEventBody } from "../../protocol/index.ts";
import { grouped } from "../arrays.ts";
import { inBackground } from "../background.ts";
import type { ServiceContext } from "../instance/context.ts";
import { mapPerService } from "../instance/service.ts";
import type { TenantContext } from "../instance/tenant.ts";
import { tenantContext } from "../instance/tenant.ts";
import { eventsAfter, isForgotten } from "./entries.ts";
import { findExpired, GRACE_MS, MAX_DUE } from "./expiries.ts";
import { earlyEnds, heldAfter, holdsCommands, readHolds } from "./held-leases.ts";
import { keepLatest } from "./latest-events.ts";
import { minutesCommands } from "./minute-stats.ts";
import { indexCommands } from "./name-index.ts";
import { type Position, positionAndDue, storeStep } from "./position.ts";
import { isQuiet, keepReading, noteActivity } from "./skip-reads.ts";
import { type NewEvent, writeEvents } from "./write-events.ts";

/** How many steps a history request waits for. The rest run in the background. */
const STEPS_WAITED_FOR = 2;
const MAX_MS = 5000;
/** Database requests needed for one step plus the work after the last step. */
const STEP_REQUESTS = 19;
const EVERY_MS = 15_000;

/** Returns whether more events remain. After a failure, the next call resumes processing. */
async function processSteps(context: TenantContext, steps: number): Promise<boolean> {
  if (!context.service.options.hasHistory) return false;
  const until = Date.now() + MAX_MS;
  const events: LockEventBody[] = [];
  let more = true;
  try {
    for (let i = 0; more && i < steps && Date.now() < until && context.db.hasRequests(STEP_REQUESTS); i++) {
      const found = await processStep(context);
      if (found.expired.length > 0) await writeEvents(context, found.expired);
      events.push(...found.events);
      more = found.more;
    }
  } finally {
    await keepLatest(context, events).catch(() => {});
  }
  return more;
}

/** Processes as many new events as the request budget allows. Returns whether more remain. */
export async function processHistory(context: TenantContext): Promise<boolean> {
  const more = await processSteps(context, Number.POSITIVE_INFINITY);
  // Reset the timer so the next request continues processing. Otherwise processing could fall behind a busy history.
  if (more) lastChecks(context.service).set(context.tenant ?? "", 0);
  return more;
}

/** Briefly processes new events before the history is shown. Failures are ignored. */
export async function catchUp(context: TenantContext): Promise<void> {
  const more = await processSteps(context, STEPS_WAITED_FOR).catch(() => false);
  if (more) context.waitUntil(processHistory(context));
}

const lastChecks = /* @__PURE__ */ mapPerService<number>(1000);

export function processSometimes(c: ServiceContext): void {
  const context = tenantContext(c);
  if (!c.var.onlyRenews) noteActivity(context);
  else if (isQuiet(context)) return;
  const known = lastChecks(context.service);
  const tenant = context.tenant ?? "";
  const last = known.get(tenant);
  const now = Date.now();
  if (last !== undefined && now - last < EVERY_MS) return;
  known.set(tenant, now);
  // An instance's first request only starts the timer, so short-lived instances do no extra work.
  if (last !== undefined) inBackground(c)(processHistory(context));
}

const EVENTS_PER_STEP = 1000;

interface Step {
  readonly events: readonly LockEventBody[];
  readonly expired: readonly NewEvent[];
  readonly more: boolean;
}

const NOTHING: Step = { events: [], expired: [], more: false };

/** The caller must record the returned `expired` events. */
async function processStep(context: TenantContext): Promise<Step> {
  const { service, db, keys } = context;
  const bounds = service.options.history;
  const at = Date.now();
  const expiredBefore = at - GRACE_MS;
  const { position, due, nextDueAt } = await positionAndDue(context, expiredBefore, MAX_DUE);
  const step = await eventsAfter(db, keys.events, position.at, EVENTS_PER_STEP);
  const { events, last, full } = step;
  const byName = grouped(events, ({ name }) => name);
  const before = await readHolds(context, [...new Set([...due, ...byName.keys()])]);
  const hasSeenAll = last === position.at && due.length < MAX_DUE;
  if (hasSeenAll && keepReading(context, { at, due: before, nextDueAt })) return NOTHING;

  const ended = new Map(position.early.map((end) => [end.holder, end]));
  const after = [...before].map(
    ([name, holds]) => [name, heldAfter(holds, byName.get(name) ?? [], ended)] as const,
  );
  // If the page was full, don't mark any lease as expired. The event that ended the lease may be on a later page.
  const endings = await findExpired(context, new Map(after), full ? 0 : expiredBefore);
  const to = {
    at: last,
    read: position.read + events.length,
    early: earlyEnds(ended),
    ...(await completeness(context, position, step, bounds.events)),
  };
  const stored = await storeStep(context, position, to, bounds.keepMs, [
    ...holdsCommands(context, before, endings.holds, bounds.keepMs),
    ...(await minutesCommands(context, events)),
    ...indexCommands(context, events, position.read, bounds),
  ]);
  if (!stored) return NOTHING;
  return { events, expired: endings.expired, more: full || endings.more || due.length === MAX_DUE };
}

/**
 * Computes `since`, the time when the statistics start to be complete. Events before that time were dropped from the
 * history without being processed.
 */
async function completeness(
  { db, keys }: TenantContext,
  { at, since, read, firstAt }: Position,
  { events, full }: Awaited<ReturnType<typeof eventsAfter>>,
  max: number,
): Promise<Pick<Position, "since" | "firstAt">> {
  const [first] = events;
  const isFirstTime = read === 0 || firstAt > 0;
  if (isFirstTime) {
    const begun = firstAt || (first?.at ?? 0);
    if (full) return { since, firstAt: begun };
    return { since: read + events.length >= max ? begun : since, firstAt: 0 };
  }
  const isCut = full && first !== undefined && (await isForgotten(db, keys.events, at));
  return { since: isCut ? first.at : since, firstAt };
}
