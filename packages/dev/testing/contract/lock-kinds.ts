import { type Clock, type Lease, systemClock } from "@holdfast/sdk";
import { expect, it, vi } from "vitest";
import type { ContractClients } from "./client-fixtures.ts";

export function readWriteContract({ enqueue, locks, name, timeScale = 1 }: ContractClients): void {
  const openLock = async (lockName: string) => (await locks()).readWrite(lockName);

  it("readers share the lock, and a writer holds it exclusively", async () => {
    const [a, b, c] = await openWithThreeClients(name(), openLock);
    const readers = [await a.read.acquire(), await b.read.acquire()];
    expect(await c.write.tryAcquire()).toBeNull();
    for (const reader of readers) expect(await reader.release()).toBe("released");
    const writer = await c.write.acquire();
    expect(await a.read.tryAcquire()).toBeNull();
    expect(await b.write.tryAcquire()).toBeNull();
    expect(await writer.release()).toBe("released");
  });

  it("P6 a reader waits behind a writer that was already waiting", async () => {
    const lockName = name();
    const [a, b, c] = await openWithThreeClients(lockName, openLock);
    const firstReader = await a.read.acquire();
    const [pendingWriter, pendingReader] = await enqueue(
      lockName,
      () => b.write.acquire(),
      () => c.read.acquire(),
    );
    await firstReader.release();
    const writer = (await pendingWriter) as Lease;
    expect(await a.read.tryAcquire()).toBeNull();
    await writer.release();
    expect(((await pendingReader) as Lease).fence).toBeGreaterThan(writer.fence);
  });

  it("a reader's lease expires even while another reader keeps renewing its own lease", async () => {
    const lockName = name();
    const [a, b, c] = await openWithThreeClients(lockName, openLock);
    const expiringLease = await a.read.acquire({ ttlMs: 500 * timeScale });
    const renewedLease = await b.read.acquire({ ttlMs: 700 * timeScale, renew: true });
    await vi.waitFor(() => expect(expiringLease.signal.aborted).toBe(true), 3000 * timeScale);
    expect(renewedLease.remainingMs()).toBeGreaterThan(0);
    await renewedLease.release();
    const writer = await c.write.acquire({ waitMs: 2000 * timeScale });
    expect(writer.fence).toBeGreaterThan(renewedLease.fence);
  });

  it("P1 a waiting writer doesn't get the lock while its holder downgrades", async () => {
    const lockName = name();
    const [a, b] = [await openLock(lockName), await openLock(lockName)];
    const lease = await a.write.acquire();
    const [pendingWriter] = await enqueue(lockName, () => b.write.acquire({ waitMs: 20_000 }));
    await a.downgrade(lease);
    expect(await (await locks()).inspect(lockName)).toMatchObject({
      holders: [{ mode: "shared" }],
      waiting: 1,
    });
    expect(await lease.release()).toBe("released");
    expect(((await pendingWriter) as Lease).fence).toBeGreaterThan(lease.fence);
  });

  it("a writer can downgrade to a reader, and a reader can upgrade only if there are no other readers", async () => {
    const lockName = name();
    const [a, b] = await openWithThreeClients(lockName, openLock);
    const lease = await a.write.acquire();
    await a.downgrade(lease);
    const otherReader = await b.read.acquire({ waitMs: 0 });
    await expect(a.upgrade(lease)).rejects.toMatchObject({ code: "refused" });
    await otherReader.release();
    const { fence } = lease;
    await a.upgrade(lease);
    expect(lease.fence).toBeGreaterThan(fence);
    expect(await b.read.tryAcquire()).toBeNull();
    expect(await lease.release()).toBe("released");
  });
}

async function openWithThreeClients<T>(
  lockName: string,
  openForClient: (lockName: string) => Promise<T>,
): Promise<[T, T, T]> {
  return [await openForClient(lockName), await openForClient(lockName), await openForClient(lockName)];
}

function skewedClock(offsetMs: number): Clock {
  return { ...systemClock, wall: () => systemClock.wall() + offsetMs };
}

