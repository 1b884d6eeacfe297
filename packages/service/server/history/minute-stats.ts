import type { LockEventBody, OverviewBody } from "../../protocol/index.ts";
import { grouped } from "../arrays.ts";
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
  readonly waits: readonly (readonly [ms: number, times: number])[];
}

const NOTHING: MinuteStats = { grants: 0, contended: 0, losses: 0, waits: [] };
/** Beyond this many distinct wait times, the two closest are merged. */
const MAX_WAITS = 32;

export function statsByMinute(events: readonly LockEventBody[]): Map<number, MinuteStats> {
  const minutes = grouped(events, ({ at }) => Math.floor(at / MINUTE_MS) * MINUTE_MS);
  return new Map([...minutes].map(([at, within]) => [at, countEvents(within)]));
}

function countEvents(events: readonly LockEventBody[]): MinuteStats {
  const count = (what: (event: LockEventBody) => boolean) => events.filter(what).length;
  const grants = events.filter(({ type }) => type === "acquired");
  return {
    grants: grants.length,
    contended: count(
      ({ type, waitedMs = 0 }) => type === "timed-out" || (type === "acquired" && waitedMs > 0),
    ),
    losses: count(({ type }) => type === "lost" || type === "expired"),
    waits: counted(
      grants.flatMap(({ waitedMs }) => (waitedMs === undefined ? [] : [[waitedMs, 1] as const])),
    ),
  };
}

function sum(one: MinuteStats = NOTHING, other: MinuteStats = NOTHING): MinuteStats {
  return {
    grants: one.grants + other.grants,
    contended: one.contended + other.contended,
    losses: one.losses + other.losses,
    waits: counted([...one.waits, ...other.waits]),
  };
}

function counted(waits: MinuteStats["waits"]): MinuteStats["waits"] {
  const times = new Map<number, number>();
  for (const [ms, many] of waits) times.set(ms, (times.get(ms) ?? 0) + many);
  const sorted = [...times].sort(([a], [b]) => a - b);
  while (sorted.length > MAX_WAITS) {
    const gaps = sorted.slice(1).map(([ms], i) => (ms + 1) / ((sorted[i]?.[0] ?? 0) + 1));
    const nearest = gaps.indexOf(Math.min(...gaps));
    const [[, shorter] = [0, 0]] = sorted.splice(nearest, 1);
    const longer = sorted[nearest];
    if (longer) longer[1] += shorter;
  }
  return sorted;
}

export function summary(at: number, { waits, ...counts }: MinuteStats = NOTHING): Minute {
  const all = waits.reduce((total, [, times]) => total + times, 0);
  return {
    at,
    ...counts,
    ...(all > 0 && { waitP50Ms: rank(waits, all * 0.5), waitP99Ms: rank(waits, all * 0.99) }),
  };
}

/** Uses the nearest-rank method, so the result is an observed wait time. */
function rank(waits: MinuteStats["waits"], place: number): number {
  let passed = 0;
  for (const [ms, times] of waits) {
    passed += times;
    if (passed >= Math.max(1, Math.ceil(place))) return ms;
  }
  return 0;
}

/** Per-minute statistics are stored in one hash per day, so the overview doesn't have to read 100,000 events. */

export const DAY_MS = 86_400_000;
/** A 24-hour overview spans two days. */
const KEPT_MS = 2 * DAY_MS;

export async function minutesAt(
  { db: { redis }, keys }: TenantContext,
  minutes: readonly number[],
): Promise<Map<number, MinuteStats>> {
  if (minutes.length === 0) return new Map();
  const days = grouped(minutes, toDay);
  const pipeline = redis.pipeline();
  for (const [day, within] of days) pipeline.hmget(`${keys.minutes}:${day}`, ...within.map(String));
  const texts = (await awaitReply(pipeline.exec<(string | null)[][]>())).flat();
  return new Map(
    [...days.values()].flat().flatMap((at, i) => {
      const stored = readStored<MinuteStats>(texts[i]);
      return stored ? [[at, stored as MinuteStats]] : [];
    }),
  );
}

export async function minutesCommands(
  context: TenantContext,
  events: readonly LockEventBody[],
): Promise<Command[]> {
  const oldest = Date.now() - DAY_MS - MINUTE_MS;
  const added = new Map([...statsByMinute(events)].filter(([at]) => at > oldest));
  const before = await minutesAt(context, [...added.keys()]);
  const text = (at: number) => JSON.stringify(sum(before.get(at), added.get(at)));
  return [...grouped([...added.keys()], toDay)].flatMap(([day, within]) => [
    ["HSET", `${context.keys.minutes}:${day}`, ...within.flatMap((at) => [at, text(at)])],
    ["PEXPIRE", `${context.keys.minutes}:${day}`, KEPT_MS],
  ]);
}

function toDay(at: number): number {
  return Math.floor(at / DAY_MS);
}
