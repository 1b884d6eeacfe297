import { readFile } from "node:fs/promises";
import { afterAll, beforeAll, expect, it } from "vitest";
import { redisServerPath } from "../../../packages/dev/testing/node/index.ts";
import { withoutPadding } from "../../support/markdown.ts";
import { type Bench, createMeasurements } from "../benchmark-runner.ts";
import { type Network, startNetwork } from "../start-simulated-network.ts";
import { measureObjectGrants, measureObjectHandover } from "./lock-handover.ts";
import { measureObjectCounts, objectCountTable } from "./request-counts.ts";

let network: Network;
beforeAll(async () => {
  network = await startNetwork(redisServerPath() === null ? "embedded" : "redis-server");
});
afterAll(() => network[Symbol.asyncDispose]());

const newBench = (): Bench => ({ network, measurements: createMeasurements(), runs: 1, progress: () => {} });
const read = (page: string) => readFile(new URL(`../../../docs/${page}`, import.meta.url), "utf8");

it("a Durable Object lock takes two requests and costs at most a quarter of Upstash's price, as documented", async () => {
  const bench = newBench();
  await measureObjectCounts(bench);
  const rows = bench.measurements.rows();
  const valueIn = (scenario: string, metric: string, peer = "Durable Object") =>
    rows.find((row) => row.scenario === scenario && row.metric === metric && row.peer === peer)?.median ??
    Number.NaN;
  for (const scenario of ["uncontended lock", "once, first call"])
    expect([valueIn(scenario, "round trips"), valueIn(scenario, "requests")]).toEqual([1, 2]);

  const costs = (await read("concepts/costs.md")).replaceAll("`", "").toLowerCase();
  for (const scenario of new Set(rows.map((row) => row.scenario))) {
    const [ours, upstash] = [valueIn(scenario, "$ per million"), valueIn(scenario, "$ per million", "Redis")];
    expect(ours, scenario).toBeLessThanOrEqual(upstash / 4);
    const counts = `${valueIn(scenario, "requests")} | ${valueIn(scenario, "rows written")}`;
    expect(costs).toContain(`| ${scenario} | ${counts} | $${ours.toFixed(2)} |`);
  }
  expect(await read("maintainers/benchmarks.md")).toContain(withoutPadding(objectCountTable(rows)));
});

it("the benchmark measures lock handover time and grants per second for Redis and a Durable Object", {
  tags: "nightly",
}, async () => {
  const bench = newBench();
  await measureObjectHandover(bench, 4, 3);
  await measureObjectGrants(bench, [2], 100);
  const timed = bench.measurements.rows().filter(({ unit }) => unit === "×" || unit === "per second");
  expect(timed.map(({ peer }) => peer)).toEqual(["Redis", "Durable Object", "Redis", "Durable Object"]);
  for (const row of timed) expect(row.median, `${row.peer}: ${row.metric}`).toBeGreaterThan(0);
});
