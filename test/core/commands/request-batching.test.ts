import { Redis } from "@upstash/redis";
import { expect, it } from "vitest";
import { createLocks, restStore, type Store } from "../../../packages/sdk/core/index.ts";
import { upstashStore } from "../../../packages/sdk/stores/upstash/index.ts";
import { onEveryEngine, TOKEN } from "../../support/fixture.ts";

// A process has about a thousand file descriptors, and each open request uses one.

/** Counts total and concurrent requests for locks starting with `prefix`. */
function countRequests(prefix: string) {
  const platform = globalThis.fetch;
  const count = { open: 0, most: 0, requests: 0 };
  globalThis.fetch = async (input, init) => {
    // Clients of other tests may still be cleaning up.
    if (!String(init?.body).includes(prefix)) return platform(input, init);
    count.requests++;
    count.most = Math.max(count.most, ++count.open);
    try {
      return await platform(input, init);
    } finally {
      count.open--;
    }
  };
  const restore = () => {
    globalThis.fetch = platform;
  };
  return { count, restore };
}

onEveryEngine("request batching", (fixture) => {
  const upstashClient = () => new Redis({ url: fixture.gateway.url, token: TOKEN, enableTelemetry: false });
  const stores: [string, () => Store][] = [
    ["restStore", () => restStore({ url: fixture.gateway.url, token: TOKEN })],
    ["upstashStore", () => upstashStore(upstashClient())],
  ];

  it.each(stores)(
    "%s batches 1,500 concurrent acquires, with under 64 requests in flight and the backlog served in order",
    async (kind, makeStore) => {
      const { count, restore } = countRequests(`${kind}-`);
      try {
        const locks = createLocks({ store: makeStore() });
        const names = Array.from({ length: 1500 }, (_, i) => `${kind}-${i}`);
        const leases = await Promise.all(names.map((name) => locks.acquire(name, { ttlMs: 60_000 })));
        const fences = leases.slice(100).map(({ fence }) => fence);
        // On real servers, one connection can be faster than another.
        if (fixture.gateway.url.includes("virtual"))
          expect(fences, "later calls have greater tokens").toEqual([...fences].sort((a, b) => a - b));
        await Promise.all(leases.map((lease) => lease.release()));
        // The limit is 32, plus one for every 100 ms without a response.
        expect(count.most).toBeLessThan(64);
        expect(count.requests).toBeLessThan(500);
      } finally {
        restore();
      }
    },
  );

  it("a single uncontended acquire sends one request, with no batching delay", async () => {
    const { locks, network } = await fixture.warmClient();
    const name = fixture.name();
    const started = performance.now();
    const lease = await locks.acquire(name);
    if (fixture.gateway.url.includes("virtual")) expect(performance.now() - started).toBeLessThanOrEqual(2);
    expect(network.requests).toHaveLength(1);
    await lease.release();
  });
});
