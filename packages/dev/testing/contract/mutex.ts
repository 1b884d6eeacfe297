import type { Lease } from "@holdfast/sdk";
import { expect, it, vi } from "vitest";
import { type ContractClients, makeKillable } from "./client-fixtures.ts";

export function mutexContract({ locks, name, store, timeScale = 1 }: ContractClients): void {
  const setupTwoClients = async () => ({
    ourClient: await locks(),
    otherClient: await locks(),
    lock: name(),
  });

  it("P1 while a lock is held, other callers get null or time out, and the holder's lease is unaffected", async () => {
    const { ourClient, otherClient, lock } = await setupTwoClients();
    const lease = await ourClient.acquire(lock, { ttlMs: 20_000 });
    expect(await otherClient.tryAcquire(lock, { ttlMs: 1000 * timeScale })).toBeNull();
    expect(await ourClient.tryAcquire(lock)).toBeNull();
    await expect(otherClient.acquire(lock, { waitMs: 0 })).rejects.toMatchObject({ code: "timeout" });
    expect(await lease.extend()).toBeGreaterThan(15_000);
    expect(await lease.release()).toBe("released");
    expect(await lease.release()).toBe("released");
    expect(await otherClient.tryAcquire(lock)).not.toBeNull();
  });

  it("P1 clients that increment a counter under the lock never lose an update", async () => {
    const lock = name();
    let counter = 0;
    let activeHolders = 0;
    const runWorker = async () => {
      const client = await locks();
      for (let i = 0; i < 3; i++)
        await client.request(lock, { waitMs: 20_000 }, async () => {
          expect(++activeHolders).toBe(1);
          const countBefore = counter;
          await new Promise((resolve) => setTimeout(resolve, 1));
          counter = countBefore + 1;
          activeHolders--;
        });
    };
    await Promise.all(Array.from({ length: 6 }, runWorker));
    expect(counter).toBe(18);
  });

  it("P2 fencing tokens increase after release, expiry and forced release", async () => {
    const client = await locks();
    const lock = name();
    const fences: number[] = [];
    const waysToEndLease: ((lease: Lease) => Promise<unknown>)[] = [
      (lease) => lease.release(),
      () => client.forceRelease(lock),
      (lease) => vi.waitFor(() => expect(lease.signal.aborted).toBe(true), 5000 * timeScale),
    ];
    for (const endLease of [...waysToEndLease, ...waysToEndLease]) {
      const lease = await client.acquire(lock, { ttlMs: 800 * timeScale });
      fences.push(lease.fence);
      await endLease(lease);
    }
    expect(fences).toEqual([...new Set(fences)].sort((a, b) => a - b));
    expect(fences.every(Number.isSafeInteger)).toBe(true);
  });

  it("P5 a holder notices the loss of its lease even if the server stops responding", async () => {
    const { store: killableStore, die } = makeKillable(await store());
    const lease = await (await locks({ store: killableStore })).acquire(name(), {
      ttlMs: 600 * timeScale,
      renew: true,
    });
    await die();
    await vi.waitFor(() => expect(lease.signal.aborted).toBe(true), 3000 * timeScale);
    expect(lease.remainingMs()).toBe(0);
  });

  it("P8 an automatically renewed lease keeps the lock past its TTL until it's released", async () => {
    const { ourClient, otherClient, lock } = await setupTwoClients();
    const lease = await ourClient.acquire(lock, { ttlMs: 1500 * timeScale, renew: true });
    await new Promise((resolve) => setTimeout(resolve, 2000 * timeScale));
    expect(lease.signal.aborted).toBe(false);
    expect(await otherClient.tryAcquire(lock)).toBeNull();
    expect(await lease.release()).toBe("released");
    expect(await otherClient.tryAcquire(lock)).not.toBeNull();
  });

  it("extend() sets the remaining time and never shortens it", async () => {
    const lease = await (await locks()).acquire(name(), { ttlMs: 5000 });
    expect(await lease.extend(20_000)).toBeGreaterThan(15_000);
    expect(await lease.extend(1000)).toBeGreaterThan(14_000);
    expect(await lease.extend(20_000)).toBeLessThanOrEqual(20_000);
  });

  it("another client can adopt a lease, and a retry with the same attemptId returns the same lease", async () => {
    const { ourClient, otherClient, lock } = await setupTwoClients();
    const attemptId = `attempt-${crypto.randomUUID()}`;
    const lease = await ourClient.acquire(lock, { attemptId });
    const retriedLease = await otherClient.acquire(lock, { attemptId });
    expect([retriedLease.owner, retriedLease.fence]).toEqual([lease.owner, lease.fence]);
    const adoptedLease = otherClient.adopt(JSON.parse(JSON.stringify(lease.handOver())));
    expect(await adoptedLease.extend()).toBeGreaterThan(0);
    expect(await adoptedLease.release()).toBe("released");
    await expect(ourClient.acquire(lock, { attemptId })).rejects.toMatchObject({ code: "attempt-ended" });
  });

  it("after a forced release, the holder's extend() and release() report the lease as lost", async () => {
    const { ourClient, otherClient, lock } = await setupTwoClients();
    const lease = await ourClient.acquire(lock);
    expect(await otherClient.forceRelease(lock)).toBe(true);
    expect(await otherClient.forceRelease(lock)).toBe(false);
    await expect(lease.extend()).rejects.toMatchObject({ code: "lost", reason: "taken" });
    expect(await lease.release()).toBe("lost");
  });

  it("lockDelayMs keeps the lock unavailable for that long after the lease expires", async () => {
    const { ourClient, otherClient, lock } = await setupTwoClients();
    const lease = await ourClient.acquire(lock, { ttlMs: 800 * timeScale, lockDelayMs: 500 * timeScale });
    const nextLease = await otherClient.acquire(lock);
    // A fencing token is the server's acquisition time in microseconds.
    expect((nextLease.fence - lease.fence) / 1000).toBeGreaterThanOrEqual(1300 * timeScale - 1);
  });
}
