import { setTimeout as sleep } from "node:timers/promises";
import { describe, expect, it, vi } from "vitest";
import { createLocks } from "../../../packages/sdk/core/index.ts";
import { memoryStore } from "../../../packages/sdk/stores/memory/index.ts";
import { onEveryEngine } from "../../support/fixture.ts";
import { readState } from "../waiting/waiter-and-queue-helpers.ts";

onEveryEngine("P1 lease objects stay consistent with the lock's read/write mode", (fixture) => {
  const lockOf = (name: string) => fixture.client().locks.readWrite(name);

  describe("a lease adopted from JSON that may predate an upgrade or downgrade", () => {
    it("becomes a read lease on extend() if the original was downgraded", async () => {
      const lock = lockOf(fixture.name());
      const lease = await lock.write.acquire();
      const adopted = fixture.client().locks.adopt(lease.handOver());
      await lock.downgrade(lease);
      await adopted.extend();
      expect([adopted.mode, adopted.fence]).toEqual(["shared", lease.fence]);
    });

    it("becomes a write lease on extend() if the original was upgraded, and can be downgraded", async () => {
      const name = fixture.name();
      const lease = await lockOf(name).read.acquire();
      const adopted = fixture.client().locks.adopt(lease.handOver());
      await lockOf(name).upgrade(lease);
      await adopted.extend();
      expect([adopted.mode, adopted.fence]).toEqual(["exclusive", lease.fence]);
      await lockOf(name).downgrade(adopted);
      expect(await lockOf(name).read.tryAcquire()).not.toBeNull();
    });

    it("covers a nested write only until the original is downgraded", async () => {
      const lock = lockOf(fixture.name());
      const lease = await lock.write.acquire();
      const [json, { locks }] = [lease.handOver(), fixture.client()];
      const write = () => locks.readWrite(lease.name).write.acquire({ within: locks.adopt(json) });
      expect((await write()).mode).toBe("exclusive");
      await lock.downgrade(lease);
      await expect(write()).rejects.toThrow("doesn't cover");
    });

    it("has no remaining time until the store confirms its mode", async () => {
      const lock = lockOf(fixture.name());
      const lease = await lock.write.acquire();
      const { locks, network } = await fixture.warmClient();
      const adopted = locks.adopt(lease.handOver());
      await lock.downgrade(lease);
      const isConversion = (commands: readonly (readonly string[])[]) =>
        commands.flat().includes("exclusive");
      network.fail({ action: "drop-request", times: Number.POSITIVE_INFINITY, when: isConversion });
      await expect(adopted.extend()).rejects.toMatchObject({ code: "unavailable" });
      expect(adopted.remainingMs()).toBe(0);
    });

    it("keeps the same mode and fencing token on the server if the mode never changed", async () => {
      const lease = await lockOf(fixture.name()).write.acquire();
      await fixture.client().locks.adopt(lease.handOver()).extend();
      expect((await readState(fixture, lease.name)).holders).toMatchObject([
        { mode: "exclusive", fence: lease.fence },
      ]);
    });
  });

  it.each(["sender", "adopter"])(
    "after a handover, the %s sees the other side's downgrade at its next renewal",
    async (who) => {
      const name = fixture.name();
      const sender = await lockOf(name).write.acquire({ ttlMs: 3000, renew: true });
      const adopter = fixture.client().locks.adopt(sender.handOver(), { renew: true });
      await adopter.extend();
      const [own, other] = who === "sender" ? [sender, adopter] : [adopter, sender];
      await lockOf(name).downgrade(other);
      await sleep(1500);
      expect([own.mode, own.fence]).toEqual(["shared", other.fence]);
      await own.release();
    },
  );

  it("a nested write lease becomes a read lease when the outer lease is downgraded", async () => {
    const lock = lockOf(fixture.name());
    const outer = await lock.write.acquire();
    const inner = await lock.write.acquire({ within: outer });
    await lock.downgrade(outer);
    expect([inner.mode, inner.fence]).toEqual(["shared", outer.fence]);
  });

  it("a late reply to an extension's mode check doesn't undo a downgrade", async () => {
    const { locks, network } = fixture.client();
    const lock = locks.readWrite(fixture.name());
    const lease = locks.adopt((await lock.write.acquire()).handOver());
    await lease.extend();
    network.fail({ action: "delay-reply", delayMs: 600 });
    const extending = lease.extend();
    await sleep(200);
    await Promise.all([lock.downgrade(lease), extending]);
    expect(lease.mode).toBe("shared");
  });

  it.each([
    ["write", "downgrade", "upgrade", "exclusive"],
    ["read", "upgrade", "downgrade", "shared"],
  ] as const)(
    "a %s lease counts as a read lease if %s() gets no reply, and %s() still works",
    async (side, unanswered, next, mode) => {
      const { locks, network } = fixture.client();
      const lock = locks.readWrite(fixture.name());
      const lease = await lock[side].acquire();
      // The store applies the conversion, but the reply is lost and the retry is rejected.
      network.fail({ action: "drop-reply" });
      const firstRequest = network.requests.length;
      network.fail({ action: "status", status: 401, when: (_, index) => index > firstRequest });
      await expect(lock[unanswered](lease)).rejects.toMatchObject({ code: "unauthorized" });
      expect(lease.mode).toBe("shared");
      await lock[next](lease);
      expect((await readState(fixture, lease.name)).holders).toMatchObject([{ mode, fence: lease.fence }]);
      expect(lease.mode).toBe(mode);
    },
  );

  it("a late reply to an upgrade does not undo the downgrade that was called after it", async () => {
    const { locks, network } = fixture.client();
    const lock = locks.readWrite(fixture.name());
    const lease = await lock.downgrade(await lock.write.acquire());
    network.fail({ action: "delay-reply", delayMs: 600 });
    const upgrading = lock.upgrade(lease);
    await sleep(200);
    await Promise.all([lock.downgrade(lease), upgrading]);
    expect(lease.mode).toBe("shared");
    expect((await readState(fixture, lease.name)).holders).toMatchObject([
      { mode: "shared", fence: lease.fence },
    ]);
  });
});

