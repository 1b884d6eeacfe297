/** @module-tag nightly */

import { expect, it } from "vitest";
import { createLocks, restStore } from "../../packages/sdk/core/index.ts";
import { descendants } from "../../test/support/list-processes.ts";
import { runLoadTest } from "./load.ts";
import { readOptions } from "./options.ts";
import { formatReport } from "./report.ts";
import { TOKEN } from "./start-processes.ts";

it("the load test runs SDK and HTTP clients with injected faults, and reports a key whose TTL is too long", async () => {
  const args = "--soak --minutes 0.1 --clients 20 --rate 40 --faults 0.1 --no-drain";
  const options = readOptions(args.split(" "));
  if (options === "help") throw new Error("no options");
  let gatewayUrl = "";
  const report = await runLoadTest(options, new AbortController().signal, {
    onStart: async (processes) => {
      gatewayUrl = processes.gatewayUrl;
      const locks = createLocks({ store: restStore({ url: gatewayUrl, token: TOKEN }) });
      await locks.acquire("until-tomorrow", { ttlMs: 86_400_000 });
    },
  });

  expect(report.problems).toEqual(["keys without a TTL, or with too long a one: holdfast:{until-tomorrow}"]);
  expect(formatReport(report)).toContain("- keys without a TTL, or with too long a one");
  expect(formatReport(report)).toContain("**Failed.**");

  const names = ["sdk", "http", "gateway", "workerd", "engine"];
  expect(report.samples.length).toBeGreaterThan(1);
  for (const { processes, engine } of [...report.samples, report.atRest]) {
    for (const name of names) expect(processes[name]?.rss, name).toBeGreaterThan(10_000_000);
    for (const name of names.slice(0, 4)) expect(processes[name]?.heapUsed, name).toBeGreaterThan(1_000_000);
    expect(engine.usedMemory).toBeGreaterThan(100_000);
  }
  const { cycles, holds } = report.atRest;
  const viaHttp = Object.keys(cycles).map((kind) => kind.startsWith("HTTP"));
  expect(new Set(viaHttp)).toEqual(new Set([true, false]));
  expect(holds).toBeGreaterThan(20);
  expect(report.answers[200]).toBeGreaterThan(5);
  expect(report.database.hit).toBeGreaterThan(5);

  await expect(fetch(gatewayUrl)).rejects.toThrow();
  expect(descendants(process.pid).filter(({ command }) => /load|workerd|embedded/.test(command))).toEqual([]);
}, 120_000);
