import { setTimeout as sleep } from "node:timers/promises";
import { describe, expect, it } from "vitest";
import { createLocksOver, storeConnection } from "../../../packages/sdk/core/commands/index.ts";
import { createLocks, restStore, type Store } from "../../../packages/sdk/core/index.ts";
import { onEveryEngine } from "../../support/fixture.ts";
import { restOptions } from "../waiting/waiter-and-queue-helpers.ts";

const never = () => new Promise<Response>(() => {});
const readOnly: typeof fetch = async () => Response.json({ error: "READONLY" }, { status: 400 });

const OUTAGES: Record<string, typeof fetch> = {
  "requests get no response": never,
  "replies are lost": (...request) => fetch(...request).then(never),
  "a proxy returns 503": async () => new Response("", { status: 503 }),
  "the server is read-only": readOnly,
};

onEveryEngine("P15 a renewed lease", (fixture) => {
  describe.each(Object.entries(OUTAGES))("when %s", (_, failing) => {
    it.each([
      { count: 1, ttlMs: 3000, roundTripMs: 10 },
      { count: 1, ttlMs: 7000, roundTripMs: 400 },
      { count: 1, ttlMs: 30_000, roundTripMs: 80 },
      { count: 120, ttlMs: 10_000, roundTripMs: 80 },
    ])(
      "survives an outage that ends a second plus a round trip before expiry (leases: $count, TTL: $ttlMs ms, round trip: $roundTripMs ms)",
      async ({ count, ttlMs, roundTripMs }) => {
        let isDown = false;
        const { locks } = await fixture.warmClient({
          timeoutMs: 5000,
          async fetch(...request) {
            if (isDown) return failing(...request);
            await sleep(roundTripMs);
            return fetch(...request);
          },
        });
        const take = () => locks.acquire(fixture.name(), { ttlMs, renew: true });
        const leases = await Promise.all(Array.from({ length: count }, take));
        isDown = true;
        await sleep(Math.min(...leases.map((lease) => lease.remainingMs())) - 1000 - roundTripMs);
        isDown = false;
        await sleep(2000);
        expect(leases.filter(({ signal }) => signal.aborted)).toHaveLength(0);
        await locks.close();
      },
    );
  });

  it("survives an outage that covers the first renewal of a process and its database", async () => {
    const requestMs = 1200;
    let isDown = false;
    const { locks } = fixture.client({
      timeoutMs: 5000,
      async fetch(url, init) {
        if (isDown) return never();
        await sleep(requestMs);
        const isDigest = String(init?.body).includes("EVALSHA");
        return isDigest ? Response.json({ error: "NOSCRIPT" }, { status: 400 }) : fetch(url, init);
      },
    });
    const lease = await locks.acquire(fixture.name(), { renew: true });
    isDown = true;
    await sleep(lease.remainingMs() - 1000 - requestMs);
    isDown = false;
    await sleep(4000);
    expect(lease.signal.aborted).toBe(false);
    await lease.release();
  });

  it("stays held if replies take longer than the interval between renewal retries", async () => {
    const { locks, network } = await fixture.warmClient({ timeoutMs: 5000 });
    const lease = await locks.acquire(fixture.name(), { ttlMs: 9000, renew: true });
    network.fail({ action: "delay-reply", delayMs: 2500, times: Number.POSITIVE_INFINITY });
    await sleep(40_000);
    expect(lease.signal.aborted).toBe(false);
    network.clear();
    await locks.close();
  });

  it.each([7000, 7250, 7500, 7750])(
    "survives a read-only period in which each error takes a full round trip (TTL: %i ms)",
    async (ttlMs) => {
      const roundTripMs = 400;
      let isReadOnly = false;
      const { locks } = await fixture.warmClient({
        async fetch(...request) {
          const send = isReadOnly ? readOnly : fetch;
          await sleep(roundTripMs);
          return send(...request);
        },
      });
      const lease = await locks.acquire(fixture.name(), { ttlMs, renew: true });
      isReadOnly = true;
      await sleep(lease.remainingMs() - 1000 - roundTripMs);
      isReadOnly = false;
      await sleep(2500);
      expect(await lease.release()).toBe("released");
    },
  );

  it("stays held after an outage, even with 200 failed calls waiting for cleanup", async () => {
    const roundTripMs = 80;
    let isDown = false;
    const store = restStore({
      ...restOptions(fixture),
      async fetch(...request) {
        if (isDown) return new Response("", { status: 503 });
        await sleep(roundTripMs);
        return fetch(...request);
      },
    });
    // Like the lock service client, this client needs one request per cleanup.
    const commands = { ...storeConnection(store, "holdfast").commands, cancelAll: undefined };
    const locks = createLocksOver({ commands });
    const lease = await locks.acquire(fixture.name(), { ttlMs: 10_000, renew: true });
    await sleep(3000);
    isDown = true;
    await sleep(2000);
    await Promise.allSettled(Array.from({ length: 200 }, () => locks.tryAcquire(fixture.name())));
    await sleep(lease.remainingMs() - 1000 - roundTripMs);
    isDown = false;
    await sleep(4000);
    expect(lease.signal.aborted).toBe(false);
    await locks.close();
  });

  it("stays held while a different shard is unresponsive", async () => {
    const rest = restStore({ ...restOptions(fixture), timeoutMs: 5000 });
    const silent = restStore({ ...restOptions(fixture), timeoutMs: 5000, fetch: never });
    const slotOf = (key: string) => Number(key.includes("frozen"));
    let isFrozen = false;
    const store: Store = {
      slotOf,
      run: (script, keys, ...more) =>
        (isFrozen && slotOf(keys[0] ?? "") ? silent : rest).run(script, keys, ...more),
    };
    const locks = createLocks({ store });
    const frozen = await locks.acquire(`frozen-${fixture.name()}`, { ttlMs: 45_000, renew: true });
    const healthy = await locks.acquire(fixture.name(), { ttlMs: 2000, renew: true });
    isFrozen = true;
    await sleep(46_000);
    expect([frozen.signal.aborted, healthy.signal.aborted]).toEqual([true, false]);
    await healthy.release();
  });
});
