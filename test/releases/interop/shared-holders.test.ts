import { expect, it } from "vitest";
import type { Lease, Locks } from "../../../packages/sdk/core/index.ts";
import { createLocksForVersion, forEachVersionPair } from "../../support/mixed-versions.ts";

// A reader revokes a shared lock's holders if two of its record's fields disagree. These tests make each
// version read what the other one wrote, with all holders in the record (4) and with some in the overflow (12).

const HOLD = { ttlMs: 60_000, waitMs: 0 };

forEachVersionPair("readers and permits held by both versions", (f, { first, second }) => {
  const connect = (): Locks[] => [first, second].map((version) => createLocksForVersion(version, f));

  /** Acquires `count` leases, with the versions taking turns. */
  async function acquireInTurns(count: number, acquire: (locks: Locks) => Promise<Lease>): Promise<Lease[]> {
    const [before, after] = connect() as [Locks, Locks];
    const leases: Lease[] = [];
    for (let i = 0; i < count; i++) leases.push(await acquire(i % 2 === 0 ? before : after));
    return leases;
  }

  it.each([4, 12])("%i permits stay held, and each release frees exactly one", async (permits) => {
    const name = f.name();
    const leases = await acquireInTurns(permits, (locks) => locks.semaphore(name, { permits }).acquire(HOLD));
    const semaphores = connect().map((locks) => locks.semaphore(name, { permits }));
    for (const [released, lease] of leases.entries()) {
      expect(await lease.extend()).toBeGreaterThan(0);
      for (const semaphore of semaphores)
        expect(await semaphore.tryAcquire({ weight: released + 1 })).toBeNull();
      for (const locks of connect()) expect((await locks.inspect(name)).used).toBe(permits - released);
      expect(await lease.release()).toBe("released");
    }
    for (const semaphore of semaphores)
      expect(await (await semaphore.acquire({ ...HOLD, weight: permits })).release()).toBe("released");
  });

  it.each([4, 12])(
    "%i readers keep out writers from both versions until the last one leaves",
    async (count) => {
      const name = f.name();
      const readers = await acquireInTurns(count, (locks) => locks.readWrite(name).read.acquire(HOLD));
      const readWriteLocks = connect().map((locks) => locks.readWrite(name));
      for (const [released, reader] of readers.entries()) {
        expect(await reader.extend()).toBeGreaterThan(0);
        for (const lock of readWriteLocks) expect(await lock.write.tryAcquire()).toBeNull();
        for (const locks of connect()) expect((await locks.inspect(name)).used).toBe(count - released);
        expect(await reader.release()).toBe("released");
      }
      for (const lock of readWriteLocks)
        expect(await (await lock.write.acquire(HOLD)).release()).toBe("released");
    },
  );

  it("a reader can't upgrade while the other version has a reader", async () => {
    const name = f.name();
    const locks = connect().map((client) => client.readWrite(name));
    const readers = await Promise.all(locks.map((lock) => lock.read.acquire(HOLD)));
    for (const [i, lock] of locks.entries())
      await expect(lock.upgrade(readers[i] as Lease)).rejects.toMatchObject({ code: "refused" });
    for (const reader of readers) expect(await reader.release()).toBe("released");
  });
});
