import { readFile } from "node:fs/promises";
import { afterAll, beforeAll, describe, expect, it, test } from "vitest";
import { newMarker, newName } from "../bench/benchmark-runner.ts";
import { holdfast } from "../bench/peers/lock-library-interface.ts";
import { redlock, upstashLock } from "../bench/peers/third-party-locks.ts";
import { type Network, startNetwork } from "../bench/start-simulated-network.ts";
import { type Cost, measureCosts } from "./costs.ts";

/** A long-polling wait can vary by one command, depending on timers. */
const TOLERANCE = 0.1;

test("the request and command counts in docs/reference/service.md match npm run costs", async () => {
  const documented = await readTable("Per 1,000 operations");
  const measured = await measureCosts();
  expect(documented).toHaveLength(measured.length);
  for (const [i, { label, requests, billed }] of measured.entries()) {
    const most = requests > 4000 ? TOLERANCE : 0;
    const near = (a: number, b = 0) => Math.abs(a - b) <= most * b;
    expect(near(requests, documented[i]?.requests), `${label}: ${requests} requests`).toBe(true);
    expect(near(billed, documented[i]?.billed), `${label}: ${billed} billed`).toBe(true);
  }
}, 60_000);

/** Returns the rows of the table whose first column has this heading. */
async function readTable(heading: string): Promise<Cost[]> {
  const page = await readFile(new URL("../../docs/reference/service.md", import.meta.url), "utf8");
  const table = page.match(/(?:^\|.*\n)+/gm)?.find((text) => text.startsWith(`| ${heading}`)) ?? "";
  return table.split("\n").flatMap((line) => {
    const [, label, requests, billed] = line.split("|").map((cell) => cell.trim());
    const numbers = [requests, billed].map((cell) => Number(cell?.replaceAll(",", "")));
    if (!label || numbers.some(Number.isNaN)) return [];
    return [{ label, requests: numbers[0] ?? 0, billed: numbers[1] ?? 0 }];
  });
}

describe("the cost of one acquire and release in docs/concepts/costs.md", () => {
  let network: Network;
  beforeAll(async () => {
    network = await startNetwork("redis-server");
  });
  afterAll(() => network[Symbol.asyncDispose]());

  it.each([
    ["Holdfast", holdfast, /^\|[^|]*Holdfast[^|]*\| +(\d+) \|$/m],
    ["@upstash/lock", upstashLock(), /^\|[^|]*@upstash\/lock[^|]*\| +(\d+) \|$/m],
    ["redlock", redlock, /^\|[^|]*redlock[^|]*\| +(\d+) \|$/m],
  ])("matches the measured billed commands for %s", async (_name, { connect }, figure) => {
    /** Acquires and releases a lock with a new client, as an edge function does. */
    const lockOnce = async () => {
      const client = await connect(network);
      await (await client.acquire(newName(), 5000, newMarker())).release();
      await client.close();
    };
    await lockOnce(); // loads the scripts
    await network.call("resetMeter");
    await lockOnce();
    const { billedCommands: billed } = await network.call("meter");
    const page = await readFile(new URL("../../docs/concepts/costs.md", import.meta.url), "utf8");
    expect(Number(figure.exec(page)?.[1])).toBe(billed);
  });
});
