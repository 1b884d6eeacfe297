import { expect, test, vi } from "vitest";
import type { HistoryBody } from "../../protocol/index.ts";
import {
  expectProblem,
  newLock,
  newToken,
  type TestResponse,
  testApp,
  WAIT_OPTIONS,
} from "../test-service.ts";

const service = testApp();
const { post } = service;
const look = (path: string): Promise<TestResponse> => service.call("GET", path);

test.each([
  ["readers", { kind: "read" }, { kind: "write" }],
  ["semaphore holders", { kind: "semaphore", permits: 2 }, { kind: "semaphore", permits: 2, weight: 2 }],
])("%s share a lock and block a full-capacity acquire, with or without waitMs", async (_, shared, whole) => {
  const { path } = newLock();
  for (const waitMs of [0, 50]) {
    const { lease } = (await post(`${path}/acquire`, { ...shared, waitMs })).json;
    expect(lease.mode).toBe("shared");
    expectProblem(await post(`${path}/acquire`, { ...whole, waitMs }), 409, "held");
  }
});

test("minFence raises the fencing token of the current and next lease, but never lowers it", async () => {
  const { name, path } = newLock();
  const { owner, attemptId, fence } = (await post(`${path}/acquire`, { waitMs: 0 })).json.lease;
  const extend = (minFence: number, more = {}) =>
    post("/v1/leases/extend", { leases: [{ name, owner, attemptId, ttlMs: 60_000, minFence, ...more }] });
  const raised = fence + 30_000_000;
  expect((await extend(raised)).json.remainingMs[0]).toBeGreaterThan(0);
  expect((await extend(fence)).json.remainingMs[0]).toBeGreaterThan(0);
  expect((await extend(raised + 1, { owner: newToken() })).json.remainingMs).toEqual([0]);
  for (const ahead of [fence + 600_000_000, Number.MAX_SAFE_INTEGER])
    expectProblem(await extend(ahead), 403, "forbidden");
  expectProblem(await extend(0.5), 422, "invalid-argument");
  expect((await look(path)).json.holders).toMatchObject([{ fence: raised }]);
  await post(`${path}/release`, { owner, fence: raised });
  expect((await post(`${path}/acquire`, { waitMs: 0 })).json.lease.fence).toBeGreaterThan(raised);
});

test("maxFence only extends a lease whose token is at most that value", async () => {
  const { name, path } = newLock();
  const { owner, attemptId, fence } = (await post(`${path}/acquire`, { waitMs: 0 })).json.lease;
  const extend = (maxFence: number | string) =>
    post(`/v1/leases/extend?maxFence=${maxFence}`, { leases: [{ name, owner, attemptId, ttlMs: 60_000 }] });
  expect((await extend(fence - 1)).json.remainingMs).toEqual([0]);
  expect((await extend(fence)).json.remainingMs[0]).toBeGreaterThan(30_000);
  for (const invalid of ["", "high", -1, 0.5]) expectProblem(await extend(invalid), 422, "invalid-argument");
});

test("the owner token extends and releases a lease, and release returns released, expired, or lost", async () => {
  const { path } = newLock();
  const acquired = async (body: object = {}) =>
    (await post(`${path}/acquire`, { waitMs: 0, ...body })).json.lease;
  const release = async (body: object) => (await post(`${path}/release`, body)).json.outcome;
  // Metadata can be any JSON, and numeric-looking attempt IDs are preserved.
  const metadata = [null, "1", 7, { a: "b c", ключ: "🔑" }];
  const { owner, fence, attemptId } = await acquired({ metadata, attemptId: "1e100000", ttlMs: 5000 });
  expect((await look(path)).json.holders[0].metadata).toEqual(metadata);
  const { lease } = (await post(`${path}/extend`, { owner, attemptId, ttlMs: 60_000 })).json;
  expect(lease).toMatchObject({ fence, attemptId: "1e100000", ttlMs: 60_000 });
  expect(lease.remainingMs).toBeGreaterThan(55_000);
  expect(await release({ owner, attemptId, fence })).toBe("released");

  const short = await acquired({ ttlMs: 50 });
  expect(short.attemptId).toBe(short.owner);
  await vi.waitFor(async () => expect(await acquired()).toBeDefined(), WAIT_OPTIONS);
  // With the fencing token, a retried release has the same outcome even if someone else holds the lock.
  expect(await release({ owner, attemptId, fence })).toBe("released");
  expect(await release({ owner: short.owner, expiresAt: short.expiresAt })).toBe("expired");
  expect(await release({ owner: short.owner })).toBe("lost");
  expect((await look(path)).json.held).toBe(true);
});

test("an acquire that had to wait gets the full TTL and reports waitedMs", async () => {
  const { path } = newLock();
  const first = (await post(`${path}/acquire`)).json.lease;
  expect(first.ttlMs).toBe(30_000);
  const sentAt = performance.now();
  const waiting = post(`${path}/acquire`, { waitMs: 10_000 });
  await vi.waitFor(async () => expect((await look(path)).json.waiting).toBe(1), WAIT_OPTIONS);
  const waitedMs = performance.now() - sentAt;
  await post(`${path}/release`, { owner: first.owner });
  const { lease } = (await waiting).json;
  expect(lease.waitedMs).toBeLessThanOrEqual(performance.now() - sentAt);
  expect(lease.waitedMs).toBeGreaterThanOrEqual(Math.floor(waitedMs) - 5);
  expect(lease.fence).toBeGreaterThan(first.fence);
  expect(lease.remainingMs).toBeGreaterThan(25_000);
});

