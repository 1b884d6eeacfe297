import { setTimeout as sleep } from "node:timers/promises";
import { expect, it } from "vitest";
import { type Lease, LockLostError } from "../../../packages/sdk/core/index.ts";
import { onEveryEngine } from "../../support/fixture.ts";
import { STALL_MS } from "../../support/timing-tolerance.ts";
import { eventually, readState } from "../waiting/waiter-and-queue-helpers.ts";

onEveryEngine("reentrant locking with the within option", (fixture) => {
  const scene = async (options = {}) => {
    const client = await fixture.warmClient();
    const name = fixture.name();
    const outer = await client.locks.acquire(name, options);
    const before = client.network.requests.length;
    return { ...client, name, outer, sent: () => client.network.requests.length - before };
  };

  it("returns a nested lease with the same owner, fencing token, and expiry, without a request", async () => {
    const { locks, name, outer, sent } = await scene();
    const inner = await locks.acquire(name, { within: outer });
    const innermost = await locks.tryAcquire(name, { within: inner });
    expect(sent()).toBe(0);
    for (const lease of [inner, innermost as Lease])
      expect([lease.owner, lease.fence, lease.expiresAt, lease.signal]).toEqual([
        outer.owner,
        outer.fence,
        outer.expiresAt,
        outer.signal,
      ]);
  });

  it("rejects a nested request() with the abort reason if its signal is already aborted", async () => {
    const { locks, name, outer } = await scene();
    const nested = locks.request(name, { within: outer, signal: AbortSignal.abort("enough") }, () => "ran");
    await expect(nested).rejects.toBe("enough");
  });

  it("releases the lock only when the outermost lease is released", async () => {
    const { locks, name, outer, sent } = await scene();
    const inner = await locks.acquire(name, { within: outer });
    const innermost = await locks.acquire(name, { within: inner });
    for (const lease of [innermost, inner, inner]) expect(await lease.release()).toBe("released");
    expect(inner.remainingMs()).toBe(0);
    expect(sent()).toBe(0);
    expect((await readState(fixture, name)).held).toBe(true);
    expect(outer.remainingMs()).toBeGreaterThan(0);
    expect(await outer.release()).toBe("released");
    expect((await readState(fixture, name)).held).toBe(false);
  });

  it("a nested lease's extend() extends the outer lease, and rejects once the nested lease is released", async () => {
    const { locks, name, outer } = await scene({ ttlMs: 5000 });
    const inner = await locks.acquire(name, { within: outer });
    expect(await inner.extend(20_000)).toBeGreaterThan(15_000);
    expect(outer.remainingMs()).toBeGreaterThan(15_000);
    await inner.release();
    await expect(inner.extend()).rejects.toMatchObject({ code: "invalid-argument" });
  });

  it("rejects without a request if the outer lease was released or has expired", async () => {
    const { locks, name, outer, sent } = await scene();
    await outer.release();
    const released = sent();
    await expect(locks.acquire(name, { within: outer })).rejects.toMatchObject({ code: "invalid-argument" });
    expect(sent()).toBe(released);

    const short = await locks.acquire(name, { ttlMs: 60 + STALL_MS });
    await eventually(() => short.signal.aborted, true);
    const expired = sent();
    await expect(locks.acquire(name, { within: short })).rejects.toBeInstanceOf(LockLostError);
    expect(sent()).toBe(expired);
  });

  it("rejects another lock's lease, a non-lease, or a write inside a read lease, without a request", async () => {
    const { locks, name, outer, sent } = await scene();
    const bad = { code: "invalid-argument" };
    await expect(locks.acquire(`${name}-other`, { within: outer })).rejects.toMatchObject(bad);
    for (const within of [{}, { name }, "lease", 1])
      await expect(locks.acquire(name, { within: within as never })).rejects.toMatchObject(bad);
    expect(sent()).toBe(0);
    const lock = locks.readWrite(`${name}-rw`);
    const reader = await lock.read.acquire();
    const before = sent();
    await expect(lock.write.acquire({ within: reader })).rejects.toMatchObject(bad);
    await lock.read.acquire({ within: reader });
    await expect(locks.acquireAll([name, `${name}-other`], { within: outer })).rejects.toMatchObject(bad);
    expect(sent()).toBe(before);
  });

  it("rejects a mutex inside a read lease on the same name, because that lease isn't exclusive", async () => {
    const [{ locks }, name] = [fixture.client(), fixture.name()];
    const within = await locks.readWrite(name).read.acquire();
    await expect(locks.acquire(name, { within })).rejects.toMatchObject({ code: "invalid-argument" });
    await locks.readWrite(name).read.acquire({ within });
  });

  it("rejects another client's lease if the database can't confirm that it covers the lock", async () => {
    const { name, outer } = await scene();
    const { locks, network } = fixture.client();
    network.fail({ action: "status", status: 401, times: 1 });
    await expect(locks.acquire(name, { within: outer })).rejects.toMatchObject({ code: "unauthorized" });
    await locks.acquire(name, { within: outer });
  });

  it("rejects a weight greater than the outer lease's weight", async () => {
    const { locks, name } = await scene();
    const semaphore = locks.semaphore(`${name}-s`, { permits: 3 });
    const outer = await semaphore.acquire({ weight: 2 });
    await semaphore.acquire({ within: outer, weight: 2 });
    const adopted = locks.adopt(JSON.parse(JSON.stringify(outer.handOver())));
    await semaphore.acquire({ within: adopted, weight: 2 });
    await expect(semaphore.acquire({ within: outer, weight: 3 })).rejects.toMatchObject({
      code: "invalid-argument",
    });
  });

  it("a nested request() runs its callback without releasing the outer lease", async () => {
    const { locks, name, outer, sent } = await scene();
    expect(await locks.request(name, { within: outer }, (lease) => lease.fence)).toBe(outer.fence);
    expect(sent()).toBe(0);
    expect((await readState(fixture, name)).held).toBe(true);
  });

  it("releasing a nested lease returns 'lost' if the outer lease was force-released", async () => {
    const { locks, name, outer } = await scene();
    const inner = await locks.acquire(name, { within: outer });
    await fixture.client().locks.forceRelease(name);
    await outer.extend().catch(() => {});
    expect(inner.signal.aborted).toBe(true);
    expect(await inner.release()).toBe("lost");
  });

  it("rejects another client's lease if it's released while the database is confirming it", async () => {
    const outer = await fixture.client().locks.acquire(fixture.name());
    const { locks, network } = await fixture.warmClient();
    network.fail({ action: "delay-reply", delayMs: 200 });
    const nested = locks.acquire(outer.name, { within: outer });
    await sleep(100);
    await outer.release();
    await expect(nested).rejects.toThrow("was released");
  });

  it("aborts a nested lease's signal if the outer lease is lost", async () => {
    const { locks } = fixture.client();
    const outer = await locks.acquire(fixture.name(), { ttlMs: 1000 });
    const nested = await locks.acquire(outer.name, { within: outer });
    const { signal } = nested;
    await sleep(1000);
    expect([signal.aborted, nested.remainingMs(), await nested.release()]).toEqual([true, 0, "expired"]);
  });
});
