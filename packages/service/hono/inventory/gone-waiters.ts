import { encodeName } from "../../../sdk/core/commands/index.ts";
import { attemptHash } from "../digest.ts";
import type { Service } from "../instance/service.ts";
import type { TenantContext } from "../instance/tenant.ts";

/**
 * Finds waiters that are gone. A process that was killed stays in the queue until it is its turn. But its entry says for
 * how long it would have waited, and its client's subscription has ended.
 */

/** The most queues to read, the longest first, and the most waiters of each. In other queues, only the first is checked. */
const MAX_QUEUES = 50;
const MAX_WAITERS = 200;
/** The most channels to check. Each costs a command. */
const MAX_CHANNELS = 200;
/** A younger waiter may still be opening its stream. */
const YOUNG_MS = 10_000;
/** Subscribers ignore it: it has no nonce of a waiter. */
const NOTHING = "?";

export interface Awaited {
  readonly key: string;
  readonly record: string;
  readonly waiting: number;
}

export interface Queue {
  /** The attempts of the waiters that are gone. */
  readonly gone: readonly string[];
  /** Since when the first of the others has waited, by the database's clock. */
  readonly since: number | undefined;
}

interface Waiter {
  readonly ticket: string;
  readonly attempt: string;
  readonly since: number;
  /** How long it waits at most; 0 for no limit. */
  readonly waitMs: number;
  /** `undefined` if it polls, or if its subscribers cannot be counted. */
  readonly channel: string | undefined;
}

export async function queuesOf(
  { redis }: Pick<Service, "redis">,
  locks: readonly Awaited[],
  serverNow: number,
): Promise<Map<string, Queue>> {
  const queues = locks
    .toSorted((a, b) => b.waiting - a.waiting)
    .map(({ key, record, waiting }) => ({ key, waiting, waiters: [firstIn(record)] }));
  const long = queues.slice(0, MAX_QUEUES).filter(({ waiting }) => waiting > 1);
  const reading = redis.pipeline();
  for (const { key, waiters } of long)
    reading.zrange(`${key}:queue`, `(${Number(waiters[0]?.ticket)}`, "+inf", {
      byScore: true,
      withScores: true,
      offset: 0,
      count: MAX_WAITERS,
    });
  // Without an answer, only the first waiters are known.
  const others = long.length === 0 ? [] : await reading.exec<string[][]>().catch(() => []);
  for (const [i, { waiters }] of long.entries()) waiters.push(...waitersIn(others[i] ?? []));

  const isOver = ({ since, waitMs }: Waiter) => waitMs > 0 && since + waitMs < serverNow;
  const isYoung = ({ since }: Waiter) => since + YOUNG_MS > serverNow;
  const all = queues.flatMap(({ waiters }) => waiters);
  const silent = await silentAmong(
    redis,
    all.flatMap((one) => (isOver(one) || isYoung(one) ? [] : (one.channel ?? []))),
  );
  const isGone = (one: Waiter) => isOver(one) || (!isYoung(one) && silent.has(one.channel ?? ""));
  return new Map(
    queues.map(({ key, waiters }) => [
      key,
      {
        gone: waiters.filter(isGone).map(({ attempt }) => attempt),
        since: waiters.find((one) => !isGone(one))?.since,
      },
    ]),
  );
}

export async function goneWaiters(context: TenantContext, name: string): Promise<Set<string>> {
  const { service } = context;
  const key = `${service.namespaceOf(context)}:{${encodeName(name)}}`;
  const reading = context.db.redis.pipeline().time().get(key);
  const [time, record] = await reading.exec<[Time, string | null]>().catch(() => []);
  if (!time || !record) return new Set();
  const queues = await queuesOf(context.db, [{ key, record, waiting: MAX_WAITERS }], serverTime(time));
  return new Set(await Promise.all((queues.get(key)?.gone ?? []).map(attemptHash)));
}

export type Time = readonly [seconds: string, micros: string];

export function serverTime([seconds, micros]: Time): number {
  return Number(seconds) * 1000 + Math.floor(Number(micros) / 1000);
}

/** The first waiter is at the end of the lock's record (record.lua). */
function firstIn(record: string): Waiter {
  const [ticket = "", ...entry] = (record.split("\t", 1)[0] ?? "").split(" ").slice(-12);
  return waiterIn(ticket, entry.join(" "));
}

/** The others are in a sorted set, which is returned as a list of entries, each with its ticket. */
function waitersIn(flat: readonly string[]): Waiter[] {
  return flat.flatMap((entry, i) => (i % 2 === 0 ? [waiterIn(String(flat[i + 1]), String(entry))] : []));
}

/** The fields of an entry are in holders.lua. */
function waiterIn(ticket: string, entry: string): Waiter {
  const [attempt = "", , , , , , , waitMs, channel, nonce = ""] = entry.split(" ");
  const isCounted = channel !== "-" && !nonce.endsWith("!");
  return {
    ticket,
    attempt,
    since: Math.floor(Number(ticket) / 1000),
    waitMs: Number(waitMs),
    channel: isCounted ? channel : undefined,
  };
}

/** Returns those of the channels that have no subscriber. If the database does not say, none. */
async function silentAmong(redis: Service["redis"], channels: readonly string[]): Promise<Set<string>> {
  const asked = [...new Set(channels)].slice(0, MAX_CHANNELS);
  if (asked.length === 0) return new Set();
  const pipeline = redis.pipeline();
  for (const channel of asked) pipeline.publish(channel, NOTHING);
  const subscribers = await pipeline.exec<number[]>().catch(() => []);
  return new Set(asked.filter((_, i) => Number(subscribers[i] ?? 1) === 0));
}
