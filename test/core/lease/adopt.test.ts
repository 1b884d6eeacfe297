import { setTimeout as sleep } from "node:timers/promises";
import { describe, expect, it } from "vitest";
import type { Lease } from "../../../packages/sdk/core/index.ts";
import { onEveryEngine } from "../../support/fixture.ts";
import { readState } from "../waiting/queue.ts";

const send = (lease: Lease): unknown => JSON.parse(JSON.stringify(lease));

onEveryEngine("a lease that is handed to another process", (fixture) => {
  const isHeld = async (name: string) => (await readState(fixture, name)).held;

  describe("close() of its sender", () => {
    it("leaves it to the adopter, and releases the other leases", async () => {
      const { locks } = fixture.client();
      const [sent, kept] = [await locks.acquire(fixture.name()), await locks.acquire(fixture.name())];
      const adopted = fixture.client().locks.adopt(send(sent));
      await locks.close();
      expect([await isHeld(sent.name), await isHeld(kept.name)]).toEqual([true, false]);
      expect(await adopted.release()).toBe("released");
    });

    it("leaves it alone if the JSON of a nested lease was taken", async () => {
      const { locks } = fixture.client();
      const outer = await locks.acquire(fixture.name());
      send(await locks.acquire(outer.name, { within: outer }));
      await locks.close();
      expect(await isHeld(outer.name)).toBe(true);
    });

    it("ends its renewal there", async () => {
      const { locks } = fixture.client();
      const lease = await locks.acquire(fixture.name(), { ttlMs: 1000, renew: true });
      send(lease);
      await locks.close();
      await sleep(1100);
      expect(await isHeld(lease.name)).toBe(false);
    });
  });

  it("is left to the adopter when the renewal of its sender reaches maxHoldMs", async () => {
    const options = { ttlMs: 1000, renew: { maxHoldMs: 3000 } };
    const lease = await fixture.client().locks.acquire(fixture.name(), options);
    const adopted = fixture.client().locks.adopt(send(lease));
    await adopted.extend(60_000);
    await sleep(3500);
    expect(lease.signal.reason).toMatchObject({ reason: "max-hold" });
    expect(await isHeld(lease.name)).toBe(true);
    expect(await adopted.release()).toBe("released");
  });

  it("is released by close() of its adopter", async () => {
    const lease = await fixture.client().locks.acquire(fixture.name());
    const { locks } = fixture.client();
    await locks.adopt(send(lease)).extend();
    await locks.close();
    expect(await isHeld(lease.name)).toBe(false);
  });

  it("can be extended after its first TTL if its sender had extended it by more", async () => {
    const lease = await fixture.client().locks.acquire(fixture.name(), { ttlMs: 1000 });
    await lease.extend(60_000);
    const adopted = fixture.client().locks.adopt(send(lease));
    await sleep(5000);
    expect(await adopted.extend()).toBeGreaterThan(50_000);
  });

  describe("with renew", () => {
    it("is renewed from the moment of its adoption", async () => {
      const lease = await fixture.client().locks.acquire(fixture.name(), { ttlMs: 1000 });
      await sleep(800);
      const adopted = fixture.client().locks.adopt(send(lease), { renew: true });
      await sleep(5000);
      expect(adopted.remainingMs()).toBeGreaterThan(0);
      expect(await adopted.release()).toBe("released");
    });

    it("survives the loss of the request that asks for its mode", async () => {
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

    it("is lost at once if it has ended", async () => {
      const lease = await fixture.client().locks.acquire(fixture.name());
      const json = send(lease);
      await lease.release();
      const adopted = fixture.client().locks.adopt(json, { renew: true });
      await sleep(100);
      expect(adopted.signal.reason).toMatchObject({ reason: "taken" });
    });

    it("ends after maxHoldMs", async () => {
      const lease = await fixture.client().locks.acquire(fixture.name(), { ttlMs: 1000 });
      const adopted = fixture.client().locks.adopt(send(lease), { renew: { maxHoldMs: 3000 } });
      await sleep(3100);
      expect(adopted.signal.reason).toMatchObject({ reason: "max-hold" });
      expect(await isHeld(lease.name)).toBe(false);
    });

    it("refuses wrong options", async () => {
      const { locks } = fixture.client();
      const json = send(await locks.acquire(fixture.name()));
      expect(() => locks.adopt(json, { renew: "yes" as never })).toThrow("renew must be");
      expect(() => locks.adopt(json, { ttlMs: 5 } as never)).toThrow('unknown adopt option "ttlMs"');
    });
  });
});
