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

  it("a call's retry tries the existing connections if new ones hang", async () => {
    const { locks, network } = connect(20);
    Object.assign(network, { existing: "hang", new: "hang" });
    await expect(locks.inspect(fixture.name())).rejects.toMatchObject({ code: "unavailable" });
    network.existing = "work";
    const lease = await locks.tryAcquire(fixture.name());
    expect(await lease?.release()).toBe("released");
  });

  it("a call's first try after an outage takes a new connection, even if those stalled last", async () => {
    const { locks, network, sentOver } = connect(200);
    Object.assign(network, { existing: "hang", new: "hang" });
    await expect(locks.inspect(fixture.name())).rejects.toMatchObject({ code: "unavailable" });
    expect(sentOver.splice(0).at(-1)).toBe("new");
    network.new = "work";
    await locks.inspect(fixture.name());
    expect(sentOver).not.toContain("existing");
  });

  describe.each(["hang", "are reset"] as const)("if new connections %s", (condition) => {
    it("a lease survives one lost reply, and then stays on the existing connections", async () => {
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
        "a lease survives if two seconds plus three round trips are left (TTL: $ttlMs ms, round trip: $roundTripMs ms)",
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
