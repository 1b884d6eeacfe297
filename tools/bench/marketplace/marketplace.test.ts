/** @module-tag nightly */

import { Redis } from "ioredis";
import { describe, expect, it } from "vitest";
import { redisServerPath, startRedisServer } from "../../../packages/dev/testing/node/index.ts";
import { createMeasurements } from "../benchmark-runner.ts";
import { tablesWithSpread } from "../result-tables.ts";
import { startNetwork } from "../start-simulated-network.ts";
import { STRATEGIES } from "./locking-strategies.ts";
import { marketplace } from "./marketplace.ts";
import {
  accountKey,
  audit,
  INITIAL_FUNDS,
  inventoryKey,
  MARKET_KEY,
  newItem,
  unprotectedTrades,
} from "./trade-operations.ts";

describe.skipIf(redisServerPath() === null && !process.env.CI)("the marketplace benchmark", () => {
  it("completes trades and reports a table row for each concurrency-control strategy", async () => {
    const measurements = createMeasurements();
    await using network = await startNetwork("redis-server");
    const bench = { network, measurements, runs: 1, progress: () => {} };
    await marketplace(bench, [{ sellers: 2, buyers: 1 }], 4, 200);
    const rows = measurements.rows();
    for (const guard of Object.keys(STRATEGIES)) {
      // This divides by the number of trades, including the warm-up, so it's missing or null if there were none.
      const perTrade = rows.find((row) => row.peer === guard && row.metric === "script time per trade");
      expect(perTrade?.median, guard).toBeTypeOf("number");
      expect(tablesWithSpread(rows)).toContain(`| ${guard}`);
    }
    // A stall can use up one strategy's 200 ms, so the rates are checked across all of them.
    for (const metric of ["listings", "purchases"]) {
      const rates = rows.filter((row) => row.metric === metric).map(({ median }) => Number(median));
      expect(rates, metric).toHaveLength(Object.keys(STRATEGIES).length);
      expect(Math.max(...rates), metric).toBeGreaterThan(0);
    }
  });

  it("the audit detects an item that was sold twice", async () => {
    await using server = await startRedisServer();
    const redis = new Redis({ port: server.port, host: "127.0.0.1" });
    try {
      const item = newItem("ann", 0);
      for (const user of ["ann", "bob", "cleo"]) await redis.hset(accountKey(user), "funds", INITIAL_FUNDS);
      await redis.sadd(inventoryKey("ann"), item);
      const { list, buy } = unprotectedTrades(redis);
      expect(await list(item)).toBe(true);
      expect(await list(item)).toBe(false);
      const books = (bob: number, cleo: number) => ({
        sellers: new Map([["ann", 1]]),
        buyers: new Map(Object.entries({ bob, cleo })),
      });
      await audit(redis, books(0, 0));
      expect(await buy("bob", item)).toBe(true);
      await audit(redis, books(1, 0));

      // Simulate the race without a lock: cleo read the market before bob paid.
      await redis.zadd(MARKET_KEY, 97, item);
      expect(await buy("cleo", item)).toBe(true);
      await expect(audit(redis, books(1, 1))).rejects.toThrow("1 items were listed: 2 purchases");
    } finally {
      redis.disconnect();
    }
  });
});
