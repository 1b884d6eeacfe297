import { Redis } from "ioredis";
import { type Remote, startRemote } from "../../../test/support/child-rpc.ts";
import { type Bench, begin, inTurns } from "../bench.ts";
import { microsIn } from "../command-stats.ts";
import { GUARDS, type GuardName, rivalOf } from "./guards.ts";
import { audit } from "./market.ts";
import type { Traded, TraderCalls } from "./trader.ts";

export interface Crowd {
  readonly sellers: number;
  readonly buyers: number;
}

export const CROWDS: readonly Crowd[] = [
  { sellers: 1, buyers: 1 },
  { sellers: 5, buyers: 5 },
];

/** Time to open connections and compile code. */
const WARM_UP_MS = 300;

type Trader = Remote<TraderCalls>;

/** Runs sellers and buyers on one market. Each is a process with its own connection to a real redis-server. */
export async function marketplace(
  bench: Bench,
  crowds: readonly Crowd[],
  rttMs: number,
  openMs: number,
): Promise<void> {
  const { redis: server, tcpPort, call } = bench.network;
  if (!server || tcpPort === undefined) return;
  await using stack = new AsyncDisposableStack();
  const redis = stack.adopt(new Redis({ port: server.port, host: "127.0.0.1" }), (it) => it.disconnect());
  const most = Math.max(...crowds.map(({ sellers, buyers }) => sellers + buyers));
  const traders = await Promise.all(
    Array.from({ length: most }, () =>
      startRemote<TraderCalls>(new URL("./trader.ts", import.meta.url), "a trader"),
    ),
  );
  for (const trader of traders) stack.use(trader);

  await call("setRtt", rttMs);
  // Bypass the proxy when there's no delay, because it would only take CPU time from the traders.
  const port = rttMs > 0 ? tcpPort : server.port;
  for (const crowd of crowds) {
    const title = `sellers + buyers: ${crowd.sellers} + ${crowd.buyers}`;
    const present = traders.slice(0, crowd.sellers + crowd.buyers);
    const latestPurchases = new Map<GuardName, number>();
    await inTurns(bench.runs, Object.keys(GUARDS) as GuardName[], async (guard) => {
      const add = begin(bench, title, guard, rttMs);
      await redis.flushall();
      await Promise.all(present.map((trader, i) => trader.call("enter", port, guard, userOf(crowd, i))));
      await redis.config("RESETSTAT");
      const { sellers, buyers } = await openMarket(redis, present, crowd, openMs);
      const perSecond = (of: readonly Traded[]) =>
        (of.reduce((sum, { counted }) => sum + counted, 0) * 1000) / openMs;
      latestPurchases.set(guard, perSecond(buyers));
      add("listings", "per second", Math.round(perSecond(sellers)));
      add("purchases", "per second", Math.round(perSecond(buyers)));
      const ofBook = latestPurchases.get(rivalOf(guard)) ?? Number.NaN;
      add("purchases ÷ the book's", "ratio", perSecond(buyers) / ofBook);
      const trades = [...sellers, ...buyers].reduce((sum, { all }) => sum + all, 0);
      add("scripts of a trade", "µs", Math.round((await microsIn(redis, ["evalsha"])) / trades));
    });
  }
}

const userOf = (crowd: Crowd, i: number) => `${i < crowd.sellers ? "seller" : "buyer"}-${i}`;

async function openMarket(
  redis: Redis,
  traders: readonly Trader[],
  crowd: Crowd,
  openMs: number,
): Promise<{ sellers: Traded[]; buyers: Traded[] }> {
  const countFrom = Date.now() + WARM_UP_MS;
  const hours = { countFrom, closeAt: countFrom + openMs };
  const traded = await Promise.all(
    traders.map((trader, i) => trader.call(i < crowd.sellers ? "sell" : "buy", userOf(crowd, i), hours)),
  );
  const books = traded.map(({ all }, i) => [userOf(crowd, i), all] as const);
  await audit(redis, {
    sellers: new Map(books.slice(0, crowd.sellers)),
    buyers: new Map(books.slice(crowd.sellers)),
  });
  return { sellers: traded.slice(0, crowd.sellers), buyers: traded.slice(crowd.sellers) };
}
