import { groupBy } from "@holdfast/sdk/internal";
import type { LockEventBody, OverviewBody } from "../../protocol/index.ts";
import type { Command } from "../instance/database-replies.ts";
import { awaitReply, readStoredObject } from "../instance/database-replies.ts";
import type { TenantContext } from "../instance/tenant-context.ts";
import { isNewLoss } from "./lost-leases.ts";

export const MINUTE_MS = 60_000;

type MinuteSummary = OverviewBody["minutes"][number];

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
const MAX_DISTINCT_WAIT_TIMES = 32;

export function statsByMinute(events: readonly LockEventBody[]): Map<number, MinuteStats> {
  const eventsByMinute = groupBy(events, ({ at }) => Math.floor(at / MINUTE_MS) * MINUTE_MS);
  return new Map([...eventsByMinute].map(([at, minuteEvents]) => [at, countEvents(minuteEvents)]));
}

function countEvents(events: readonly LockEventBody[]): MinuteStats {
  const countMatching = (predicate: (event: LockEventBody) => boolean) => events.filter(predicate).length;
  const grants = events.filter(({ type }) => type === "acquired");
  return {
    grants: grants.length,
    contended: countMatching(
      ({ type, waitedMs = 0 }) => type === "timed-out" || (type === "acquired" && waitedMs > 0),
    ),
    losses: countMatching(isNewLoss),
    waits: mergeWaits(
      grants.flatMap(({ waitedMs }) => (waitedMs === undefined ? [] : [[waitedMs, 1] as const])),
    ),
  };
}

function addStats(a: MinuteStats = EMPTY_STATS, b: MinuteStats = EMPTY_STATS): MinuteStats {
  return {
    grants: a.grants + b.grants,
    contended: a.contended + b.contended,
    losses: a.losses + b.losses,
    waits: mergeWaits([...a.waits, ...b.waits]),
  };
}

function mergeWaits(waits: MinuteStats["waits"]): MinuteStats["waits"] {
  const countByWaitMs = new Map<number, number>();
  for (const [ms, count] of waits) countByWaitMs.set(ms, (countByWaitMs.get(ms) ?? 0) + count);
  const sortedWaits = [...countByWaitMs].sort(([a], [b]) => a - b);
  while (sortedWaits.length > MAX_DISTINCT_WAIT_TIMES) {
    const gapRatios = sortedWaits.slice(1).map(([ms], i) => (ms + 1) / ((sortedWaits[i]?.[0] ?? 0) + 1));
    const closestIndex = gapRatios.indexOf(Math.min(...gapRatios));
    const [[, shorterWaitCount] = [0, 0]] = sortedWaits.splice(closestIndex, 1);
    const longerWait = sortedWaits[closestIndex];
    if (longerWait) longerWait[1] += shorterWaitCount;
  }
  return sortedWaits;
}

export function summarizeMinute(at: number, { waits, ...counts }: MinuteStats = EMPTY_STATS): MinuteSummary {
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
const STATS_TTL_MS = 2 * DAY_MS;

export async function readMinuteStats(
  { db: { redis }, keys }: TenantContext,
  minuteStartTimes: readonly number[],
): Promise<Map<number, MinuteStats>> {
  if (minuteStartTimes.length === 0) return new Map();
  const minutesByDay = groupBy(minuteStartTimes, toEpochDay);
  const pipeline = redis.pipeline();
  for (const [day, minutesInDay] of minutesByDay)
    pipeline.hmget(`${keys.minutes}:${day}`, ...minutesInDay.map(String));
  const encodedStats = (await awaitReply(pipeline.exec<(string | null)[][]>())).flat();
  return new Map(
    [...minutesByDay.values()].flat().flatMap((at, i) => {
      const storedStats = readStoredObject<MinuteStats>(encodedStats[i]);
      return storedStats ? [[at, storedStats as MinuteStats]] : [];
    }),
  );
}

export async function minuteStatsCommands(
  context: TenantContext,
  events: readonly LockEventBody[],
): Promise<Command[]> {
  const cutoffAt = Date.now() - DAY_MS - MINUTE_MS;
  const newStats = new Map([...statsByMinute(events)].filter(([at]) => at > cutoffAt));
  const storedStats = await readMinuteStats(context, [...newStats.keys()]);
  const serializeMinute = (at: number) => JSON.stringify(addStats(storedStats.get(at), newStats.get(at)));
  return [...groupBy([...newStats.keys()], toEpochDay)].flatMap(([day, minutesInDay]) => [
    ["HSET", `${context.keys.minutes}:${day}`, ...minutesInDay.flatMap((at) => [at, serializeMinute(at)])],
    ["PEXPIRE", `${context.keys.minutes}:${day}`, STATS_TTL_MS],
  ]);
}

function toEpochDay(at: number): number {
  return Math.floor(at / DAY_MS);
}
