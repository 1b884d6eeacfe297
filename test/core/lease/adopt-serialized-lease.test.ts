import { setTimeout as sleep } from "node:timers/promises";
import { describe, expect, it } from "vitest";
import type { Lease } from "../../../packages/sdk/core/index.ts";
import { onEveryEngine } from "../../support/fixture.ts";
import { readState } from "../waiting/waiter-and-queue-helpers.ts";

const send = (lease: Lease): unknown => JSON.parse(JSON.stringify(lease.handOver()));

onEveryEngine("a lease that is handed to another process", (fixture) => {
  const isHeld = async (name: string) => (await readState(fixture, name)).held;

  describe("close() on the sending client", () => {
    it("keeps the handed-over lease held, and releases the other leases", async () => {
      const { locks } = fixture.client();
      const [sent, kept] = [await locks.acquire(fixture.name()), await locks.acquire(fixture.name())];
      const adopted = fixture.client().locks.adopt(send(sent));
      await locks.close();
      expect([await isHeld(sent.name), await isHeld(kept.name)]).toEqual([true, false]);
      expect(await adopted.release()).toBe("released");
    });

    it("keeps the outer lease held if a nested lease was serialized to JSON", async () => {
      const { locks } = fixture.client();
      const outer = await locks.acquire(fixture.name());
      send(await locks.acquire(outer.name, { within: outer }));
      await locks.close();
      expect(await isHeld(outer.name)).toBe(true);
    });

    it("stops renewing the handed-over lease", async () => {
      const { locks } = fixture.client();
      const lease = await locks.acquire(fixture.name(), { ttlMs: 1000, renew: true });
      send(lease);
      await locks.close();
      await sleep(1100);
      expect(await isHeld(lease.name)).toBe(false);
    });
  });

  it("stays held by the adopting client when the sender reaches maxHoldMs", async () => {
    const options = { ttlMs: 1000, renew: { maxHoldMs: 3000 } };
    const lease = await fixture.client().locks.acquire(fixture.name(), options);
    const adopted = fixture.client().locks.adopt(send(lease));
    await adopted.extend(60_000);
    await sleep(3500);
    expect(lease.signal.reason).toMatchObject({ reason: "max-hold" });
    expect(await isHeld(lease.name)).toBe(true);
    expect(await adopted.release()).toBe("released");
  });

  it("is released when the adopting client closes", async () => {
    const lease = await fixture.client().locks.acquire(fixture.name());
    const { locks } = fixture.client();
    await locks.adopt(send(lease)).extend();
    await locks.close();
    expect(await isHeld(lease.name)).toBe(false);
  });

  it("can be extended after its original TTL if the sender had already extended it", async () => {
    const lease = await fixture.client().locks.acquire(fixture.name(), { ttlMs: 1000 });
    await lease.extend(60_000);
    const adopted = fixture.client().locks.adopt(send(lease));
    await sleep(5000);
    expect(await adopted.extend()).toBeGreaterThan(50_000);
  });

  describe("adopt() with the renew option", () => {
    it("starts renewing the lease immediately", async () => {
      const lease = await fixture.client().locks.acquire(fixture.name(), { ttlMs: 1000 });
      await sleep(800);
      const adopted = fixture.client().locks.adopt(send(lease), { renew: true });
      await sleep(5000);
      expect(adopted.remainingMs()).toBeGreaterThan(0);
      expect(await adopted.release()).toBe("released");
    });

    it("keeps a write lease if the first request after adoption gets no response", async () => {
      const lease = await fixture.client().locks.readWrite(fixture.name()).write.acquire({ ttlMs: 3000 });
      let requests = 0;
      const { locks } = fixture.client({
        timeoutMs: 5000,
        fetch: (...request) => (++requests === 1 ? new Promise<Response>(() => {}) : fetch(...request)),
      });
      const adopted = locks.adopt(send(lease), { renew: true });
      await sleep(6000);
      expect(await adopted.release()).toBe("released");
    });

    it("aborts the signal promptly if the lease was already released", async () => {
      const lease = await fixture.client().locks.acquire(fixture.name());
      const json = send(lease);
      await lease.release();
      const adopted = fixture.client().locks.adopt(json, { renew: true });
      await sleep(100);
      expect(adopted.signal.reason).toMatchObject({ reason: "taken" });
    });

    it("ends the lease after maxHoldMs", async () => {
      const lease = await fixture.client().locks.acquire(fixture.name(), { ttlMs: 1000 });
      const adopted = fixture.client().locks.adopt(send(lease), { renew: { maxHoldMs: 3000 } });
      await sleep(3100);
      expect(adopted.signal.reason).toMatchObject({ reason: "max-hold" });
      expect(await isHeld(lease.name)).toBe(false);
    });

    it("throws for invalid or unknown options", async () => {
      const { locks } = fixture.client();
      const json = send(await locks.acquire(fixture.name()));
      expect(() => locks.adopt(json, { renew: "yes" as never })).toThrow("renew must be");
      expect(() => locks.adopt(json, { ttlMs: 5 } as never)).toThrow('unknown adopt option "ttlMs"');
    });
  });
});
