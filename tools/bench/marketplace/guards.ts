import { randomUUID } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import type { Redis } from "ioredis";
import { createLocks, type RequestOptions } from "../../../packages/sdk/core/index.ts";
import { ioredisStore } from "../../../packages/sdk/redis/ioredis/index.ts";
import { MARKET, type Trades, trades, watchedTrades } from "./market.ts";

/** Much longer than any trade, so that no lease expires. */
const TTL_MS = 10_000;
/** The book's lock polls every millisecond. */
const BOOK_PAUSE_MS = 1;
const COMPARE_AND_DELETE = `if redis.call("GET", KEYS[1]) == ARGV[1] then return redis.call("DEL", KEYS[1]) end return 0`;

type Locked = <T>(name: string, work: () => Promise<T>) => Promise<T>;

const wholeMarket = () => MARKET;
const eachItem = (item: string) => item;

/** A lease within the claim window needs no confirmation, and the caller does not wait for its release. */
const QUICK: RequestOptions = { ttlMs: 2000, release: "background" };

/** Ways to protect concurrent trades, by their name in the tables. */
export const GUARDS = {
  WATCH: async (redis) => watchedTrades(redis),
  "the book's lock": async (redis) => lockedTrades(redis, await bookLock(redis), wholeMarket),
  holdfast: async (redis) => lockedTrades(redis, holdfastLock(redis), wholeMarket),
  "holdfast, quick": async (redis) => lockedTrades(redis, holdfastLock(redis, QUICK), wholeMarket),
  "the book's lock, per item": async (redis) => lockedTrades(redis, await bookLock(redis), eachItem),
  "holdfast, per item": async (redis) => lockedTrades(redis, holdfastLock(redis), eachItem),
  "holdfast, quick, per item": async (redis) => lockedTrades(redis, holdfastLock(redis, QUICK), eachItem),
} satisfies Record<string, (redis: Redis) => Promise<Trades>>;

export type GuardName = keyof typeof GUARDS;

function lockedTrades(redis: Redis, locked: Locked, nameFor: (item: string) => string): Trades {
  const { list, buy } = trades(redis);
  return {
    list: (item) => locked(nameFor(item), () => list(item)),
    buy: (buyer, item) => locked(nameFor(item), () => buy(buyer, item)),
  };
}

/** The book's lock (6.2): SET NX until it succeeds, and a release that deletes only the caller's own value. */
async function bookLock(redis: Redis): Promise<Locked> {
  const digest = (await redis.script("LOAD", COMPARE_AND_DELETE)) as string;
  return async (name, work) => {
    const key = `lock:${name}`;
    const id = randomUUID();
    while ((await redis.set(key, id, "PX", TTL_MS, "NX")) === null) await sleep(BOOK_PAUSE_MS);
    try {
      return await work();
    } finally {
      await redis.evalsha(digest, 1, key, id);
    }
  };
}

function holdfastLock(redis: Redis, given?: RequestOptions): Locked {
  const locks = createLocks({ store: ioredisStore(redis) });
  const options = { ttlMs: TTL_MS, waitMs: Number.POSITIVE_INFINITY, renew: false, ...given };
  return (name, work) => locks.request(name, options, work);
}
