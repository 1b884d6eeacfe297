import type { OverviewBody } from "../../protocol/index.ts";
import { mayName } from "../accounts/permissions.ts";
import { latestEvents } from "../history/entries.ts";
import { MINUTE_MS, type MinuteStats, minutesAt, statsByMinute, summary } from "../history/minute-stats.ts";
import { readPosition } from "../history/position.ts";
import { catchUp } from "../history/processing.ts";
import type { Handler } from "../instance/context.ts";
import { type TenantContext, tenantContext } from "../instance/tenant.ts";
import type { Principal } from "../options/options.ts";

/**
 * Maximum number of events to count for a prefix-restricted caller. The stored statistics cover all locks, so they
 * can't be shown to such a caller.
 */
const MAX_COUNTED = 10_000;

export const overview: Handler<"overview"> = async (c, { query: { minutes } }) => {
  const context = tenantContext(c);
  const { principal } = c.var;
  await catchUp(context);
  const from = (Math.floor(Date.now() / MINUTE_MS) - minutes + 1) * MINUTE_MS;
  const moments = Array.from({ length: minutes }, (_, i) => from + i * MINUTE_MS);
  const { keepMs } = context.service.options.history;
  const { found, since } = principal.prefixes.includes("")
    ? await countedBefore(context, moments)
    : await countedNow(context, principal, from);
  const answer: OverviewBody = {
    minutes: moments.map((at) => summary(at, found.get(at))),
    complete: keepMs >= minutes * MINUTE_MS && since <= from,
  };
  return c.json(answer, 200);
};

interface Counted {
  readonly found: ReadonlyMap<number, MinuteStats>;
  /** The statistics are complete from this time on. */
  readonly since: number;
}

async function countedBefore(context: TenantContext, moments: readonly number[]): Promise<Counted> {
  const [found, { since, firstAt }] = await Promise.all([minutesAt(context, moments), readPosition(context)]);
  // `firstAt` is set during the initial pass over a long history. Until that pass ends, the latest minutes are missing,
  // so report the statistics as incomplete.
  return { found, since: firstAt > 0 ? Number.POSITIVE_INFINITY : since };
}

async function countedNow(
  { service, db, keys }: TenantContext,
  principal: Principal,
  from: number,
): Promise<Counted> {
  const counted = Math.min(MAX_COUNTED, service.options.history.events);
  const events = await latestEvents(db, keys.events, from, counted);
  const found = statsByMinute(events.filter(({ name }) => mayName(principal, name)));
  return { found, since: events.length < counted ? 0 : (events.at(-1)?.at ?? 0) };
}