export function semaphoreContract({ enqueue, locks, name, timeScale = 1 }: ContractClients): void {
  const openSemaphore = async (lockName: string, permits: number, options = {}) =>
    (await locks(options)).semaphore(lockName, { permits });

  it("grants a lease only if its weight fits in the remaining permits", async () => {
    const lockName = name();
    const [a, b] = [await openSemaphore(lockName, 3), await openSemaphore(lockName, 3)];
    const heavyLease = await a.acquire({ weight: 2 });
    const lightLease = await b.acquire();
    expect(await b.tryAcquire()).toBeNull();
    await heavyLease.release();
    expect(await b.tryAcquire({ weight: 3 })).toBeNull();
    expect(await b.tryAcquire({ weight: 2 })).not.toBeNull();
    expect(await lightLease.release()).toBe("released");
  });

  it("P1 a holder with a long TTL keeps its permit when another holder's short lease expires", async () => {
    const lockName = name();
    const [a, b, c] = [
      await openSemaphore(lockName, 2),
      await openSemaphore(lockName, 2),
      await openSemaphore(lockName, 2),
    ];
    const longLease = await a.acquire({ ttlMs: 60_000 });
    const shortLease = await b.acquire({ ttlMs: 800 * timeScale });
    await vi.waitFor(() => expect(shortLease.signal.aborted).toBe(true), 3000 * timeScale);
    const replacementLease = await c.acquire({ ttlMs: 60_000, waitMs: 2000 * timeScale });
    expect(await b.tryAcquire()).toBeNull();
    for (const lease of [longLease, replacementLease]) expect(await lease.release()).toBe("released");
  });

  it("P1 a client whose clock is wrong by hours neither steals nor loses a permit", async () => {
    const lockName = name();
    const accurateClient = await openSemaphore(lockName, 1);
    for (const offsetMs of [-7_200_000, 6000, 7_200_000]) {
      const lease = await accurateClient.acquire({ ttlMs: 30_000 });
      const skewedClient = await openSemaphore(lockName, 1, { clock: skewedClock(offsetMs) });
      expect(await skewedClient.tryAcquire()).toBeNull();
      await lease.release();
      const skewedLease = await skewedClient.acquire({ ttlMs: 30_000 });
      expect(skewedLease.remainingMs()).toBeGreaterThan(20_000);
      expect(await accurateClient.tryAcquire()).toBeNull();
      expect(await skewedLease.release()).toBe("released");
    }
  });

  it("P6 a waiter that needs fewer permits doesn't overtake an earlier waiter that needs more", async () => {
    const lockName = name();
    const [a, b, c] = [
      await openSemaphore(lockName, 2),
      await openSemaphore(lockName, 2),
      await openSemaphore(lockName, 2),
    ];
    const holderLease = await a.acquire();
    const [heavyWaiter, lightWaiter] = await enqueue(
      lockName,
      () => b.acquire({ weight: 2 }),
      () => c.acquire(),
    );
    expect(await a.tryAcquire()).toBeNull();
    await holderLease.release();
    const heavyLease = (await heavyWaiter) as Lease;
    await heavyLease.release();
    expect(((await lightWaiter) as Lease).fence).toBeGreaterThan(heavyLease.fence);
  });

  it("each caller's own permit limit applies; resizing to fewer permits affects all callers", async () => {
    const lockName = name();
    const [twoPermitSemaphore, threePermitSemaphore] = [
      await openSemaphore(lockName, 2),
      await openSemaphore(lockName, 3),
    ];
    const leases = [await twoPermitSemaphore.acquire(), await twoPermitSemaphore.acquire()];
    expect(await twoPermitSemaphore.tryAcquire()).toBeNull();
    leases.push(await threePermitSemaphore.acquire());
    expect(await threePermitSemaphore.tryAcquire()).toBeNull();
    await twoPermitSemaphore.resize(1);
    for (const lease of leases.slice(1)) await lease.release();
    expect(await threePermitSemaphore.tryAcquire()).toBeNull();
  });
}

export function multipleLocksContract({ locks, name, untilWaiting }: ContractClients): void {
  it("acquireAll acquires all the locks or none, and ignores duplicate names", async () => {
    const [ourClient, otherClient] = [await locks(), await locks()];
    const [a, b, c] = [name(), name(), name()];
    const holderLease = await otherClient.acquire(c);
    await expect(ourClient.acquireAll([a, b, c], { waitMs: 0 })).rejects.toMatchObject({ code: "timeout" });
    expect(await otherClient.tryAcquire(a)).not.toBeNull();
    await otherClient.forceRelease(a);
    await holderLease.release();
    const lease = await ourClient.acquireAll([c, a, b, a]);
    expect(lease.names).toEqual([a, b, c].sort());
    expect(await otherClient.tryAcquire(b)).toBeNull();
    expect(await lease.extend(20_000)).toBeGreaterThan(15_000);
    expect(await lease.release()).toBe("released");
    expect(await (await otherClient.acquireAll([a, b, c], { waitMs: 0 })).release()).toBe("released");
  });

  it("acquireAll doesn't deadlock if callers request overlapping locks in opposite orders", async () => {
    const allNames = [name(), name(), name()];
    const heldNames = new Set<string>();
    const runWorker = async (_: unknown, workerIndex: number) => {
      const client = await locks();
      for (let round = 0; round < 3; round++) {
        const names =
          workerIndex % 2 ? allNames.slice(round % 2) : allNames.slice(0, 2 + (round % 2)).reverse();
        const lease = await client.acquireAll(names, { waitMs: 20_000 });
        for (const name of names) {
          expect(heldNames.has(name)).toBe(false);
          heldNames.add(name);
        }
        await new Promise((resolve) => setTimeout(resolve, 1));
        for (const name of names) heldNames.delete(name);
        expect(await lease.release()).toBe("released");
      }
    };
    await Promise.all(Array.from({ length: 4 }, runWorker));
  });

  it("an aborted acquireAll releases the locks it had already acquired", async () => {
    const [ourClient, otherClient] = [await locks(), await locks()];
    const [a, b] = [name(), name()].sort() as [string, string];
    const holderLease = await otherClient.acquire(b);
    const controller = new AbortController();
    const pendingAcquire = ourClient.acquireAll([a, b], { signal: controller.signal });
    pendingAcquire.catch(() => {});
    await untilWaiting(b, 1);
    controller.abort("enough");
    await expect(pendingAcquire).rejects.toBe("enough");
    await untilWaiting(b, 0);
    await (await otherClient.acquire(a, { waitMs: 5000 })).release();
    expect(await holderLease.release()).toBe("released");
  });
}
