import type { Redis } from "ioredis";
import { createLocks } from "../../../packages/sdk/core/index.ts";
import { ioredisStore } from "../../../packages/sdk/stores/redis/ioredis/index.ts";
import { createBookLock, TTL_MS, type WithLock } from "./redis-in-action-lock.ts";
import {
  MARKET_KEY,
  type Trades,
  transactedTrades,
  unprotectedTrades,
  watchedTrades,
} from "./trade-operations.ts";

const marketLockName = () => MARKET_KEY;
const itemLockName = (item: string) => item;

const OPTIONS = { ttlMs: TTL_MS, waitMs: Number.POSITIVE_INFINITY, renew: false };

/** Ways to protect concurrent trades, keyed by table label. */
export const STRATEGIES = {
  "baseline lock": async (redis) => lockedTrades(redis, await createBookLock(redis), marketLockName),
  WATCH: async (redis) => watchedTrades(redis),
  "holdfast, request": async (redis) => lockedTrades(redis, holdfastLock(redis), marketLockName),
  "holdfast, transaction": async (redis) => transactionTrades(redis, marketLockName),
  "baseline lock, per item": async (redis) => lockedTrades(redis, await createBookLock(redis), itemLockName),
  "holdfast, request, per item": async (redis) => lockedTrades(redis, holdfastLock(redis), itemLockName),
  "holdfast, transaction, per item": async (redis) => transactionTrades(redis, itemLockName),
} satisfies Record<string, (redis: Redis) => Promise<Trades>>;

export type StrategyName = keyof typeof STRATEGIES;

/**
 * The "Redis in Action" lock with the same granularity. It precedes `strategy` in {@link STRATEGIES}, so it has already
 * run this round.
 */
export function baselineOf(strategy: StrategyName): StrategyName {
  return strategy.endsWith("per item") ? "baseline lock, per item" : "baseline lock";
}

function lockedTrades(redis: Redis, withLock: WithLock, lockNameOf: (item: string) => string): Trades {
  const { list, buy } = unprotectedTrades(redis);
  return {
    list: (item) => withLock(lockNameOf(item), () => list(item)),
    buy: (buyer, item) => withLock(lockNameOf(item), () => buy(buyer, item)),
  };
}

function holdfastLock(redis: Redis): WithLock {
  const locks = createLocks({ store: ioredisStore(redis) });
  return (name, fn) => locks.request(name, OPTIONS, fn);
}

function transactionTrades(redis: Redis, lockNameOf: (item: string) => string): Trades {
  const locks = createLocks({ store: ioredisStore(redis) });
  return transactedTrades((item, reads, decide) =>
    locks.transaction(lockNameOf(item), reads, decide, OPTIONS),
  );
}
