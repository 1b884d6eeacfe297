import { setTimeout as sleep } from "node:timers/promises";
import { Redis } from "ioredis";
import { serve } from "../../../test/support/child-process-rpc.ts";
import { STRATEGIES, type StrategyName } from "./locking-strategies.ts";
import {
  accountKey,
  INITIAL_FUNDS,
  inventoryKey,
  MARKET_KEY,
  newItem,
  type Trades,
} from "./trade-operations.ts";

// A seller or buyer with its own process and connection.

export interface TradeResult {
  /** The number of trades, including the warm-up. */
  readonly all: number;
  /** The number of trades after the warm-up. */
  readonly counted: number;
}

/** Wall-clock timestamps, which are comparable across processes. */
export interface TradingWindow {
  readonly countFrom: number;
  readonly closeAt: number;
}

const RESTOCK_SIZE = 500;

let redis: Redis | undefined;
let trades: Trades | undefined;

const calls = {
  /** Reconnects so no state carries over from the previous lock. */
  async enter(port: number, strategy: StrategyName, user: string): Promise<void> {
    redis?.disconnect();
    redis = new Redis({ port, host: "127.0.0.1", disableClientInfo: true });
    trades = await STRATEGIES[strategy](redis);
    await redis.hset(accountKey(user), "funds", INITIAL_FUNDS);
  },
  async sell(seller: string, tradingWindow: TradingWindow): Promise<TradeResult> {
    const [redis, trades] = requireSession();
    let itemCount = 0;
    return trade(tradingWindow, async () => {
      if (itemCount % RESTOCK_SIZE === 0) {
        const items = Array.from({ length: RESTOCK_SIZE }, (_, i) => newItem(seller, itemCount + i));
        await redis.sadd(inventoryKey(seller), ...items);
      }
      return trades.list(newItem(seller, itemCount++));
    });
  },
  async buy(buyer: string, tradingWindow: TradingWindow): Promise<TradeResult> {
    const [redis, trades] = requireSession();
    return trade(tradingWindow, async () => {
      const item = await redis.zrandmember(MARKET_KEY);
      if (typeof item === "string") return trades.buy(buyer, item);
      await sleep(1);
      return false;
    });
  },
};

export type TraderCalls = typeof calls;

function requireSession(): [Redis, Trades] {
  if (!redis || !trades) throw new Error("a trader enters the market before it trades");
  return [redis, trades];
}

async function trade(
  { countFrom, closeAt }: TradingWindow,
  tradeOnce: () => Promise<boolean>,
): Promise<TradeResult> {
  let all = 0;
  let counted = 0;
  while (Date.now() < closeAt) {
    if (!(await tradeOnce())) continue;
    all++;
    const now = Date.now();
    if (now >= countFrom && now < closeAt) counted++;
  }
  // Flush background releases so they don't affect the next run.
  await requireSession()[0].ping();
  return { all, counted };
}

serve(calls, async () => redis?.disconnect());
