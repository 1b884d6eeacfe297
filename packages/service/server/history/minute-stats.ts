import type { LockEventBody, OverviewBody } from "../../protocol/index.ts";
import { groupBy } from "../arrays.ts";
import type { Command } from "../instance/database.ts";
import { awaitReply, readStored } from "../instance/database.ts";
import type { TenantContext } from "../instance/tenant.ts";

export const MINUTE_MS = 60_000;

type Minute = OverviewBody["minutes"][number];

/** One minute's statistics, in a form that can be summed. */
export interface MinuteStats {
  readonly grants: number;
  readonly contended: number;
  readonly losses: number;
  /** Wait times in ascending order, each with its grant count. */
  readonly waits: readonly (readonly [ms: number, count: number])[];
}

const EMPTY_STATS: MinuteStats = { grants: 0, contended: 0, losses: 0, waits: [] };
/** Beyond this many distinct wait times, the two closest are merged. */
const MAX_WAITS = 32;

export function statsByMinute(events: readonly LockEventBody[]): Map<number, MinuteStats> {
  const minutes = groupBy(events, ({ at }) => Math.floor(at / MINUTE_MS) * MINUTE_MS);
  return new Map([...minutes].map(([at, minuteEvents]) => [at, countEvents(minuteEvents)]));
}

function countEvents(events: readonly LockEventBody[]): MinuteStats {
  const count = (predicate: (event: LockEventBody) => boolean) => events.filter(predicate).length;
  const grants = events.filter(({ type }) => type === "acquired");
  return {
    grants: grants.length,
    contended: count(
      ({ type, waitedMs = 0 }) => type === "timed-out" || (type === "acquired" && waitedMs > 0),
    ),
    losses: count(({ type }) => type === "lost" || type === "expired"),
    waits: mergeWaits(
      grants.flatMap(({ waitedMs }) => (waitedMs === undefined ? [] : [[waitedMs, 1] as const])),
    ),
  };
}

function sum(a: MinuteStats = EMPTY_STATS, b: MinuteStats = EMPTY_STATS): MinuteStats {
  return {
    grants: a.grants + b.grants,
    contended: a.contended + b.contended,
    losses: a.losses + b.losses,
    waits: mergeWaits([...a.waits, ...b.waits]),
  };
}

function mergeWaits(waits: MinuteStats["waits"]): MinuteStats["waits"] {
  const countByMs = new Map<number, number>();
  for (const [ms, count] of waits) countByMs.set(ms, (countByMs.get(ms) ?? 0) + count);
  const sorted = [...countByMs].sort(([a], [b]) => a - b);
  while (sorted.length > MAX_WAITS) {
    const gaps = sorted.slice(1).map(([ms], i) => (ms + 1) / ((sorted[i]?.[0] ?? 0) + 1));
    const closestIndex = gaps.indexOf(Math.min(...gaps));
    const [[, shorterCount] = [0, 0]] = sorted.splice(closestIndex, 1);
    const longerWait = sorted[closestIndex];
    if (longerWait) longerWait[1] += shorterCount;
  }
  return sorted;
}

export function summarizeMinute(at: number, { waits, ...counts }: MinuteStats = EMPTY_STATS): Minute {
  const totalCount = waits.reduce((total, [, count]) => total + count, 0);
  return {
    at,
    ...counts,
    ...(totalCount > 0 && {
      waitP50Ms: waitAtRank(waits, totalCount * 0.5),
      waitP99Ms: waitAtRank(waits, totalCount * 0.99),
    }),
  };
}

/** Uses the nearest-rank method, so the result is an observed wait time. */
function waitAtRank(waits: MinuteStats["waits"], targetRank: number): number {
  let cumulativeCount = 0;
  for (const [ms, count] of waits) {
    cumulativeCount += count;
    if (cumulativeCount >= Math.max(1, Math.ceil(targetRank))) return ms;
  }
  return 0;
}

/** Per-minute statistics are stored in one hash per day, so the overview doesn't have to read 100,000 events. */

export const DAY_MS = 86_400_000;
/** A 24-hour overview spans two days. */
const TTL_MS = 2 * DAY_MS;

export async function readMinuteStats(
  { db: { redis }, keys }: TenantContext,
  minutes: readonly number[],
): Promise<Map<number, MinuteStats>> {
  if (minutes.length === 0) return new Map();
  const days = groupBy(minutes, toDay);
  const pipeline = redis.pipeline();
  for (const [day, dayMinutes] of days) pipeline.hmget(`${keys.minutes}:${day}`, ...dayMinutes.map(String));
  const values = (await awaitReply(pipeline.exec<(string | null)[][]>())).flat();
  return new Map(
    [...days.values()].flat().flatMap((at, i) => {
      const stored = readStored<MinuteStats>(values[i]);
      return stored ? [[at, stored as MinuteStats]] : [];
    }),
  );
}

export async function minuteStatsCommands(
  context: TenantContext,
  events: readonly LockEventBody[],
): Promise<Command[]> {
  const oldest = Date.now() - DAY_MS - MINUTE_MS;
  const newStats = new Map([...statsByMinute(events)].filter(([at]) => at > oldest));
  const storedStats = await readMinuteStats(context, [...newStats.keys()]);
  const serializeMinute = (at: number) => JSON.stringify(sum(storedStats.get(at), newStats.get(at)));
  return [...groupBy([...newStats.keys()], toDay)].flatMap(([day, dayMinutes]) => [
    ["HSET", `${context.keys.minutes}:${day}`, ...dayMinutes.flatMap((at) => [at, serializeMinute(at)])],
    ["PEXPIRE", `${context.keys.minutes}:${day}`, TTL_MS],
  ]);
}

function toDay(at: number): number {
  return Math.floor(at / DAY_MS);
}
