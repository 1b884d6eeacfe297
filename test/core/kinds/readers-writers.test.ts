import { expect, it, vi } from "vitest";
import { type Lease, LockLostError } from "../../../packages/sdk/core/index.ts";
import { onEveryEngine } from "../../support/fixture.ts";
import { STALL_MS } from "../../support/timing-tolerance.ts";
import { enqueue, grantedAt, onEveryWaitMode, readState } from "../waiting/waiter-and-queue-helpers.ts";

onEveryEngine("read/write lock downgrades and upgrades", (fixture) => {
  const lockOf = (name: string) => fixture.client().locks.readWrite(name);
  /** Sleeps using the server's clock. */
  async function pass(seconds: number): Promise<void> {
    const now = async () => Number(((await fixture.gateway.command("TIME")) as string[])[0]);
    const till = (await now()) + seconds;
    await vi.waitFor(async () => expect(await now()).toBeGreaterThanOrEqual(till), { timeout: 10_000 });
  }

  it("a rejected upgrade doesn't leave an expired reader holding the lock (simulation, rw, seed 18)", async () => {
    const name = fixture.name();
    const lock = lockOf(name);
    const [lease, other] = [await lock.read.acquire(), await lockOf(name).read.acquire()];
    await lockOf(name).read.acquire({ ttlMs: 100 + STALL_MS });
    await pass(2);
    await expect(lock.upgrade(lease)).rejects.toMatchObject({ code: "refused" });
    await other.release();
    await lease.release();
    expect(await lockOf(name).write.tryAcquire()).not.toBeNull();
  });

  it("a writer gets the lock after one reader is force-released and 1,000 others expire", async () => {
    const name = fixture.name();
    const { locks } = fixture.client();
    const { read, write } = locks.readWrite(name);
    const last = await read.acquire({ ttlMs: 60_000 });
    await Promise.all(Array.from({ length: 1000 }, () => read.acquire({ ttlMs: 5000 })));
    expect(await locks.forceRelease(name, { fence: last.fence })).toBe(true);
    await pass(6);
    expect(await write.tryAcquire()).not.toBeNull();
  });

  it("downgrade() rejects a lost or released lease and leaves the lock free", async () => {
    const name = fixture.name();
    const lock = lockOf(name);
    for (const end of [
      () => fixture.client().locks.forceRelease(name),
      () => fixture.gateway.command("FLUSHALL"),
    ]) {
      const lease = await lock.write.acquire();
      await end();
      await expect(lock.downgrade(lease)).rejects.toBeInstanceOf(LockLostError);
      expect(lease.signal.aborted).toBe(true);
      expect(await (await lockOf(name).write.acquire({ waitMs: 0 })).release()).toBe("released");
    }
    const released = await lock.write.acquire();
    await released.release();
    await expect(lock.downgrade(released)).rejects.toMatchObject({ code: "invalid-argument" });
  });

  it("P1 a lease is treated as shared after a downgrade whose reply was lost", async () => {
    const name = fixture.name();
    const client = await fixture.warmClient();
    const lock = client.locks.readWrite(name);
    const lease = await lock.write.acquire();
    client.network.fail({ action: "drop-reply", times: Number.POSITIVE_INFINITY });
    await expect(lock.downgrade(lease)).rejects.toMatchObject({ code: "unavailable" });
    client.network.clear();
    expect(await lockOf(name).read.tryAcquire()).not.toBeNull();
    expect(lease.mode).toBe("shared");
  });

  it("upgrade() and downgrade() reject another lock's lease without sending a request", async () => {
    const name = fixture.name();
    const client = await fixture.warmClient();
    const mutex = await client.locks.acquire(fixture.name());
    const other = await client.locks.readWrite(fixture.name()).read.acquire();
    const before = client.network.requests.length;
    for (const lease of [mutex, other, {} as Lease, null as never])
      for (const verb of ["upgrade", "downgrade"] as const)
        await expect(client.locks.readWrite(name)[verb](lease)).rejects.toMatchObject({
          code: "invalid-argument",
        });
    expect(client.network.requests.length).toBe(before);
  });
});

onEveryWaitMode("read/write locks", (fixture, client) => {
  const read = (name: string, options = {}) => client().locks.readWrite(name).read.acquire(options);
  const write = (name: string, options = {}) => client().locks.readWrite(name).write.acquire(options);

  it("releasing a write lease admits all readers at the front of the queue together", async () => {
    const name = fixture.name();
    const writer = await write(name);
    const waits = Array.from({ length: 5 }, () => () => read(name, { claimMs: 5000 }));
    const reading = await enqueue(fixture, name, [...waits, () => write(name)]);
    await writer.release();
    expect(await readState(fixture, name)).toMatchObject({ used: 5, waiting: 1 });
    const readers = (await Promise.all(reading.slice(0, 5))) as Lease[];
    expect(new Set(readers.map(({ fence }) => fence)).size).toBe(5);
    const at = readers.map(grantedAt);
    expect(Math.max(...at) - Math.min(...at)).toBeLessThan(1);
    for (const reader of readers) await reader.release();
    await (await reading[5])?.release();
  });
});
