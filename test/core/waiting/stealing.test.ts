import { expect, it } from "vitest";
import { LockLostError } from "../../../packages/sdk/core/index.ts";
import { onEveryEngine } from "../../support/fixture.ts";
import { createHeldLock, enqueue, eventually, readState } from "./waiter-and-queue-helpers.ts";

onEveryEngine("acquire() with steal: true", (f) => {
  it("takes a held lock with a higher fencing token, and the previous holder loses its lease", async () => {
    const { name, holder } = await createHeldLock(f);
    const thief = await f.client().locks.acquire(name, { steal: true });
    expect(thief.fence).toBeGreaterThan(holder.fence);
    await expect(holder.extend()).rejects.toBeInstanceOf(LockLostError);
    expect(holder.signal.reason).toMatchObject({ reason: "taken" });
    expect(await holder.release()).toBe("lost");
    expect(await thief.release()).toBe("released");
  });

  it("sends one request whether the lock is free or held", async () => {
    const name = f.name();
    const { locks, network } = await f.warmClient();
    await locks.acquire(name, { steal: true });
    await locks.acquire(name, { steal: true, waitMs: 0 });
    expect(network.requests).toHaveLength(2);
  });

  it("skips the queue, and no waiter is granted the lock in between", async () => {
    const { name, holder } = await createHeldLock(f);
    const waiter = f.client();
    const [waiting] = await enqueue(f, name, [() => waiter.locks.acquire(name)]);
    const thief = await f.client().locks.acquire(name, { steal: true });
    expect(await readState(f, name)).toMatchObject({ holders: [{ fence: thief.fence }], waiting: 1 });
    await holder.release();
    await thief.release();
    expect((await waiting).fence).toBeGreaterThan(thief.fence);
    expect(waiter.events.filter(({ type }) => type === "acquired")).toHaveLength(1);
  });

  it("revokes all shared leases and admits waiters that fit in the remaining capacity", async () => {
    const name = f.name();
    // More readers than the lock record can hold.
    const { locks } = f.client();
    const readers = await Promise.all(Array.from({ length: 20 }, () => locks.readWrite(name).read.acquire()));
    const [writer] = await enqueue(f, name, [() => f.client().locks.readWrite(name).write.acquire()]);
    const thief = await f.client().locks.readWrite(name).write.acquire({ steal: true });
    for (const reader of readers) expect(await reader.release()).toBe("lost");
    expect((await readState(f, name)).holders).toHaveLength(1);
    await thief.release();
    await (await writer).release();

    const permits = { permits: 2 };
    const both = f.name();
    await f.client().locks.semaphore(both, permits).acquire({ weight: 2 });
    const [next] = await enqueue(f, both, [() => f.client().locks.semaphore(both, permits).acquire()]);
    await f.client().locks.semaphore(both, permits).acquire({ steal: true });
    await next;
    expect(await readState(f, both)).toMatchObject({ used: 2, waiting: 0 });
  });

  it("takes a lock even during its lock delay", async () => {
    const name = f.name();
    await f.client().locks.acquire(name, { ttlMs: 500, lockDelayMs: 60_000 });
    await eventually(async () => (await readState(f, name)).held, false);
    expect(await f.client().locks.tryAcquire(name)).toBeNull();
    const lease = await f.client().locks.acquire(name, { steal: true });
    expect(lease.remainingMs()).toBeGreaterThan(0);
  });

  it("P3 retries once after a lost reply, and a late duplicate request doesn't steal again", async () => {
    const name = f.name();
    const { locks, network } = await f.warmClient();
    network.fail({ action: "drop-reply" });
    const thief = await locks.acquire(name, { steal: true });
    const [first] = network.requests;
    expect(network.requests).toHaveLength(2);
    await thief.release();
    const next = await f.client().locks.acquire(name);
    if (first) await f.deliver(first);
    expect(await readState(f, name)).toMatchObject({ holders: [{ fence: next.fence }] });
  });
});
