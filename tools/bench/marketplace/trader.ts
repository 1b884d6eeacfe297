import { setTimeout as sleep } from "node:timers/promises";
import { Redis } from "ioredis";
import { serve } from "../../../test/support/child-rpc.ts";
import { GUARDS, type GuardName } from "./guards.ts";
import { accountOf, FUNDS, inventoryOf, MARKET, newItem, type Trades } from "./market.ts";

// A seller or buyer with its own process and connection.

export interface Traded {
  /** The number of trades, including the warm-up. */
  readonly all: number;
  /** The number of trades after the warm-up. */
  readonly counted: number;
}

/** Wall-clock timestamps, which are comparable across processes. */
export interface Hours {
  readonly countFrom: number;
  readonly closeAt: number;
}

const RESTOCKED = 500;

let redis: Redis | undefined;
let trades: Trades | undefined;

const calls = {
  /** Reconnects so no state carries over from the previous lock. */
  async enter(port: number, guard: GuardName, user: string): Promise<void> {
    redis?.disconnect();
    redis = new Redis({ port, host: "127.0.0.1", disableClientInfo: true });
    trades = await GUARDS[guard](redis);
    await redis.hset(accountOf(user), "funds", FUNDS);
  },
  async sell(seller: string, hours: Hours): Promise<Traded> {
    const [redis, trades] = entered();
    let made = 0;
    return trade(hours, async () => {
      if (made % RESTOCKED === 0) {
        const items = Array.from({ length: RESTOCKED }, (_, i) => newItem(seller, made + i));
        await redis.sadd(inventoryOf(seller), ...items);
      }
      return trades.list(newItem(seller, made++));
    });
  },
  async buy(buyer: string, hours: Hours): Promise<Traded> {
    const [redis, trades] = entered();
    return trade(hours, async () => {
      const item = await redis.zrandmember(MARKET);
      if (typeof item === "string") return trades.buy(buyer, item);
      await sleep(1);
      return false;
    });
  },
};

export type TraderCalls = typeof calls;

function entered(): [Redis, Trades] {
  if (!redis || !trades) throw new Error("a trader enters the market before it trades");
  return [redis, trades];
}

async function trade({ countFrom, closeAt }: Hours, once: () => Promise<boolean>): Promise<Traded> {
  let all = 0;
  let counted = 0;
  while (Date.now() < closeAt) {
    if (!(await once())) continue;
    all++;
    const now = Date.now();
    if (now >= countFrom && now < closeAt) counted++;
  }
  // Flush background releases so they don't affect the next run.
  await entered()[0].ping();
  return { all, counted };
}

serve(calls, async () => redis?.disconnect());
