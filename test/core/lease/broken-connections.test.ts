import { setTimeout as sleep } from "node:timers/promises";
import { afterEach, describe, expect, it, vi } from "vitest";
import { createLocks, restStore } from "../../../packages/sdk/core/index.ts";
import { onEveryEngine, TOKEN } from "../../support/fixture.ts";

type Connections = "existing" | "new";
type Condition = "work" | "hang" | "are reset";

afterEach(() => void vi.unstubAllGlobals());

onEveryEngine("P15 broken connections", (fixture) => {
  /** Creates a client on a network whose existing and new connections can fail separately. */
  function connect(roundTripMs: number) {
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
    return { locks: createLocks({ store }), network, sentOver };
  }

  async function acquireOverNetwork(ttlMs: number, roundTripMs: number) {
    const { locks, ...rest } = connect(roundTripMs);
    return { lease: await locks.acquire(fixture.name(), { ttlMs, renew: true }), ...rest };
  }

  it("a call that waits recovers over the existing connections if new ones hang", async () => {
    const { locks, network } = connect(20);
    Object.assign(network, { existing: "hang", new: "hang" });
    const acquiring = locks.acquire(fixture.name());
    await sleep(100);
    network.existing = "work";
    expect(await (await acquiring).release()).toBe("released");
  });

  it.each([3000, 5000, 7000])(
    "a call succeeds if only new connections work just before its waitMs of %i ends",
    async (waitMs) => {
      const { locks, network } = connect(20);
      Object.assign(network, { existing: "hang", new: "hang" });
      const acquiring = locks.acquire(fixture.name(), { waitMs });
      await sleep(waitMs - 500);
      network.new = "work";
      expect(await (await acquiring).release()).toBe("released");
    },
  );

  describe.each(["hang", "are reset"] as const)("if new connections %s", (condition) => {
    it("a lease survives one lost reply, and then stays on the existing connections", async () => {
      const { lease, network, sentOver } = await acquireOverNetwork(30_000, 20);
      Object.assign(network, { existing: "hang", new: condition });
      await sleep(11_000);
      network.existing = "work";
      await sleep(19_000);
      expect(sentOver.splice(0)).toContain("new");
      await sleep(60_000);
      expect(await lease.release()).toBe("released");
      expect(sentOver).not.toContain("new");
    });

    describe.each(["existing", "new"] as const)("during an outage after which only %s ones work", (kind) => {
      const marginMs = kind === "new" && condition === "hang" ? 1000 : 2000;
      it.each([
        { ttlMs: 3500, roundTripMs: 10 },
        { ttlMs: 4500, roundTripMs: 100 },
        { ttlMs: 7000, roundTripMs: 500 },
        { ttlMs: 15_000, roundTripMs: 200 },
        { ttlMs: 30_000, roundTripMs: 500 },
      ])(
        `a lease survives if ${marginMs} ms plus three round trips are left (TTL: $ttlMs ms, round trip: $roundTripMs ms)`,
        async ({ ttlMs, roundTripMs }) => {
          const { lease, network } = await acquireOverNetwork(ttlMs, roundTripMs);
          Object.assign(network, { existing: "hang", new: condition });
          await sleep(lease.remainingMs() - marginMs - 3 * roundTripMs);
          network[kind] = "work";
          await sleep(5000);
          expect(await lease.release()).toBe("released");
        },
      );
    });
  });
});
