import { expect, it, vi } from "vitest";
import type { RecordedRequest } from "../../packages/dev/testing/index.ts";
import type { Lease } from "../../packages/sdk/core/index.ts";
import { eventually, lastRequest, readState } from "../core/waiting/waiter-and-queue-helpers.ts";
import { onEveryEngine } from "../support/fixture.ts";
import { recordExpiresAt } from "../support/redis-server-state.ts";

const FREE = { held: false };

onEveryEngine("P3 duplicate requests", (fixture) => {
  const deliverTimes = async (times: number, request: RecordedRequest) => {
    for (let i = 0; i < times; i++) await fixture.deliver(request);
  };
  const passOn = async (name: string, times: number) => {
    const { locks } = fixture.client();
    for (let i = 0; i < times; i++) expect(await (await locks.acquire(name)).release()).toBe("released");
  };

  it("P3 forceRelease returns the original result if the server executes the request twice", async () => {
    const name = fixture.name();
    const { locks, network } = await fixture.warmClient();
    network.fail({ action: "duplicate", times: 2 });
    const lease = await fixture.client().locks.acquire(name);
    expect(await locks.forceRelease(name)).toBe(true);
    expect(await readState(fixture, name)).toMatchObject({ ...FREE, lastFence: lease.fence });
    expect(await locks.forceRelease(name)).toBe(false);
  });

  it("P3 a duplicate acquire returns the current lease with the same fencing token and a full TTL", async () => {
    const name = fixture.name();
    const client = await fixture.warmClient();
    const lease = await client.locks.acquire(name, { ttlMs: 5000, attemptId: "attempt-of-p3" });
    await deliverTimes(3, lastRequest(client));
    const again = await fixture.client().locks.acquire(name, { ttlMs: 60_000, attemptId: "attempt-of-p3" });
    expect([again.fence, again.owner]).toEqual([lease.fence, lease.owner]);
    expect(again.remainingMs()).toBeGreaterThan(50_000);
    const { holders } = await client.locks.inspect(name);
    expect(holders[0]?.expiresAt).toBeGreaterThanOrEqual(lease.fence / 1000 + 59_999);
    expect(await again.release()).toBe("released");
    expect(await readState(fixture, name)).toMatchObject({ ...FREE, lastFence: lease.fence });
  });

  it("P1 reusing a read lock's attemptId returns the same read lease and can't acquire the write lock", async () => {
    const { read, write } = fixture.client().locks.readWrite(fixture.name());
    const reused = { attemptId: "attempt-of-a-reader", waitMs: 0 };
    const { fence } = await read.acquire(reused);
    await expect(write.acquire(reused)).rejects.toMatchObject({ code: "attempt-ended" });
    expect(await read.acquire(reused)).toMatchObject({ fence, mode: "shared" });
  });

  const ends: [string, (lease: Lease) => Promise<unknown>][] = [
    ["released", (lease) => lease.release()],
    ["force-released", ({ name }) => fixture.client().locks.forceRelease(name)],
    ["expired", ({ name }) => eventually(async () => (await readState(fixture, name)).held, false)],
  ];
  it.each(ends.flatMap(([how, end]) => [0, 10].map((others) => ({ how, end, others }))))(
    "P3 a duplicate acquire gets no lease once the original is $how and $others other leases have followed",
    async ({ end, others }) => {
      const name = fixture.name();
      const client = await fixture.warmClient();
      const lease = await client.locks.acquire(name, { ttlMs: 500, attemptId: "attempt-of-p3" });
      await end(lease);
      await passOn(name, others);
      await deliverTimes(2, lastRequest(client));
      expect(await readState(fixture, name)).toMatchObject(FREE);
      const repeated = fixture.client().locks.acquire(name, { attemptId: "attempt-of-p3" });
      await expect(repeated).rejects.toMatchObject({ code: "attempt-ended" });
      expect(await readState(fixture, name)).toMatchObject(FREE);
    },
  );

  it.each([0, 1, 10, 40])(
    'P3 release returns "released" if its first reply was lost, even after %i other leases',
    async (others) => {
      const name = fixture.name();
      let meanwhile: (() => Promise<Lease>) | undefined;
      let next: Promise<Lease> | undefined;
      const { locks, network } = await fixture.warmClient({
        fetch: async (...request) => {
          const answer = await fetch(...request);
          next ??= meanwhile?.();
          await next;
          return answer;
        },
      });
      const lease = await locks.acquire(name);
      meanwhile = async () => {
        await passOn(name, others);
        return fixture.client().locks.acquire(name);
      };
      network.fail({ action: "drop-reply" });
      expect(await lease.release()).toBe("released");
      // The retried release may finish before the other clients do.
      const fence = (await next)?.fence;
      expect(await readState(fixture, name)).toMatchObject({ held: true, lastFence: fence });
    },
  );

  it("P3 two clients waiting with the same attemptId use one permit, which is released only once", async () => {
    const semaphore = (name: string) => fixture.client().locks.semaphore(name, { permits: 3 });
    const name = fixture.name();
    const holder = await semaphore(name).acquire({ weight: 3 });
    const waits = [1, 2].map(() => semaphore(name).acquire({ attemptId: "attempt-of-two", waitMs: 1500 }));
    const outcomes = Promise.allSettled(waits);
    const state = () => readState(fixture, name);
    await vi.waitFor(async () => expect((await state()).waiting).toBeGreaterThan(0), 5000);
    await holder.release();
    await eventually(async () => (await state()).used, 1);
    for (const outcome of await outcomes)
      if (outcome.status === "fulfilled") await outcome.value.release().catch(() => {});
    await eventually(async () => (await state()).used, 0);
    expect(await semaphore(name).tryAcquire({ weight: 3 })).not.toBeNull();
  });

  it.each(["release", "forceRelease"])("P3 a duplicate %s does not end a later lease", async (how) => {
    const name = fixture.name();
    const client = await fixture.warmClient();
    const lease = await client.locks.acquire(name);
    await (how === "release" ? lease.release() : client.locks.forceRelease(name));
    const next = await fixture.client().locks.acquire(name);
    const endsAt = await recordExpiresAt(fixture, name);
    await deliverTimes(3, lastRequest(client));
    expect(await readState(fixture, name)).toMatchObject({ held: true, lastFence: next.fence });
    expect(await recordExpiresAt(fixture, name)).toBeCloseTo(endsAt, -1);
  });

  it("P3 a duplicate extend adds no time, and never shortens the lease", async () => {
    const name = fixture.name();
    const client = await fixture.warmClient();
    const lease = await client.locks.acquire(name, { ttlMs: 1000 });
    await lease.extend(5000);
    const short = lastRequest(client);
    await deliverTimes(3, short);
    const [holder] = (await readState(fixture, name)).holders;
    expect((holder?.expiresAt ?? 0) - Date.now()).toBeLessThanOrEqual(5000);

    await lease.extend(60_000);
    const endsAt = await recordExpiresAt(fixture, name);
    await deliverTimes(3, short);
    expect(await recordExpiresAt(fixture, name)).toBeCloseTo(endsAt, -1);
    expect(lease.remainingMs()).toBeGreaterThan(50_000);
  });
});
