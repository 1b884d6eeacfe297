import type { Redis } from "ioredis";
import { createLocks } from "../../../packages/sdk/core/index.ts";
import { ioredisStore } from "../../../packages/sdk/stores/redis/ioredis/index.ts";
import { bookLock, type Locked, TTL_MS } from "./book-lock.ts";
import { MARKET, type Trades, trades, transactedTrades, watchedTrades } from "./market.ts";

const wholeMarket = () => MARKET;
const eachItem = (item: string) => item;

const OPTIONS = { ttlMs: TTL_MS, waitMs: Number.POSITIVE_INFINITY, renew: false };

/** Ways to protect concurrent trades, keyed by table label. */
export const GUARDS = {
  "the book's lock": async (redis) => lockedTrades(redis, await bookLock(redis), wholeMarket),
  WATCH: async (redis) => watchedTrades(redis),
  "holdfast, request": async (redis) => lockedTrades(redis, holdfastLock(redis), wholeMarket),
  "holdfast, transaction": async (redis) => transactions(redis, wholeMarket),
  "the book's lock, per item": async (redis) => lockedTrades(redis, await bookLock(redis), eachItem),
  "holdfast, request, per item": async (redis) => lockedTrades(redis, holdfastLock(redis), eachItem),
  "holdfast, transaction, per item": async (redis) => transactions(redis, eachItem),
} satisfies Record<string, (redis: Redis) => Promise<Trades>>;

export type GuardName = keyof typeof GUARDS;

/**
 * The "Redis in Action" lock with the same granularity. It precedes `guard` in {@link GUARDS}, so it has already run
 * this round.
 */
export function rivalOf(guard: GuardName): GuardName {
  return guard.endsWith("per item") ? "the book's lock, per item" : "the book's lock";
}

function lockedTrades(redis: Redis, locked: Locked, nameFor: (item: string) => string): Trades {
  const { list, buy } = trades(redis);
  return {
    list: (item) => locked(nameFor(item), () => list(item)),
    buy: (buyer, item) => locked(nameFor(item), () => buy(buyer, item)),
  };
}

function holdfastLock(redis: Redis): Locked {
  const locks = createLocks({ store: ioredisStore(redis) });
  return (name, work) => locks.request(name, OPTIONS, work);
}

function transactions(redis: Redis, nameFor: (item: string) => string): Trades {
  const locks = createLocks({ store: ioredisStore(redis) });
  return transactedTrades((item, reads, decide) => locks.transaction(nameFor(item), reads, decide, OPTIONS));
}
