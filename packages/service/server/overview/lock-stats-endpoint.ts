import type { OverviewBody } from "../../protocol/index.ts";
import { canAccessName } from "../accounts/permissions.ts";
import {
  MINUTE_MS,
  type MinuteStats,
  readMinuteStats,
  statsByMinute,
  summarizeMinute,
} from "../history/per-minute-stats.ts";
import { catchUpOnHistory } from "../history/process-events.ts";
import { readCheckpoint } from "../history/processing-checkpoint.ts";
import { latestEvents } from "../history/read-stream-entries.ts";
import type { Handler } from "../instance/handler-types.ts";
import { type TenantContext, tenantContext } from "../instance/tenant-context.ts";
import type { Principal } from "../options/options.ts";

/**
 * Maximum number of events to count for a prefix-restricted caller. The stored statistics cover all locks, so they
 * can't be shown to such a caller.
 */
const MAX_COUNTED_EVENTS = 10_000;

export const getOverview: Handler<"overview"> = async (c, { query: { minutes } }) => {
  const context = tenantContext(c);
  const { principal } = c.var;
  await catchUpOnHistory(context);
  const periodStart = (Math.floor(Date.now() / MINUTE_MS) - minutes + 1) * MINUTE_MS;
  const minuteStartTimes = Array.from({ length: minutes }, (_, i) => periodStart + i * MINUTE_MS);
  const { keepMs } = context.service.options.history;
  const { found, since } = principal.prefixes.includes("")
    ? await readStoredStats(context, minuteStartTimes)
    : await computeStatsFromEvents(context, principal, periodStart);
  const response: OverviewBody = {
    minutes: minuteStartTimes.map((at) => summarizeMinute(at, found.get(at))),
    complete: keepMs >= minutes * MINUTE_MS && since <= periodStart,
  };
  return c.json(response, 200);
};

interface StatsResult {
  readonly found: ReadonlyMap<number, MinuteStats>;
  /** The statistics are complete from this time on. */
  readonly since: number;
}

async function readStoredStats(
  context: TenantContext,
  minuteStartTimes: readonly number[],
): Promise<StatsResult> {
  const [found, { since, firstAt }] = await Promise.all([
    readMinuteStats(context, minuteStartTimes),
    readCheckpoint(context),
  ]);
  // `firstAt` is set during the initial pass over a long history. Until that pass ends, the latest minutes are missing,
  // so report the statistics as incomplete.
  return { found, since: firstAt > 0 ? Number.POSITIVE_INFINITY : since };
}

async function computeStatsFromEvents(
  { service, db, keys }: TenantContext,
  principal: Principal,
  periodStart: number,
): Promise<StatsResult> {
  const maxEvents = Math.min(MAX_COUNTED_EVENTS, service.options.history.events);
  const events = await latestEvents(db, keys.events, periodStart, maxEvents);
  const found = statsByMinute(events.filter(({ name }) => canAccessName(principal, name)));
  return { found, since: events.length < maxEvents ? 0 : (events.at(-1)?.at ?? 0) };
}
