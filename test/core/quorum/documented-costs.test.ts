import { readFileSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import { expect, it } from "vitest";
import { describeQuorum, type QuorumClient } from "./support/quorum-fixture.ts";

const page = readFileSync(new URL("../../../docs/concepts/costs.md", import.meta.url), "utf8");

/** Reads a row of the cost table: rounds, then requests and billed commands for acquire, extend, and release. */
function documented(row: string): string[] {
  const line = page.split("\n").find((text) => text.startsWith(`| ${row} |`)) ?? "";
  return line
    .split("|")
    .slice(2, -1)
    .map((cell) => cell.trim());
}

for (const count of [3, 5])
  describeQuorum("the cost table in docs/concepts/costs.md", count, (f) => {
    it.each([
      ["with write-back", true],
      ["without write-back", false],
    ])("matches the measured cost of acquire, extend, and release %s", async (_, writeBack) => {
      const client = f.client({ writeBack });
      const { locks } = client;
      const first = await locks.acquire(f.name());
      await first.extend();
      await first.release();
      await settled(client);
      const name = f.name();
      const lease = await locks.acquire(name);
      const acquire = await settled(client);
      await lease.extend();
      const extend = await settled(client);
      await lease.release();
      const release = await settled(client);
      const [rounds, ...cells] = documented(`${count} nodes`);
      expect(rounds).toBe("1");
      expect(cells).toHaveLength(3);
      const measured = [acquire, extend, release].map(({ requests, billed }) => `${requests} / ${billed}`);
      expect(measured).toEqual(cells);
    });

    /** Waits until requests stop arriving. Returns totals across all nodes since the last call. */
    async function settled({ networks }: QuorumClient): Promise<{ requests: number; billed: number }> {
      let last = -1;
      for (;;) {
        const readings = await Promise.all(f.nodes.map(({ gateway }) => gateway.meter.read()));
        const sent = networks.flatMap((network) => network.requests);
        const requests = sent.filter(({ commands }) => commands[0]?.[0] === "EVALSHA").length;
        const billed = readings.reduce((sum, reading) => sum + reading.billedCommands, 0);
        if (requests === last) {
          await Promise.all(f.nodes.map(({ gateway }) => gateway.meter.reset()));
          for (const network of networks) network.clear();
          return { requests, billed };
        }
        last = requests;
        await sleep(250);
      }
    }
  });
