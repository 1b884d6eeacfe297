import { expect, onTestFinished, test, vi } from "vitest";
import type { AuditEntry, HistoryBody, LockEventBody, OverviewBody } from "../../protocol/index.ts";
import { createTestLockApp, fenceAt, type TestLockApp, testService, WAIT_OPTIONS } from "../test-service.ts";
import { attemptHash } from "../tokens-and-hashes.ts";
import type { EventInput } from "./record-request-events.ts";

const service = testService();
const history = async (app: TestLockApp, name: string): Promise<LockEventBody[]> =>
  (await app.call<HistoryBody>("GET", `/v1/history?name=${name}`)).events;
const types = async (app: TestLockApp, name: string) => (await history(app, name)).map(({ type }) => type);
const expiredCount = async (app: TestLockApp) =>
  Number(
    /events_total\{tenant="",type="expired"\} (\d+)/.exec(await app.call<string>("GET", "/metrics"))?.[1],
  );
const over = (name: string, attempt: string, more: Partial<EventInput> = {}): EventInput => {
  const now = Date.now();
  const fence = fenceAt(now - 10_000);
  return {
    type: "acquired",
    name,
    attempt,
    kind: "mutex",
    mode: "exclusive",
    fence,
    expiresAt: now - 5000,
    waitedMs: 1,
    ...more,
  };
};
const recording =
  (app: TestLockApp) =>
  (...events: EventInput[]) =>
    app.record(events);

test("a crashed holder's expiry is listed before the next acquire, and reaches the overview, metrics, and onEvent", async () => {
  const reported: string[] = [];
  const app = createTestLockApp({
    ...service.options(),
    onEvent: (event) => void (event.type === "lock" && reported.push(event.event.type)),
  });
  const crashed = await app.acquire("job", { ttlMs: 300, attemptId: "the-crashed-one" });
  const next = await app.acquire("job", { ttlMs: 60_000, waitMs: 20_000 });

  await vi.waitFor(
    async () => expect(await types(app, "job")).toEqual(["acquired", "expired", "acquired"]),
    WAIT_OPTIONS,
  );
  const [, expired] = await history(app, "job");
  expect(expired).toMatchObject({
    actor: "operator",
    holder: await attemptHash("the-crashed-one"),
    fence: crashed.fence,
  });
  expect(expired?.at).toBeLessThanOrEqual(Math.min(crashed.expiresAt, Math.floor(next.fence / 1000)));
  expect(expired?.heldMs).toBeGreaterThan(250);
  const { minutes } = await app.call<OverviewBody>("GET", "/v1/overview?minutes=5");
  expect(minutes.reduce((sum, { losses }) => sum + losses, 0)).toBe(1);
  expect(await expiredCount(app)).toBe(1);
  expect(reported.filter((type) => type === "expired")).toHaveLength(1);
}, 60_000);

test("an extended lease is not reported as expired", async () => {
  const app = createTestLockApp(service.options());
  await app.acquire("long", { ttlMs: 600_000, attemptId: "of-the-long-one" });
  // Simulate an original expiration time that has already passed.
  await recording(app)(over("long", "of-the-long-one"));
  expect(await types(app, "long")).toEqual(["acquired", "acquired"]);
  expect(await expiredCount(app)).toBe(0);
});

test("a lease expiry is counted once even if the holder also reports it", async () => {
  const app = createTestLockApp(service.options());
  const record = recording(app);
  await record(over("frozen", "of-the-frozen"));
  expect(await types(app, "frozen")).toEqual(["acquired", "expired"]);
  await record({ type: "lost", name: "frozen", attempt: "of-the-frozen" });
  await record({ type: "expired", name: "frozen", attempt: "of-the-frozen" });
  expect(await types(app, "frozen")).toEqual(["acquired", "expired"]);
  expect(await expiredCount(app)).toBe(1);
});

test("concurrent checks record each lease expiry once, and skip released and force-released leases", async () => {
  vi.useFakeTimers({ toFake: ["Date"] });
  onTestFinished(() => void vi.useRealTimers());
  const app = createTestLockApp(service.options());
  await recording(app)(
    over("released", "a"),
    { type: "released", name: "released", attempt: "a" },
    over("broken", "b"),
    { type: "broken", name: "broken" },
    over("crashed", "c"),
    // Its release may still be in flight. The clock is frozen, so machine speed doesn't matter.
    over("just now", "d", { expiresAt: Date.now() - 1000 }),
  );
  await Promise.all(Array.from({ length: 5 }, () => types(app, "crashed")));
  expect(await types(app, "crashed")).toEqual(["acquired", "expired"]);
  expect(await types(app, "released")).toEqual(["acquired", "released"]);
  expect(await types(app, "broken")).toEqual(["acquired", "broken"]);
  expect(await types(app, "just now")).toEqual(["acquired"]);
  expect(await expiredCount(app)).toBe(1);
});

