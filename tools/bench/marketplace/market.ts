import type { Redis } from "ioredis";
import type { RedisCommand, TransactionFunction } from "../../../packages/sdk/core/index.ts";

// The marketplace from "Redis in Action", sections 4.4 and 6.2. An item is either in a user's inventory or listed on
// the market with a price. All trades contend for the market, which is a single sorted set.

const PRICE = 97;
/** More than anyone can spend in a run. */
export const FUNDS = 1_000_000_000;

export const MARKET = "market:";
export const inventoryOf = (user: string) => `inventory:${user}`;
export const accountOf = (user: string) => `users:${user}`;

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
export function trades(redis: Redis): Trades {
  return {
    async list(item) {
      const inventory = inventoryOf(sellerOf(item));
      if ((await redis.sismember(inventory, item)) === 0) return false;
      return committed(await putOnMarket(redis, inventory, item));
    },
    async buy(buyer, item) {
      const seen = await redis.pipeline().zscore(MARKET, item).hget(accountOf(buyer), "funds").exec();
      return isAffordable(seen) && committed(await handOver(redis, buyer, item));
    },
  };
}

/** Trades that use WATCH and retry whenever another client changes what they read (4.4). */
export function watchedTrades(redis: Redis): Trades {
  return {
    async list(item) {
      const inventory = inventoryOf(sellerOf(item));
      for (;;) {
        const seen = await redis.pipeline().watch(inventory).sismember(inventory, item).exec();
        if (seen?.[1]?.[1] !== 1) return unwatched(redis);
        if (committed(await putOnMarket(redis, inventory, item))) return true;
      }
    },
    async buy(buyer, item) {
      const account = accountOf(buyer);
      for (;;) {
        const pipeline = redis.pipeline().watch(MARKET, account);
        const seen = await pipeline.zscore(MARKET, item).hget(account, "funds").exec();
        if (!isAffordable(seen?.slice(1))) return unwatched(redis);
        if (committed(await handOver(redis, buyer, item))) return true;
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
      const inventory = inventoryOf(sellerOf(item));
      const { written } = await transact(item, [["SISMEMBER", inventory, item]], ([isOwned]) => {
        if (isOwned !== 1) return undefined;
        return [
          ["ZADD", MARKET, PRICE, item],
          ["SREM", inventory, item],
        ];
      });
      return written;
    },
    async buy(buyer, item) {
      const reads: RedisCommand[] = [
        ["ZSCORE", MARKET, item],
        ["HGET", accountOf(buyer), "funds"],
      ];
      const { written } = await transact(item, reads, ([price, funds]) => {
        if (price === null || Number(price) > Number(funds)) return undefined;
        return [
          ["HINCRBY", accountOf(sellerOf(item)), "funds", PRICE],
          ["HINCRBY", accountOf(buyer), "funds", -PRICE],
          ["SADD", inventoryOf(buyer), item],
          ["ZREM", MARKET, item],
        ];
      });
      return written;
    },
  };
}

type Replies = [error: Error | null, result: unknown][] | null | undefined;

function isAffordable(seen: Replies): boolean {
  const [price, funds] = (seen ?? []).map(([, result]) => result);
  return typeof price === "string" && Number(price) <= Number(funds);
}

function putOnMarket(redis: Redis, inventory: string, item: string): Promise<Replies> {
  return redis.multi().zadd(MARKET, PRICE, item).srem(inventory, item).exec();
}

function handOver(redis: Redis, buyer: string, item: string): Promise<Replies> {
  return redis
    .multi()
    .hincrby(accountOf(sellerOf(item)), "funds", PRICE)
    .hincrby(accountOf(buyer), "funds", -PRICE)
    .sadd(inventoryOf(buyer), item)
    .zrem(MARKET, item)
    .exec();
}

/** A transaction returns null if a watched key changed. */
function committed(replies: Replies): boolean {
  const failed = replies?.find(([error]) => error)?.[0];
  if (failed) throw failed;
  return Boolean(replies);
}

async function unwatched(redis: Redis): Promise<false> {
  await redis.unwatch();
  return false;
}

/** The number of trades that each user reports. */
interface Books {
  readonly sellers: ReadonlyMap<string, number>;
  readonly buyers: ReadonlyMap<string, number>;
}

/**
 * Compares the traders' reports with the database after the market has closed.
 *
 * @throws Error if an item was sold twice or lost, or if money appeared or disappeared.
 */
export async function audit(redis: Redis, { sellers, buyers }: Books): Promise<void> {
  const sum = (values: Iterable<number>) => [...values].reduce((total, value) => total + value, 0);
  const funds = async (user: string) => Number(await redis.hget(accountOf(user), "funds"));
  const [listed, bought] = [sum(sellers.values()), sum(buyers.values())];

  const onMarket = await redis.zcard(MARKET);
  if (onMarket + bought !== listed)
    throw new Error(
      `${listed} items were listed: ${bought} purchases, and ${onMarket} are still on the market`,
    );
  const owned = await redis.sunion([...buyers.keys()].map(inventoryOf));
  if (owned.length !== bought)
    throw new Error(`${bought} purchases of ${owned.length} items: some were sold twice`);
  for (const [buyer, purchases] of buyers) {
    const left = await funds(buyer);
    if (left !== FUNDS - purchases * PRICE)
      throw new Error(`${buyer} has ${left} after ${purchases} purchases for ${PRICE} each`);
  }
  const earned = sum(await Promise.all([...sellers.keys()].map(funds))) - sellers.size * FUNDS;
  if (earned !== bought * PRICE)
    throw new Error(`sellers earned ${earned} by ${bought} purchases for ${PRICE} each`);
}