test("a latch counts down to zero, counting each attempt ID once", async () => {
  const path = `/v1/latches/${newToken()}/count-down`;
  const count = (more: object) => post(path, { count: 2, keepMs: 60_000, ...more });
  expect((await count({ n: 0 })).json).toEqual({ remaining: 2 });
  const attemptId = newToken();
  expect((await count({ attemptId })).json).toEqual({ remaining: 1 });
  expect((await count({ attemptId })).json).toEqual({ remaining: 1 });
  expect((await count({})).json).toEqual({ remaining: 0 });
});

test("a countdown returns 422 if keepMs is missing or too short to remember it", async () => {
  const count = (more: object) => post(`/v1/latches/${newToken()}/count-down`, { count: 2, ...more });
  for (const more of [{}, { keepMs: 0 }, { keepMs: 999 }]) {
    const response = await count(more);
    expectProblem(response, 422, "invalid-argument");
    expect(JSON.stringify(response.json)).toContain("keepMs");
  }
  expect((await count({ keepMs: 1000 })).json).toEqual({ remaining: 1 });
  expect((await count({ keepMs: 0, n: 0 })).json).toEqual({ remaining: 2 });
});

test("GET /v1/locks returns held locks in pages, and rejects invalid query parameters", async () => {
  const prefix = `list-${newToken()}:`;
  for (let i = 0; i < 5; i++) await post(`/v1/locks/${prefix}${i}/acquire`, { waitMs: 0, metadata: { i } });
  const seen: Record<string, object> = {};
  let cursor: string | undefined;
  do {
    const query = new URLSearchParams({ prefix, limit: "2", ...(cursor && { cursor }) });
    const asked = Date.now();
    const { json } = await look(`/v1/locks?${query}`);
    expect(json.asOf).toBeGreaterThanOrEqual(asked - 1);
    expect(json.asOf).toBeLessThanOrEqual(Date.now() + 1);
    for (const lock of json.locks) seen[lock.name] = lock;
    cursor = json.cursor;
  } while (cursor !== undefined);
  expect(Object.keys(seen).sort()).toEqual([0, 1, 2, 3, 4].map((i) => `${prefix}${i}`));
  expect(seen[`${prefix}3`]).toMatchObject({
    kind: "mutex",
    used: 1,
    holders: 1,
    waiting: 0,
    holder: { metadata: { i: 3 }, mode: "exclusive" },
  });
  for (const [query, field] of [
    ["limit=0", "limit"],
    ["limit=5&limit=6", "limit"],
    ["cursor=x", "cursor"],
    ["cursr=1", "cursr"],
  ])
    expect((await look(`/v1/locks?${query}`)).json).toMatchObject({ status: 422, errors: [{ field }] });
});

// Responses have the same shape for one or multiple locks, with or without waiting.

/** Names in the reverse of the SDK's sort order. */
const newPair = () => ["z", "a"].map((end) => `${newLock().name}-${end}`);
const ways = () => {
  const [[one], names] = [newPair(), newPair()];
  return [
    { path: `/v1/locks/${one}/acquire`, body: {}, taken: [one] },
    { path: "/v1/leases/acquire", body: { names }, taken: names },
  ];
};

test("single- and multi-lock acquires return the same lease fields, and record each lock's fencing token", async () => {
  const seen = new Set<string>();
  for (const waitMs of [0, 1000])
    for (const { path, body, taken } of ways()) {
      const asked = Date.now();
      const { status, json } = await post(path, { ...body, waitMs });
      expect(status).toBe(200);
      const { name, names = [name], fence, fences = [fence], owner, storeTime } = json.lease;
      seen.add(
        Object.keys(json.lease)
          .filter((key) => !/^(names|fences)$/.test(key))
          .join(),
      );
      expect(names).toEqual(taken);
      expect(storeTime).toBeGreaterThanOrEqual(asked - 1);
      // After a wait, the estimate may be ahead by the duration of the store's last reply.
      expect(storeTime).toBeLessThanOrEqual(2 * Date.now() - asked + 1);
      for (const [i, each] of taken.entries())
        await vi.waitFor(async () => {
          const { events } = (await service.call("GET", `/v1/history?name=${each}`)).json as HistoryBody;
          expect(events).toMatchObject([{ type: "acquired", fence: fences[i] }]);
        }, WAIT_OPTIONS);
      const leases = taken.map((each, i) => ({ name: each, fence: fences[i] }));
      expect((await post("/v1/leases/release", { owner, leases })).json).toEqual({ outcome: "released" });
      const unknown = leases.map((one) => ({ ...one, fence: 1 }));
      expect((await post("/v1/leases/release", { owner: newToken(), leases: unknown })).json.outcome).toBe(
        "lost",
      );
    }
  expect([...seen]).toHaveLength(1);
});

test("single- and multi-lock acquires return the same fields in a 409 `held` response", async () => {
  for (const waitMs of [0, 50])
    for (const { path, body, taken } of ways()) {
      const held = taken.at(-1);
      await post(`/v1/locks/${held}/acquire`, { waitMs: 0 });
      const answer = await post(path, { ...body, waitMs });
      expectProblem(answer, 409, "held");
      expect(answer.json).toMatchObject({
        freeInMs: expect.any(Number),
        heldForMs: expect.any(Number),
        position: expect.any(Number),
        storeTime: expect.any(Number),
        ...(taken.length > 1 && { blocked: 1 }),
      });
    }
});
