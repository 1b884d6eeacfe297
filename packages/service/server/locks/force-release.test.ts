import { createLocks, restStore } from "@holdfast/sdk";
import { expect, test } from "vitest";
import type {
  BreakAnswer,
  HistoryBody,
  InspectionBody,
  OverviewBody,
  StuckBody,
} from "../../protocol/index.ts";
import { createTestLockApp, testService } from "../test-service.ts";
import { attemptHash } from "../tokens-and-hashes.ts";

const service = testService();

test("a force-release with a fencing token ends only that lease, not the next holder's", async () => {
  const app = createTestLockApp(service.options());
  const shown = await app.acquire("a", { metadata: { host: "build-1" } });
  await app.call("POST", "/v1/locks/a/release", { owner: shown.owner });
  const next = await app.acquire("a", { metadata: { host: "build-2" } });

  const release = (fence: number, more = {}) =>
    app.call<BreakAnswer>("DELETE", "/v1/locks/a", { fence, ...more });
  expect(await release(shown.fence)).toEqual({ broken: false, changed: true });
  expect(await app.call<InspectionBody>("GET", "/v1/locks/a")).toMatchObject({
    holders: [{ fence: next.fence }],
  });
  const call = { attemptId: "the-same-call", reason: "stuck" };
  expect(await release(next.fence, call)).toEqual({ broken: true });
  expect(await release(next.fence)).toEqual({ broken: false, changed: false });

  // A retry after a lost response returns the same result and records no second event.
  const innocent = await app.acquire("a", {});
  expect(await release(next.fence, call)).toEqual({ broken: true });
  expect((await app.call<InspectionBody>("GET", "/v1/locks/a")).lastFence).toBe(innocent.fence);
  const { events } = await app.call<HistoryBody>("GET", "/v1/history?name=a");
  expect(events.filter(({ type }) => type === "broken")).toMatchObject([
    { fence: next.fence, holderName: "build-2", actor: "operator", reason: "stuck" },
  ]);
});

test("a force-release can end one or all leases of a semaphore, and each event names the holder", async () => {
  const app = createTestLockApp(service.options());
  for (const host of ["build-1", "build-2", "build-3"])
    await app.acquire("pool", {
      kind: "semaphore",
      permits: 3,
      metadata: { host },
      attemptId: `try-of-${host}`,
    });
  const release = (one?: object) => app.call<BreakAnswer>("DELETE", "/v1/locks/pool", one);
  const one = { holder: await attemptHash("try-of-build-2"), reason: "its host is gone" };
  for (const holder of [one, undefined]) {
    expect(await release(holder)).toEqual({ broken: true });
    expect(await release(holder)).toEqual({ broken: false });
  }
  const broken = async (name: string) => {
    const { events } = await app.call<HistoryBody>("GET", `/v1/history?name=${name}`);
    return events.filter(({ type }) => type === "broken");
  };
  const [first, ...others] = await broken("pool");
  expect(first).toMatchObject({ ...one, holderName: "build-2" });
  expect(others.map(({ holderName }) => holderName).sort()).toEqual(["build-1", "build-3"]);

  // Without metadata, the holder name is whoever acquired the lock.
  await app.acquire("plain", {});
  await app.call("DELETE", "/v1/locks/plain");
  expect(await broken("plain")).toMatchObject([{ holderName: "operator" }]);
});

test.each([
  ["after", ["broken", "lost", "lost"]],
  ["before", ["lost", "lost", "broken"]],
] as const)(
  "a lease is lost once if its holder's report is recorded %s the force release",
  async (_, types) => {
    const app = createTestLockApp(service.options());
    for (const type of types) await app.record([{ type, name: "a", attempt: "the-attempt" }]);
    const { events } = await app.call<HistoryBody>("GET", "/v1/history?name=a");
    expect(events.map(({ type, alreadyReported }) => [type, alreadyReported])).toEqual([
      [types[0], undefined],
      [types[2], true],
    ]);
    expect((await app.call<StuckBody>("GET", "/v1/stuck")).losses).toHaveLength(1);
    const { minutes } = await app.call<OverviewBody>("GET", "/v1/overview");
    expect(minutes.reduce((sum, { losses }) => sum + losses, 0)).toBe(1);
  },
);

test("a force release of 450 holders is one recent loss, and doesn't evict another lock's", async () => {
  const options = service.options();
  const app = createTestLockApp(options);
  await app.record([{ type: "lost", name: "pay", attempt: "the-attempt" }]);
  const locks = createLocks({ store: restStore(options.redis), namespace: options.namespace });
  const pool = locks.semaphore("pool", { permits: 450 });
  for (let i = 0; i < 9; i++)
    await Promise.all(Array.from({ length: 50 }, () => pool.acquire({ ttlMs: 600_000, renew: false })));
  await app.call("DELETE", "/v1/locks/pool", { reason: "stuck" });
  const lossCount = async () =>
    (await app.call<OverviewBody>("GET", "/v1/overview")).minutes.reduce(
      (sum, { losses }) => sum + losses,
      0,
    );
  await expect.poll(lossCount, { timeout: 10_000 }).toBe(451);
  const { losses } = await app.call<StuckBody>("GET", "/v1/stuck");
  expect(losses).toMatchObject([{ name: "pool", leaseCount: 450, reason: "stuck" }, { name: "pay" }]);
  expect(losses[0]).not.toHaveProperty("holder");
}, 60_000);

test.each([
  [2, [undefined, undefined]],
  [300, [300]],
])("%i leases of one lock that expire together are listed with the counts %j", async (length, counts) => {
  const app = createTestLockApp(service.options());
  await app.record(Array.from({ length }, (_, i) => ({ type: "expired", name: "a", attempt: `try-${i}` })));
  const { losses } = await app.call<StuckBody>("GET", "/v1/stuck");
  expect(losses.map(({ leaseCount }) => leaseCount)).toEqual(counts);
});
