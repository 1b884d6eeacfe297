import { expect, test } from "vitest";
import type { OverviewBody, StuckBody } from "../../protocol/index.ts";
import { createTestLockApp, fenceAt, type TestLockApp, testService } from "../test-service.ts";

const service = testService();
const lease = { name: "a", attempt: "the-attempt" };

/** Returns the types of the listed losses, oldest first, and checks that the overview counts as many. */
async function listLosses(app: TestLockApp): Promise<string[]> {
  const { losses } = await app.call<StuckBody>("GET", "/v1/stuck");
  const { minutes } = await app.call<OverviewBody>("GET", "/v1/overview");
  expect(minutes.reduce((sum, minute) => sum + minute.losses, 0)).toBe(losses.length);
  return losses.map(({ type }) => type).reverse();
}

test("an upgraded reader's expiration is listed once if it reports the loss with its new fencing token", async () => {
  const app = createTestLockApp(service.options());
  const now = Date.now();
  const [readFence, writeFence] = [fenceAt(now - 10_000), fenceAt(now - 9000)];
  await app.record([
    { ...lease, type: "acquired", mode: "shared", fence: readFence, expiresAt: now - 5000, waitedMs: 1 },
    { ...lease, type: "converted", mode: "exclusive", fence: writeFence },
  ]);
  expect(await listLosses(app)).toEqual(["expired"]);
  await app.record([{ ...lease, type: "lost", fence: writeFence }]);
  expect(await listLosses(app)).toEqual(["expired"]);
});

// The service doesn't see a grant that's delivered by a wake-up, so `queued` can be a lease's only earlier event.
test.each([
  ["broken", "acquired", "lost"],
  ["broken", "queued", "lost"],
  ["lost", "acquired", "lost"],
  ["lost", "acquired", "broken"],
] as const)("a reused attempt ID is listed twice after %s, %s, and %s", async (first, reuse, second) => {
  const app = createTestLockApp(service.options());
  for (const type of [first, "lost", reuse, second, "lost"] as const) await app.record([{ ...lease, type }]);
  expect(await listLosses(app)).toEqual([first, second]);
});

test("a loss is listed once if another attempt acquires the lock, or the attempt acquires another lock", async () => {
  const app = createTestLockApp(service.options());
  await app.record([{ ...lease, type: "broken" }]);
  await app.record([
    { ...lease, type: "acquired", attempt: "another-attempt" },
    { ...lease, type: "acquired", name: "b" },
  ]);
  await app.record([{ ...lease, type: "lost" }]);
  expect(await listLosses(app)).toEqual(["broken"]);
});

test("a loss is listed once if a repeated release reports it together with a wake-up's grant", async () => {
  const app = createTestLockApp(service.options());
  await app.record([{ ...lease, type: "broken" }]);
  for (let i = 0; i < 3; i++)
    await app.record([
      { ...lease, type: "acquired", waitedMs: 1 },
      { ...lease, type: "lost" },
    ]);
  expect(await listLosses(app)).toEqual(["broken"]);
});
