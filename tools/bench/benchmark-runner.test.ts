import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { redisServerPath } from "../../packages/dev/testing/node/index.ts";
import { RUNS_ALL_TESTS } from "../../test/support/all-tests.ts";
import { withResults } from "../support/markdown.ts";
import { type Bench, createMeasurements, quantile, type Row } from "./benchmark-runner.ts";
import { holdfast, holdfastPolling } from "./peers/lock-library-interface.ts";
import { redisSemaphore, redlock, redlockUniversal, upstashLock, verrou } from "./peers/third-party-locks.ts";
import { type Client, costPerItem, WORKLOADS, type Workload } from "./per-item-cost.ts";
import { formatTables, tablesWithSpread } from "./result-tables.ts";
import { sizes } from "./scenarios/bundle-sizes.ts";
import { contention, inversionPercent } from "./scenarios/contention.ts";
import { CONTENDED_WORKLOADS, UNCONTENDED_WORKLOADS } from "./scenarios/lock-cost-workloads.ts";
import { lostReply, silentServer } from "./scenarios/network-faults.ts";
import { streamCpu } from "./scenarios/response-stream-cpu.ts";
import { streamMemory } from "./scenarios/response-stream-memory.ts";
import { serverCpu } from "./scenarios/server-cpu.ts";
import { type Network, startNetwork } from "./start-simulated-network.ts";

const tcp = redisServerPath() !== null;
const engine = tcp ? "redis-server" : "embedded";
/** The libraries that support this engine. */
const peers = [
  holdfast,
  holdfastPolling,
  upstashLock(10),
  ...(tcp ? [redisSemaphore, redlock, redlockUniversal, verrou] : []),
];

interface LockCounts {
  readonly holders: number;
  readonly waiting: number;
}

interface WorkloadEffect {
  /** What's on the server after the measured part. */
  readonly onServer: LockCounts;
  /** Omitted if the measured part can end before any request arrives. */
  readonly minRequests?: number;
}

/** What each of the `WORKLOADS` must do with `count` items. Time and memory are too noisy to show that it ran. */
function workloadEffects(count: number): Readonly<Record<string, WorkloadEffect>> {
  const allHeld = { holders: count, waiting: 0 };
  return {
    "names: taking each": { onServer: allHeld, minRequests: count },
    "names: listing all": { onServer: allHeld, minRequests: 1 },
    "waiters: 10 s without a change": { onServer: { holders: 1, waiting: count } },
    "waiters: all give up at once": { onServer: { holders: 1, waiting: 0 } },
    "holders: permits of one semaphore": { onServer: allHeld, minRequests: count },
    "leases: 10 s of renewing 30 s each": { onServer: allHeld },
    "jobs: one run each": { onServer: { holders: 0, waiting: 0 }, minRequests: 2 * count },
  };
}

async function countOnServer(client: Client): Promise<LockCounts> {
  const { locks } = await client.locks.list({ limit: 1000 });
  return {
    holders: locks.flatMap(({ holders }) => holders).length,
    waiting: locks.reduce((sum, { waiting }) => sum + waiting, 0),
  };
}

let network: Network;
beforeAll(async () => {
  network = await startNetwork(engine);
});
afterAll(() => network[Symbol.asyncDispose]());

async function rowsOf(scenario: (bench: Bench) => Promise<void>): Promise<Row[]> {
  const measurements = createMeasurements();
  await scenario({ network, measurements, runs: 1, progress: () => {} });
  const rows = measurements.rows();
  for (const row of rows)
    expect(row).toEqual({
      scenario: expect.any(String),
      rttMs: expect.any(Number),
      peer: expect.any(String),
      metric: expect.any(String),
      unit: expect.any(String),
      median: row.median === null ? null : expect.any(Number),
      min: row.min === null ? null : expect.any(Number),
      max: row.max === null ? null : expect.any(Number),
      runs: 1,
    });
  return rows;
}

