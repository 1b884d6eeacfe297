import { createLocks, restStore } from "@holdfast/sdk";
import { expect, test, vi } from "vitest";
import type { LockPageBody, StuckBody } from "../../protocol/index.ts";
import { createTestLockApp, testService } from "../test-service.ts";

const service = testService();

test("a semaphore is ranked by its oldest holder after ten others have joined", async () => {
  const app = createTestLockApp(service.options());
  const join = (host: string) =>
    app.acquire("pool", { kind: "semaphore", permits: 50, weight: 2, ttlMs: 600_000, metadata: { host } });
  await join("stuck");
  // The two start times come from different replies, and each is off by its reply's delay.
  const joinedAt = Date.now();
  await vi.waitUntil(() => Date.now() > joinedAt + 1000, 5000);
  await app.acquire("mutex", { ttlMs: 600_000 });
  for (let i = 0; i < 10; i++) await join(`new-${i}`);
  const expected = [{ name: "pool", holder: { metadata: { host: "stuck" } } }, { name: "mutex" }];
  expect((await app.call<StuckBody>("GET", "/v1/stuck")).locks.longestHeld).toMatchObject(expected);
  const { locks } = await app.call<LockPageBody>("GET", "/v1/locks?sort=held");
  expect(locks).toMatchObject(expected);
  expect(locks[0]?.holders).toBe(11);
});

test.each([
  ["sort=name", "stuck"],
  ["sort=waiting", "stuck"],
  ["sort=ends", "brief"],
  ["holder=brief", "brief"],
])("a semaphore's row in a list with %s shows the %s holder", async (query, host) => {
  const app = createTestLockApp(service.options());
  const join = (host: string, ttlMs = 600_000) =>
    app.acquire("pool", { kind: "semaphore", permits: 50, ttlMs, metadata: { host } });
  await join("stuck");
  for (let i = 0; i < 10; i++) await join(`new-${i}`);
  await join("brief", 300_000);
  const { locks } = await app.call<LockPageBody>("GET", `/v1/locks?${query}`);
  expect(locks).toMatchObject([{ holders: 12, holder: { metadata: { host } } }]);
});

test("a semaphore's row shows when its oldest holder last renewed", async () => {
  const app = createTestLockApp(service.options());
  const join = () => app.acquire("pool", { kind: "semaphore", permits: 2, ttlMs: 600_000 });
  const { owner } = await join();
  await join();
  await expect
    .poll(async () => {
      await app.call("POST", "/v1/locks/pool/extend", { owner, ttlMs: 300_000 });
      const holder = (await app.call<LockPageBody>("GET", "/v1/locks?sort=name")).locks[0]?.holder;
      return Number(holder?.renewedAt) - Number(holder?.since);
    })
    .toBeGreaterThan(0);
});

test("finding the longest holds costs at most 12 times as much for ten times the shared locks", async () => {
  async function measure(lockCount: number) {
    const options = service.options();
    const locks = createLocks({ store: restStore(options.redis), namespace: options.namespace });
    const join = (_: unknown, i: number) =>
      locks.semaphore(`pool:${i}`, { permits: 3 }).acquire({ ttlMs: 600_000, renew: false });
    for (let i = 0; i < 3; i++) await Promise.all(Array.from({ length: lockCount }, join));
    const app = createTestLockApp(options);
    const read = async () => {
      for (const path of ["/v1/stuck", "/v1/locks?sort=held", "/v1/locks?sort=name"])
        await app.call("GET", path);
    };
    // The first request also scans the database.
    await read();
    await service.gateway.meter.reset();
    await read();
    return service.gateway.meter.read();
  }
  const [small, large] = [await measure(15), await measure(150)];
  for (const cost of ["requests", "billedCommands", "bytesOut"] as const)
    expect(large[cost], cost).toBeLessThanOrEqual(12 * small[cost]);
}, 60_000);
