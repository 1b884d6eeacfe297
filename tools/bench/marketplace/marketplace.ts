import { Redis } from "ioredis";
import { type RemoteProcess, startRemoteProcess } from "../../../test/support/child-process-rpc.ts";
import { type Bench, beginMeasurement, runInterleaved } from "../benchmark-runner.ts";
import { commandTimeMicros } from "../redis-command-time.ts";
import { baselineOf, STRATEGIES, type StrategyName } from "./locking-strategies.ts";
import { audit } from "./trade-operations.ts";
import type { TradeResult, TraderCalls } from "./trader-process.ts";

export interface TraderCounts {
  readonly sellers: number;
  readonly buyers: number;
}

export const TRADER_COUNTS: readonly TraderCounts[] = [
  { sellers: 1, buyers: 1 },
  { sellers: 5, buyers: 5 },
];

/** Time to open connections and compile code. */
const WARM_UP_MS = 300;

type Trader = RemoteProcess<TraderCalls>;

/** Runs sellers and buyers on one market. Each is a process with its own connection to a real redis-server. */
export async function marketplace(
  bench: Bench,
  configurations: readonly TraderCounts[],
  rttMs: number,
  durationMs: number,
): Promise<void> {
  const { redis: server, tcpPort, call } = bench.network;
  if (!server || tcpPort === undefined) return;
  await using stack = new AsyncDisposableStack();
  const redis = stack.adopt(new Redis({ port: server.port, host: "127.0.0.1" }), (client) =>
    client.disconnect(),
  );
  const maxTraders = Math.max(...configurations.map(({ sellers, buyers }) => sellers + buyers));
  const traders = await Promise.all(
    Array.from({ length: maxTraders }, () =>
      startRemoteProcess<TraderCalls>(new URL("./trader-process.ts", import.meta.url), "a trader"),
    ),
  );
  for (const trader of traders) stack.use(trader);

  await call("setRtt", rttMs);
  // Bypass the proxy when there's no delay, because it would only take CPU time from the traders.
  const port = rttMs > 0 ? tcpPort : server.port;
  for (const counts of configurations) {
    const title = `sellers + buyers: ${counts.sellers} + ${counts.buyers}`;
    const activeTraders = traders.slice(0, counts.sellers + counts.buyers);
    const latestPurchases = new Map<StrategyName, number>();
    await runInterleaved(bench.runs, Object.keys(STRATEGIES) as StrategyName[], async (strategy) => {
      const add = beginMeasurement(bench, title, strategy, rttMs);
      await redis.flushall();
      await Promise.all(
        activeTraders.map((trader, i) => trader.call("enter", port, strategy, userOf(counts, i))),
      );
      await redis.config("RESETSTAT");
      const { sellers, buyers } = await runMarket(redis, activeTraders, counts, durationMs);
      const perSecond = (results: readonly TradeResult[]) =>
        (results.reduce((sum, { counted }) => sum + counted, 0) * 1000) / durationMs;
      latestPurchases.set(strategy, perSecond(buyers));
      add("listings", "per second", Math.round(perSecond(sellers)));
      add("purchases", "per second", Math.round(perSecond(buyers)));
      const baselineRate = latestPurchases.get(baselineOf(strategy)) ?? Number.NaN;
      add("purchases vs. baseline", "ratio", perSecond(buyers) / baselineRate);
      const trades = [...sellers, ...buyers].reduce((sum, { all }) => sum + all, 0);
      add("script time per trade", "µs", Math.round((await commandTimeMicros(redis, ["evalsha"])) / trades));
    });
  }
}

const userOf = (counts: TraderCounts, i: number) => `${i < counts.sellers ? "seller" : "buyer"}-${i}`;

async function runMarket(
  redis: Redis,
  traders: readonly Trader[],
  counts: TraderCounts,
  durationMs: number,
): Promise<{ sellers: TradeResult[]; buyers: TradeResult[] }> {
  const countFrom = Date.now() + WARM_UP_MS;
  const tradingWindow = { countFrom, closeAt: countFrom + durationMs };
  const results = await Promise.all(
    traders.map((trader, i) =>
      trader.call(i < counts.sellers ? "sell" : "buy", userOf(counts, i), tradingWindow),
    ),
  );
  const tradesByUser = results.map(({ all }, i) => [userOf(counts, i), all] as const);
  await audit(redis, {
    sellers: new Map(tradesByUser.slice(0, counts.sellers)),
    buyers: new Map(tradesByUser.slice(counts.sellers)),
  });
  return { sellers: results.slice(0, counts.sellers), buyers: results.slice(counts.sellers) };
}