onEveryEngine("downgrade()", (fixture) => {
  it("applies to the lease's own lock, even if it's called through another namespace", async () => {
    const name = fixture.name();
    const own = fixture.client({ namespace: "a" }).locks.readWrite(name);
    const lease = await own.write.acquire();
    await fixture.client({ namespace: "b" }).locks.readWrite(name).downgrade(lease);
    expect(await own.read.tryAcquire()).not.toBeNull();
    expect(await lease.release()).toBe("released");
  });

  it("rejects a semaphore lease and leaves its permits held", async () => {
    const { locks } = fixture.client();
    const pool = locks.semaphore(fixture.name(), { permits: 3 });
    const lease = await pool.acquire({ weight: 3 });
    await expect(locks.readWrite(lease.name).downgrade(lease)).rejects.toMatchObject({
      code: "invalid-argument",
    });
    expect(await pool.tryAcquire()).toBeNull();
  });
});

onEveryEngine("the within option", (fixture) => {
  it("rejects a lease from another namespace", async () => {
    const name = fixture.name();
    const foreign = await fixture.client({ namespace: "a" }).locks.acquire(name);
    const { locks } = fixture.client({ namespace: "b" });
    await expect(locks.tryAcquire(name, { within: foreign })).rejects.toThrow(
      "another namespace or database",
    );
    expect(foreign.remainingMs()).toBeGreaterThan(0);
  });

  it("accepts a lease on the same lock from another client", async () => {
    const outer = await fixture.client().locks.acquire(fixture.name());
    const inner = await fixture.client().locks.acquire(outer.name, { within: outer });
    expect(inner.fence).toBe(outer.fence);
  });

  it("rejects with lost and doesn't run the callback if the adopted lease was already released", async () => {
    const lease = await fixture.client().locks.acquire(fixture.name());
    const { locks } = fixture.client();
    const adopted = locks.adopt(lease.handOver());
    await lease.release();
    const work = vi.fn();
    await expect(locks.request(lease.name, { within: adopted }, work)).rejects.toMatchObject({
      code: "lost",
    });
    expect(work).not.toHaveBeenCalled();
  });
});

onEveryEngine("upgrade() and downgrade()", (fixture) => {
  it.each(["upgrade", "downgrade"] as const)(
    "%s rejects an adopted mutex lease with kind-mismatch, and leaves it held",
    async (convert) => {
      for (const locks of [fixture.client().locks, createLocks({ store: memoryStore() })]) {
        const lease = await locks.acquire(fixture.name());
        // Only the store knows the lock kind, because JSON without a kind could also be an old read/write lease.
        const adopted = locks.adopt(lease.handOver());
        const converting = locks.readWrite(lease.name)[convert](adopted);
        await expect(converting).rejects.toMatchObject({ code: "kind-mismatch", lock: lease.name });
        expect(adopted.mode).toBe("exclusive");
        expect((await locks.inspect(lease.name)).holders).toMatchObject([
          { fence: lease.fence, mode: "exclusive" },
        ]);
      }
    },
  );
});
