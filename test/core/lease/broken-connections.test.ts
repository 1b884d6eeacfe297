import { setTimeout as sleep } from "node:timers/promises";
import { afterEach, describe, expect, it, vi } from "vitest";
import { createLocks, restStore } from "../../../packages/sdk/core/index.ts";
import { onEveryEngine, TOKEN } from "../../support/fixture.ts";

type Connections = "existing" | "new";
type Condition = "work" | "hang" | "are reset";

afterEach(() => void vi.unstubAllGlobals());

onEveryEngine("P15 a renewed lease", (fixture) => {
  /** Acquires a lease over a network whose existing and new connections can fail separately. */
  async function acquireOverNetwork(ttlMs: number, roundTripMs: number) {
    const network: Record<Connections, Condition> = { existing: "work", new: "work" };
    const sentOver: Connections[] = [];
    const gatewayFetch = fetch;
    vi.stubGlobal("fetch", async (_: string, init: RequestInit) => {
      const connections = init.keepalive === false ? "new" : "existing";
      const condition = network[connections];
      sentOver.push(connections);
      if (condition === "hang") return new Promise(() => {});
      await sleep(connections === "new" && condition === "work" ? 3 * roundTripMs : roundTripMs);
      if (condition === "are reset") throw new TypeError("fetch failed");
      return gatewayFetch(fixture.gateway.url, init);
    });
    // Stalls are tracked per host.
    const store = restStore({ url: `https://${crypto.randomUUID()}.test`, token: TOKEN });
    const lease = await createLocks({ store }).acquire(fixture.name(), { ttlMs, renew: true });
    return { lease, network, sentOver };
  }

  describe.each(["hang", "are reset"] as const)("if new connections %s", (condition) => {
    it("survives one lost reply, and then stays on the existing connections", async () => {
      const { lease, network, sentOver } = await acquireOverNetwork(30_000, 20);
      Object.assign(network, { existing: "hang", new: condition });
      await sleep(11_000);
      network.existing = "work";
      await sleep(60_000);
      expect(await lease.release()).toBe("released");
      expect(sentOver.filter((connections) => connections === "new")).toHaveLength(1);
    });

    describe.each(["existing", "new"] as const)("during an outage after which only %s ones work", (kind) => {
      it.each([
        { ttlMs: 3500, roundTripMs: 10 },
        { ttlMs: 4500, roundTripMs: 100 },
        { ttlMs: 7000, roundTripMs: 500 },
        { ttlMs: 15_000, roundTripMs: 200 },
        { ttlMs: 30_000, roundTripMs: 500 },
      ])(
        "survives if two seconds plus three round trips are left (TTL: $ttlMs ms, round trip: $roundTripMs ms)",
        async ({ ttlMs, roundTripMs }) => {
          const { lease, network } = await acquireOverNetwork(ttlMs, roundTripMs);
          Object.assign(network, { existing: "hang", new: condition });
          await sleep(lease.remainingMs() - 2000 - 3 * roundTripMs);
          network[kind] = "work";
          await sleep(5000);
          expect(await lease.release()).toBe("released");
        },
      );
    });
  });
});
