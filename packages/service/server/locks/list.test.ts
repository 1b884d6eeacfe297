import { createLocks, restStore } from "@holdfast/sdk";
import { expect, onTestFinished, test, vi } from "vitest";
import type { LockPageBody } from "../../protocol/index.ts";
import { readLocksCached } from "../inventory/read-locks.ts";
import { createReaderHeaders, createTestLockApp, expectProblem, send, testService } from "../test-service.ts";

const service = testService();

async function startWith(names: readonly string[]) {
  const options = service.options();
  const locks = createLocks({ store: restStore(options.redis), namespace: options.namespace });
  const leases = await Promise.all(
    names.map((name) => locks.acquire(name, { ttlMs: 600_000, renew: false })),
  );
  const { app, call } = createTestLockApp(options);
  return { app, leases, list: (query: string) => call<LockPageBody>("GET", `/v1/locks?${query}`) };
}

const namesIn = ({ locks }: LockPageBody) => locks.map(({ name }) => name);

test("paging by name skips no locks if locks on earlier pages are released", async () => {
  const { leases, list } = await startWith(["a", "b", "c", "d"]);
  const { cursor } = await list("sort=name&limit=2");
  for (const lease of leases.slice(0, 2)) await lease.release();
  expect(namesIn(await list(`sort=name&limit=2&cursor=${cursor}`))).toEqual(["c", "d"]);
});

test("paging by name works if the last name on a page is very long or has special characters", async () => {
  const names = ["%0041", "a b&c", "half \ud83d", "€".repeat(512), "🔑", "\ufeffmark", "\uffff"].sort();
  const { list } = await startWith(names);
  let page = await list("sort=name&limit=1");
  const seen = namesIn(page);
  while (page.cursor !== undefined && seen.length <= names.length) {
    page = await list(`sort=name&limit=1&cursor=${page.cursor}`);
    seen.push(...namesIn(page));
  }
  expect(seen).toEqual(names);
});

test("GET /v1/locks accepts a numeric offset as a cursor, but rejects a cursor from another sort order", async () => {
  const { app, list } = await startWith(["a", "b"]);
  expect(namesIn(await list("sort=name&cursor=1"))).toEqual(["b"]);
  const { cursor } = await list("sort=name&limit=1");
  for (const query of [
    `cursor=${cursor}`,
    `sort=held&cursor=${cursor}`,
    "sort=name&cursor=1.5",
    "sort=name&cursor=after-a",
  ])
    expectProblem(await send(app, "GET", `/v1/locks?${query}`), 422, "invalid-argument");
});

test("a sorted lock list includes each lock's details if details=true", async () => {
  const { list } = await startWith(["a", "b", "c"]);
  expect(await list("sort=name&limit=2&details=true")).toMatchObject({
    total: 3,
    inspections: [
      { name: "a", held: true },
      { name: "b", held: true },
    ],
  });
});

/** Starts a service that has cached this many locks, and freezes the clock so the cache lasts. */
async function startWithCachedLocks(count: number) {
  const options = service.options();
  const locks = createLocks({ store: restStore(options.redis), namespace: options.namespace });
  for (let i = 0; i < count; i += 50) {
    const names = Array.from({ length: 50 }, (_, n) => `${n % 2 ? "order" : "user"}:${i + n}`);
    await locks.acquireAll(names, { ttlMs: 600_000, renew: false, metadata: { host: `web-${i % 100}` } });
  }
  vi.setSystemTime(Date.now());
  onTestFinished(() => void vi.useRealTimers());
  const app = createTestLockApp(options);
  const list = (query: string, headers = {}) =>
    app.call<LockPageBody>("GET", `/v1/locks?${query}`, undefined, headers);
  return { app, list, inventory: await readLocksCached(app.context) };
}

test.for(["sort=name", "sort=held", "contains=ORDER", "holder=web-0"])(
  "a later page of GET /v1/locks?%s looks at little more than its own locks",
  async (query) => {
    const { list, inventory } = await startWithCachedLocks(1000);
    const { cursor } = await list(`${query}&limit=10`);
    const seenNames = new Set<string>();
    for (const lock of inventory.locks) {
      const { name } = lock;
      Object.defineProperty(lock, "name", { get: () => seenNames.add(name) && name });
    }
    expect((await list(`${query}&limit=10&cursor=${cursor}`)).locks).toHaveLength(10);
    expect(seenNames.size).toBeGreaterThanOrEqual(10);
    expect(seenNames.size).toBeLessThanOrEqual(10 + Math.ceil(Math.log2(1000)));
  },
);

test("a cached lock list is reused only for the same filters and allowed names", async () => {
  const { app, list } = await startWithCachedLocks(300);
  const totals = {
    "sort=name": 300,
    "sort=name&prefix=user": 150,
    "contains=:299": 1,
    "kind=semaphore": 0,
    "holder=web-0": 150,
    "queue=waiting": 0,
  };
  for (const [query, total] of Object.entries(totals)) expect(await list(query)).toMatchObject({ total });
  expect(await list("sort=name", await createReaderHeaders(app, "order:"))).toMatchObject({ total: 150 });
  expect(await list("sort=name")).toMatchObject({ total: 300 });
});