test("a released lease is not counted as expired, even if its events are read late or out of order", async () => {
  const app = createTestLockApp(service.options());
  const record = recording(app);
  const released = (attempt: string): EventInput => ({ type: "released", name: `n-${attempt}`, attempt });
  const many = Array.from({ length: 1500 }, (_, i) => `${i}`);
  // More events than one step reads, with all the releases last.
  await record(...many.map((attempt) => over(`n-${attempt}`, attempt)), ...many.map(released));
  expect(await expiredCount(app)).toBe(0);
  // Another instance records the release first, and its event is read first.
  await record(released("early"), released("earlier"));
  expect(await expiredCount(app)).toBe(0);
  await record(over("n-earlier", "earlier"), released("both"), over("n-both", "both"));
  await record(over("n-early", "early"));
  expect(await expiredCount(app)).toBe(0);
  // The same attempt acquires another lease, which is then lost.
  await record(over("n-early", "early", { fence: fenceAt(Date.now()), expiresAt: Date.now() - 4000 }));
  await vi.waitFor(async () => expect(await expiredCount(app)).toBe(1), WAIT_OPTIONS);
}, 60_000);

test("a lease expiry that is detected late is dated at the time the next holder acquired the lock", async () => {
  const app = createTestLockApp(service.options());
  const record = recording(app);
  const now = Date.now();
  await record(over("late", "a", { expiresAt: now + 600_000 }));
  expect(await types(app, "late")).toEqual(["acquired"]);
  // Another holder acquired the lock, so the first lease must have ended by then.
  await record(over("late", "b", { fence: fenceAt(now - 7000), expiresAt: now + 600_000 }));
  await record(over("late", "a"));
  const events = await history(app, "late");
  expect(events.find(({ type }) => type === "expired")).toMatchObject({ at: now - 7000 });
});

test("an expiry is recorded for each crashed semaphore holder, but not for active holders", async () => {
  const app = createTestLockApp(service.options());
  const lease = await app.acquire("pool", { kind: "semaphore", permits: 3, ttlMs: 600_000 });
  const permit = { kind: "semaphore", mode: "shared" } as const;
  await recording(app)(over("pool", "a", permit), over("pool", "b", permit));
  const events = await history(app, "pool");
  expect(events.filter(({ type }) => type === "expired")).toHaveLength(2);
  const held = await attemptHash(lease.attemptId ?? "");
  expect(events.filter(({ holder }) => holder === held).map(({ type }) => type)).toEqual(["acquired"]);
});

test("a semaphore with 150 holders records no expiry for extended leases, and records a force-release", async () => {
  const options = service.options();
  const attempts = Array.from({ length: 150 }, (_, i) => `attempt-${i}`);
  const { acquire } = createTestLockApp({ ...options, history: false });
  const pool = { kind: "semaphore", permits: attempts.length, ttlMs: 600_000 };
  for (const attemptId of attempts) await acquire("pool", { ...pool, attemptId });
  const app = createTestLockApp(options);
  const permit = { kind: "semaphore", mode: "shared" } as const;
  await recording(app)(...attempts.slice(50, 140).map((attempt) => over("pool", attempt, permit)));
  expect(await expiredCount(app)).toBe(0);
  const holder = await attemptHash("attempt-130");
  expect(await app.call("DELETE", "/v1/locks/pool", { holder })).toEqual({ broken: true });
  expect((await history(app, "pool")).at(-1)).toMatchObject({ type: "broken", holder });
});

test("force-releasing or stealing a lock records a `broken` event only if the lock was held", async () => {
  const app = createTestLockApp(service.options());
  const audited = async () =>
    (await app.call<{ entries: AuditEntry[] }>("GET", "/v1/audit")).entries.map(({ action }) => action);
  expect(await app.call("DELETE", "/v1/locks/free", { reason: "by mistake" })).toEqual({ broken: false });
  const first = await app.acquire("free", { steal: true, ttlMs: 600_000 });
  expect(await types(app, "free")).toEqual(["acquired"]);
  expect(await audited()).toEqual([]);

  await app.acquire("free", { steal: true, ttlMs: 600_000 });
  const events = await history(app, "free");
  expect(events.map(({ type }) => type)).toEqual(["acquired", "broken", "acquired"]);
  expect(events[1]).toMatchObject({ holder: events[0]?.holder, fence: first.fence, reason: "stolen" });
  expect(await audited()).toEqual(["lock-stolen"]);
  await app.call("DELETE", "/v1/locks/free", {});
  expect(await audited()).toEqual(["lock-stolen", "lock-broken"]);
});