// This limit applies to the package, not the benchmark, so every merge checks it.
it("measures memory use under 64 MB for 20 unread response bodies, on Node and in workerd", {
  timeout: 180_000,
}, async () => {
  const rows = await rowsOf((bench) =>
    streamMemory(bench, [
      { wrapper: "lockedResponse", chunkBytes: 32, reader: "unread" },
      { wrapper: "lockRoute", chunkBytes: 65_536, reader: "unread" },
    ]),
  );
  expect(rows).toHaveLength(4);
  for (const { median, peer, metric } of rows) {
    expect(median, `${peer}, ${metric}`).toBeGreaterThan(30);
    expect(median, `${peer}, ${metric}`).toBeLessThan(64);
  }
});

describe("a single run of each benchmark scenario", { tags: "nightly" }, () => {
  const value = (rows: readonly Row[], metric: string, peer = holdfast.name) =>
    rows.find((row) => row.metric === metric && row.peer === peer)?.median;

  /** Checks that `ratioMetric` is the peer's `metric` divided by the baseline's. */
  function expectRatio(
    rows: readonly Row[],
    ratioMetric: string,
    metric: string,
    peer: string,
    baseline: string,
  ): void {
    const measured = Number(value(rows, metric, peer));
    expect(measured, `${peer}: ${metric}`).toBeGreaterThan(0);
    expect(value(rows, ratioMetric, peer), `${peer}: ${ratioMetric}`).toBeCloseTo(
      measured / Number(value(rows, metric, baseline)),
    );
  }

  it.each(["one", "each"] as const)(
    "measures contention with no overlapping holders (clients: %s)",
    async (clients) => {
      const small = { waiters: 4, holdMs: 5, spacingMs: 0, clients };
      const rows = await rowsOf((bench) => contention(bench, 4, small, peers));
      for (const { name } of peers) {
        expect(value(rows, "overlaps", name), name).toBe(0);
        expect(value(rows, "requests per grant", name), name).toBeGreaterThan(1);
        expect(value(rows, "round trips per handover", name), name).toBeGreaterThan(0);
      }
    },
  );

  it("measures the time to acquire a lock when the first response is lost", async () => {
    const rows = await rowsOf((bench) => lostReply(bench, 0, [holdfast]));
    expect(value(rows, "granted after")).toBeGreaterThan(0);
    // A new lease would have to wait until the first one expires.
    expect(value(rows, "granted after")).toBeLessThan(2900);
  });

  it("measures when a holder learns of a lost lock if the server hangs, which @upstash/lock never reports", async () => {
    const rows = await rowsOf((bench) => silentServer(bench, 4, [holdfast, upstashLock()]));
    expect(value(rows, "loss reported, relative to expiration")).toEqual(expect.any(Number));
    expect(value(rows, "loss reported, relative to expiration", upstashLock().name)).toBeNull();
  });

  it.each([...UNCONTENDED_WORKLOADS, ...CONTENDED_WORKLOADS])(
    "counts the requests and billed commands for $what",
    async (work) => {
      const rows = await rowsOf((bench) => costPerItem(bench, "cost", [3], [work]));
      expect(value(rows, "requests", `${work.what}: 3`)).toBeGreaterThanOrEqual(1);
      expect(value(rows, "billed", `${work.what}: 3`)).toBeGreaterThan(1);
    },
  );

  it.skipIf(!RUNS_ALL_TESTS || !tcp)(
    "compares Redis CPU time for an uncontended lock with the Redis in Action baseline lock",
    async () => {
      const rows = await rowsOf((bench) => serverCpu(bench, 3));
      for (const peer of ["holdfast, mutex", "holdfast, semaphore"])
        for (const metric of ["new name", "reused name"])
          expectRatio(rows, `${metric} vs. baseline`, metric, peer, "baseline lock");
    },
  );

  it.each(WORKLOADS)("measures the cost of $what with 2 and 4 items", async (work) => {
    const expected = (count: number) => workloadEffects(count)[work.what];
    const checked: Workload = {
      ...work,
      async prepare(client, count) {
        // Earlier scenarios leave locks behind.
        await network.call("command", "FLUSHALL");
        const { run, end } = await work.prepare(client, count, 50);
        return {
          run,
          async end() {
            try {
              await expect
                .poll(() => countOnServer(client), { timeout: 10_000 })
                .toEqual(expected(count)?.onServer);
            } finally {
              await end?.();
            }
          },
        };
      },
    };
    const rows = await rowsOf((bench) => costPerItem(bench, "growth", [2, 4], [checked]));
    expect([...new Set(rows.map(({ peer }) => peer))]).toEqual([`${work.what}: 2`, `${work.what}: 4`]);
    for (const count of [2, 4]) {
      const minRequests = expected(count)?.minRequests;
      if (minRequests)
        expect(value(rows, "requests", `${work.what}: ${count}`)).toBeGreaterThanOrEqual(minRequests / count);
    }
  });

  it("compares the CPU time of a streamed export with and without a lock", async () => {
    await network.call("resetMeter");
    const rows = await rowsOf((bench) => streamCpu(bench, 5000));
    for (const peer of ["lockedResponse", "lockRoute"])
      expectRatio(rows, "CPU vs. unwrapped", "CPU", peer, "unwrapped");
    // Both wrappers acquire and release the lock twice: to warm up, and for the measured download.
    await expect
      .poll(async () => (await network.call("meter")).requests, { timeout: 10_000 })
      .toBeGreaterThanOrEqual(8);
  });

  it("measures bundle sizes", async () => {
    const rows = await rowsOf(sizes);
    expect(rows.map(({ peer }) => peer)).toContain("holdfast");
    for (const row of rows) expect(row.median, row.peer).toBeGreaterThan(1000);
  });
});

