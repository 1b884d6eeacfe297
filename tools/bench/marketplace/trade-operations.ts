import type { Redis } from "ioredis";
import type { RedisCommand, TransactionFunction } from "../../../packages/sdk/core/index.ts";

// The marketplace from "Redis in Action", sections 4.4 and 6.2. An item is either in a user's inventory or listed on
// the market with a price. All trades contend for the market, which is a single sorted set.

const PRICE = 97;
/** More than anyone can spend in a run. */
export const INITIAL_FUNDS = 1_000_000_000;

export const MARKET_KEY = "market:";
export const inventoryKey = (user: string) => `inventory:${user}`;
export const accountKey = (user: string) => `users:${user}`;

/** An item's name contains its seller, who receives the money. */
export const newItem = (seller: string, number: number) => `${seller}.${number}`;
const sellerOf = (item: string) => item.slice(0, item.lastIndexOf("."));

/** Both methods return false if there was nothing to trade. */
export interface Trades {
  /** Moves an item from the seller's inventory to the market. */
  list(item: string): Promise<boolean>;
  buy(buyer: string, item: string): Promise<boolean>;
}

/** Unprotected trades that read and write in separate steps. */
export function unprotectedTrades(redis: Redis): Trades {
  return {
    async list(item) {
      const inventory = inventoryKey(sellerOf(item));
      if ((await redis.sismember(inventory, item)) === 0) return false;
      return isCommitted(await putOnMarket(redis, inventory, item));
    },
    async buy(buyer, item) {
      const replies = await redis.pipeline().zscore(MARKET_KEY, item).hget(accountKey(buyer), "funds").exec();
      return isAffordable(replies) && isCommitted(await transferItem(redis, buyer, item));
    },
  };
}

/** Trades that use WATCH and retry whenever another client changes what they read (4.4). */
export function watchedTrades(redis: Redis): Trades {
  return {
    async list(item) {
      const inventory = inventoryKey(sellerOf(item));
      for (;;) {
        const replies = await redis.pipeline().watch(inventory).sismember(inventory, item).exec();
        if (replies?.[1]?.[1] !== 1) return abortWatch(redis);
        if (isCommitted(await putOnMarket(redis, inventory, item))) return true;
      }
    },
    async buy(buyer, item) {
      const account = accountKey(buyer);
      for (;;) {
        const pipeline = redis.pipeline().watch(MARKET_KEY, account);
        const replies = await pipeline.zscore(MARKET_KEY, item).hget(account, "funds").exec();
        if (!isAffordable(replies?.slice(1))) return abortWatch(redis);
        if (isCommitted(await transferItem(redis, buyer, item))) return true;
      }
    },
  };
}

/** Piggybacks the reads on acquiring an item's lock, and the writes that `decide` returns on releasing it. */
export type Transact = (
  item: string,
  reads: readonly RedisCommand[],
  decide: TransactionFunction,
) => Promise<{ readonly written: boolean }>;

/** Trades that use Holdfast transactions. */
export function transactedTrades(transact: Transact): Trades {
  return {
    async list(item) {
      const inventory = inventoryKey(sellerOf(item));
      const { written } = await transact(item, [["SISMEMBER", inventory, item]], ([isOwned]) => {
        if (isOwned !== 1) return undefined;
        return [
          ["ZADD", MARKET_KEY, PRICE, item],
          ["SREM", inventory, item],
        ];
      });
      return written;
    },
    async buy(buyer, item) {
      const reads: RedisCommand[] = [
        ["ZSCORE", MARKET_KEY, item],
        ["HGET", accountKey(buyer), "funds"],
      ];
      const { written } = await transact(item, reads, ([price, funds]) => {
        if (price === null || Number(price) > Number(funds)) return undefined;
        return [
          ["HINCRBY", accountKey(sellerOf(item)), "funds", PRICE],
          ["HINCRBY", accountKey(buyer), "funds", -PRICE],
          ["SADD", inventoryKey(buyer), item],
          ["ZREM", MARKET_KEY, item],
        ];
      });
      return written;
    },
  };
}

type Replies = [error: Error | null, result: unknown][] | null | undefined;

function isAffordable(replies: Replies): boolean {
  const [price, funds] = (replies ?? []).map(([, result]) => result);
  return typeof price === "string" && Number(price) <= Number(funds);
}

function putOnMarket(redis: Redis, inventory: string, item: string): Promise<Replies> {
  return redis.multi().zadd(MARKET_KEY, PRICE, item).srem(inventory, item).exec();
}

function transferItem(redis: Redis, buyer: string, item: string): Promise<Replies> {
  return redis
    .multi()
    .hincrby(accountKey(sellerOf(item)), "funds", PRICE)
    .hincrby(accountKey(buyer), "funds", -PRICE)
    .sadd(inventoryKey(buyer), item)
    .zrem(MARKET_KEY, item)
    .exec();
}

/** A transaction returns null if a watched key changed. */
function isCommitted(replies: Replies): boolean {
  const firstError = replies?.find(([error]) => error)?.[0];
  if (firstError) throw firstError;
  return Boolean(replies);
}

async function abortWatch(redis: Redis): Promise<false> {
  await redis.unwatch();
  return false;
}

/** The number of trades that each user reports. */
interface TradeCounts {
  readonly sellers: ReadonlyMap<string, number>;
  readonly buyers: ReadonlyMap<string, number>;
}

/**
 * Compares the traders' reports with the database after the market has closed.
 *
 * @throws Error if an item was sold twice or lost, or if money appeared or disappeared.
 */
export async function audit(redis: Redis, { sellers, buyers }: TradeCounts): Promise<void> {
  const sum = (values: Iterable<number>) => [...values].reduce((total, value) => total + value, 0);
  const funds = async (user: string) => Number(await redis.hget(accountKey(user), "funds"));
  const [listed, bought] = [sum(sellers.values()), sum(buyers.values())];

  const onMarket = await redis.zcard(MARKET_KEY);
  if (onMarket + bought !== listed)
    throw new Error(
      `${listed} items were listed: ${bought} purchases, and ${onMarket} are still on the market`,
    );
  const owned = await redis.sunion([...buyers.keys()].map(inventoryKey));
  if (owned.length !== bought)
    throw new Error(`${bought} purchases of ${owned.length} items: some were sold twice`);
  for (const [buyer, purchases] of buyers) {
    const balance = await funds(buyer);
    if (balance !== INITIAL_FUNDS - purchases * PRICE)
      throw new Error(`${buyer} has ${balance} after ${purchases} purchases for ${PRICE} each`);
  }
  const earned = sum(await Promise.all([...sellers.keys()].map(funds))) - sellers.size * INITIAL_FUNDS;
  if (earned !== bought * PRICE)
    throw new Error(`sellers earned ${earned} by ${bought} purchases for ${PRICE} each`);
}