describe("benchmark statistics and reports", () => {
  it("computes medians, ignoring NaN and reporting infinite values as null", () => {
    const measurements = createMeasurements();
    const subject = { scenario: "s", rttMs: 0, peer: "p" };
    for (const value of [3, 1, 2, Number.NaN]) measurements.add(subject, "m", "ms", value);
    for (const value of [5, Number.POSITIVE_INFINITY, Number.POSITIVE_INFINITY])
      measurements.add(subject, "rarely", "ms", value);
    expect(measurements.rows()).toMatchObject([
      { metric: "m", median: 2, min: 1, max: 3, runs: 3 },
      { metric: "rarely", median: null, min: 5, max: null, runs: 3 },
    ]);
    expect(quantile([4, 1, 3, 2], 0.5)).toBe(2);
    expect(quantile([], 0.5)).toBeNaN();
  });

  it("inversionPercent returns the percentage of waiter pairs granted out of arrival order", () => {
    const arrived = ["a", "b", "c", "d"];
    expect(inversionPercent(arrived, ["a", "b", "c", "d"])).toBe(0);
    expect(inversionPercent(arrived, ["d", "c", "b", "a"])).toBe(100);
    expect(inversionPercent(arrived, ["b", "a", "c", "d"])).toBeCloseTo(100 / 6);
  });

  it("formatTables prints a row per library and a column per metric", () => {
    const row = (peer: string, median: number | null): Row => ({
      scenario: "uncontended pair",
      rttMs: 0,
      peer,
      metric: "requests",
      unit: "requests",
      median,
      min: median,
      max: median,
      runs: 1,
    });
    const rows = [row("holdfast", 3), row("other", null), row("third", 2)];
    expect(formatTables(rows)).toContain("### uncontended pair\n");
    expect(formatTables(rows)).toMatch(/\| other +\| +never \|/);
    expect(tablesWithSpread([{ ...row("holdfast", 3), min: 2, max: 5 }])).toContain(" 3 (2–5) |");
  });

  it("withResults replaces only the tables that have new measurements", () => {
    const table = (name: string, text: string) => `<!-- bench: ${name} -->\n\n${text}\n\n<!-- /bench -->\n`;
    const document = `a\n${table("one", "old $&")}b\n${table("two", "kept")}`;
    const updated = `a\n${table("one", "| $1 |")}b\n${table("two", "kept")}`;
    expect(withResults(document, { one: "| $1 |" })).toBe(updated);
  });
});
