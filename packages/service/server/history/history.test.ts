import { describe, expect, test, vi } from "vitest";
import type { HistoryBody, LockEventBody, LockPageBody, OverviewBody } from "../../protocol/index.ts";
import type { ServiceEvent } from "../options/service-events.ts";
import {
  createReaderHeaders,
  createTestLockApp,
  fenceAt,
  type TestLockApp,
  testService,
} from "../test-service.ts";
import { attemptHash } from "../tokens-and-hashes.ts";
import { holderFilter } from "./find-events.ts";
import { readActors } from "./held-leases.ts";
import type { EventInput } from "./record-request-events.ts";

const service = testService();

const history = async (app: TestLockApp, query = "", headers = {}) =>
  (await app.call<HistoryBody>("GET", `/v1/history${query}`, undefined, headers)).events;

describe("lock event recording", () => {
  test("stores events in order with actors and durations, and hashes attempt IDs", async () => {
    const app = createTestLockApp(service.options());
    const now = Date.now();
    await app.record([
      { type: "queued", name: "a", attempt: "attempt-of-a", kind: "mutex" },
      { type: "acquired", name: "a", attempt: "attempt-of-a", fence: fenceAt(now - 40), waitedMs: 60 },
    ]);
    await app.record([{ type: "released", name: "a", attempt: "attempt-of-a", fence: fenceAt(now - 40) }]);

    const events = await history(app);

    expect(events.map(({ type }) => type)).toEqual(["queued", "acquired", "released"]);
    expect(events[1]).toMatchObject({
      actor: "tester",
      fence: fenceAt(now - 40),
      waitedMs: 60,
      at: now - 40,
    });
    expect(events[2]?.heldMs).toBeGreaterThanOrEqual(40);
    expect(events[2]?.heldMs).toBeLessThan(5000);
    // sha1sum of "attempt-of-a"
    const holder = "935382cc5608b0181fa92ea6eaf370cb0ef2ddbc";
    expect(new Set(events.map((event) => event.holder))).toEqual(new Set([holder]));
    const ids = events.map(({ id }) => id);
    expect(ids).toEqual([...ids].sort());
    expect(JSON.stringify(events)).not.toContain("attempt-of-a");
  });

  test("records no second event if a duplicate acquire returns the existing lease", async () => {
    const app = createTestLockApp(service.options());
    await app.record([{ type: "acquired", name: "a", fence: fenceAt(Date.now() - 10_000) }]);
    await app.record([{ type: "acquired", name: "a", fence: fenceAt(Date.now()), waitedMs: 0 }]);
    expect(await history(app)).toHaveLength(1);
  });

  test("computes heldMs from an expired lease's expiresAt, and omits it for a bogus fencing token", async () => {
    const app = createTestLockApp(service.options());
    const now = Date.now();
    await app.record([
      { type: "expired", name: "a", fence: fenceAt(now - 5000), expiresAt: now - 2000 },
      { type: "lost", name: "a", fence: 1 },
    ]);
    const events = await history(app);
    // Their order depends on the millisecond in which each was written.
    expect(events.find(({ type }) => type === "expired")?.heldMs).toBe(3000);
    expect(events.find(({ type }) => type === "lost")).not.toHaveProperty("heldMs");
  });

  test("writes each batch in one request, and limits the history by event count and age", async () => {
    const options = { ...service.options(), history: { events: 100, keepMs: 60_000 } };
    const app = createTestLockApp(options);
    await service.gateway.meter.reset();
    for (let i = 0; i < 40; i++)
      await app.record(
        Array.from({ length: 25 }, (_, n) => ({ type: "queued" as const, name: `n${i}-${n}` })),
      );
    expect((await service.gateway.meter.read()).requests).toBe(40);

    const length = Number(await service.gateway.command("XLEN", `${options.namespace}:svc:events`));
    expect(length).toBeGreaterThanOrEqual(100);
    expect(length).toBeLessThan(250);
    for (const key of ["events", "counters"]) {
      const ttl = Number(await service.gateway.command("PTTL", `${options.namespace}:svc:${key}`));
      expect(ttl).toBeGreaterThan(50_000);
      expect(ttl).toBeLessThanOrEqual(60_000);
    }
    expect((await history(app)).at(-1)?.name).toBe("n39-24");
  });

  test("sends events to onEvent without storing them if history is false", async () => {
    const reported: ServiceEvent[] = [];
    const app = createTestLockApp({
      ...service.options(),
      history: false,
      onEvent: (event) => void reported.push(event),
    });
    await app.record([{ type: "withdrawn", name: "a" }]);
    expect(reported).toMatchObject([
      { type: "lock", event: { type: "withdrawn", name: "a", actor: "tester" } },
    ]);
    expect(await history(app)).toEqual([]);
  });

  test("does not throw if the database or onEvent fails, and still passes events to onEvent", async () => {
    const reported: ServiceEvent[] = [];
    const app = createTestLockApp({
      ...service.options(),
      onEvent(event) {
        reported.push(event);
        throw new Error("an error of the listener");
      },
    });
    service.gateway.faults.inject({ action: "status", status: 500 });
    await app.record([{ type: "queued", name: "a" }]);
    service.gateway.faults.clear();
    expect(reported.map(({ type }) => type)).toEqual(["lock", "trouble"]);
    expect(reported[1]).toMatchObject({ during: "recording" });

    await app.record([{ type: "queued", name: "b" }]);
    expect((await history(app)).map(({ name }) => name)).toEqual(["b"]);
  });
});

describe("GET /v1/history", () => {
  test("returns the latest matching events that the API key is allowed to read", async () => {
    const app = createTestLockApp(service.options());
    const names = ["orders/1", "orders/2", "invoices/1", "orders/1", "secret/1"];
    for (const name of names) await app.record([{ type: "queued", name }]);
    const seen = async (query: string, headers = {}) =>
      (await history(app, query, headers)).map(({ name }) => name);

    expect(await seen("?name=orders/1")).toEqual(["orders/1", "orders/1"]);
    expect(await seen("?prefix=orders/")).toEqual(["orders/1", "orders/2", "orders/1"]);
    expect(await seen("?limit=2")).toEqual(["orders/1", "secret/1"]);
    expect(await seen(`?since=${Date.now() + 60_000}`)).toEqual([]);

    const limited = await createReaderHeaders(app, "orders/", "invoices/");
    expect(await seen("", limited)).toEqual(names.slice(0, 4));
    expect(await seen("?name=secret/1", limited)).toEqual([]);
    expect(await seen("", { "holdfast-tenant": "acme" })).toEqual([]);
  });

  test("finds an old event among many newer ones only if the API key allows its name, and once if prefixes overlap", async () => {
    const app = createTestLockApp(service.options());
    await app.record([{ type: "queued", name: "rare" }]);
    for (let i = 0; i < 5; i++)
      await app.record(Array.from({ length: 500 }, () => ({ type: "queued" as const, name: "common" })));
    for (const headers of [{}, await createReaderHeaders(app, "ra", "rare")])
      expect((await history(app, "?prefix=ra", headers)).map(({ name }) => name)).toEqual(["rare"]);
    expect(await history(app, "?name=rare")).toHaveLength(1);
    expect(await history(app, "?name=rare", await createReaderHeaders(app, "common"))).toEqual([]);
  });
});

describe("GET /v1/overview", () => {
  test("returns acquisitions, contention, lost leases, and wait times per minute", async () => {
    const app = createTestLockApp(service.options());
    const grant = (waitedMs: number) => ({
      type: "acquired" as const,
      name: "a",
      fence: fenceAt(Date.now()),
      waitedMs,
    });
    await app.record([
      ...Array.from({ length: 98 }, () => grant(0)),
      grant(10),
      grant(700),
      { type: "timed-out", name: "a", waitedMs: 1000 },
      { type: "lost", name: "a" },
      { type: "expired", name: "a" },
      { type: "released", name: "a" },
    ]);
    const { minutes, complete } = await app.call<OverviewBody>("GET", "/v1/overview?minutes=3");

    expect(complete).toBe(true);
    expect(minutes.map(({ at }) => at % 60_000)).toEqual([0, 0, 0]);
    const total = (what: "grants" | "contended" | "losses") =>
      minutes.reduce((sum, minute) => sum + minute[what], 0);
    expect([total("grants"), total("contended"), total("losses")]).toEqual([100, 3, 2]);
    expect(minutes.filter(({ grants }) => grants > 0).at(-1)).toMatchObject({ waitP50Ms: 0, waitP99Ms: 10 });
    expect(minutes[0]).not.toHaveProperty("waitP50Ms");
  });

  test("returns complete: false if the history does not cover the requested period", async () => {
    const app = createTestLockApp({ ...service.options(), history: { events: 100, keepMs: 600_000 } });
    expect(await app.call<OverviewBody>("GET", "/v1/overview?minutes=11")).toMatchObject({ complete: false });
    expect(await app.call<OverviewBody>("GET", "/v1/overview?minutes=10")).toMatchObject({ complete: true });
    const many: Pick<LockEventBody, "type" | "name">[] = Array.from({ length: 150 }, () => ({
      type: "queued",
      name: "a",
    }));
    await app.record(many);
    expect(await app.call<OverviewBody>("GET", "/v1/overview?minutes=10")).toMatchObject({ complete: false });
  });
});

test("a rarely used lock keeps its latest events after busy locks fill the shared history", async () => {
  const options = { ...service.options(), history: { events: 100 } };
  const app = createTestLockApp(options);
  const used = (name: string, attempt: string): EventInput[] => [
    { type: "acquired", name, attempt, fence: fenceAt(Date.now()), waitedMs: 0 },
    { type: "released", name, attempt },
  ];
  await app.record(used("backup", "nightly"));
  await app.call("GET", "/v1/history?limit=1");
  for (let i = 0; i < 8; i++) {
    await app.record(Array.from({ length: 50 }, (_, n) => used(`item-${n}`, `${i}-${n}`)).flat());
    // The service also processes the history every 15 s.
    await app.call("GET", "/v1/history?limit=1");
  }
  const all = await app.call<HistoryBody>("GET", "/v1/history?limit=1000");
  expect(all.events.some(({ name }) => name === "backup")).toBe(false);
  const { events } = await app.call<HistoryBody>("GET", "/v1/history?name=backup");
  expect(events.map(({ type }) => type)).toEqual(["acquired", "released"]);
  const busy = await app.call<HistoryBody>("GET", "/v1/history?name=item-7&limit=6");
  expect(busy.events.map(({ type }) => type)).toEqual(Array(3).fill(["acquired", "released"]).flat());
});

const MANY = 60;

test("events from concurrent requests are written in batches, and none are lost", async () => {
  const app = createTestLockApp(service.options());
  await app.acquire("first", {});
  service.gateway.faults.latency({ requestMs: 25, replyMs: 25 });
  const before = await service.gateway.meter.read();
  await Promise.all(Array.from({ length: MANY }, (_, i) => app.acquire(`many-${i}`, {})));
  const cached = async () =>
    (await app.call<{ events: unknown[] }>("GET", "/v1/history?prefix=many-&limit=100")).events.length;
  await vi.waitFor(async () => expect(await cached()).toBe(MANY), { timeout: 10_000 });
  const { requests } = await service.gateway.meter.read();
  service.gateway.faults.clear();
  // One request per acquire, and a few for writing and reading all events.
  expect(requests - before.requests).toBeLessThan(MANY * 1.6);
});

test("the holder filter finds a holder's past events and current locks", async () => {
  const app = createTestLockApp(service.options());
  const use = async (name: string, host: string) => {
    const { owner, fence } = await app.acquire(name, { metadata: { host, pid: 1 } });
    await app.call("POST", `/v1/locks/${name}/release`, { owner, fence });
  };
  await use("deploy", "build-3");
  await use("deploy", "build-30");
  await use("release", "build-3.example.com");
  await app.acquire("cache", { metadata: { host: "build-3" } });
  await app.acquire("other", { metadata: { host: "build-30" } });

  const { events } = await app.call<HistoryBody>("GET", "/v1/history?holder=Build-3");
  expect(events.map(({ name, type }) => `${name} ${type}`)).toEqual([
    ...["deploy acquired", "deploy released", "release acquired", "release released", "cache acquired"],
  ]);
  const names = async (query: string) =>
    (await app.call<LockPageBody>("GET", `/v1/locks?${query}`)).locks.map(({ name }) => name);
  expect(await names("holder=build-3")).toEqual(["cache"]);
  expect(await names(`holder=${events.at(-1)?.holder?.slice(0, 8)}`)).toEqual(["cache"]);
  expect(await names("holder=operator&contains=o")).toEqual(["other"]);
});

test("the holder filter finds a lease by its key's label before anyone reads the history", async () => {
  const app = createTestLockApp(service.options());
  await app.acquire("unread", {});
  const { locks } = await app.call<LockPageBody>("GET", "/v1/locks?holder=operator");
  expect(locks.map(({ name }) => name)).toEqual(["unread"]);
});

test("holderFilter matches whole words and treats regex characters literally", () => {
  expect(holderFilter("a.b*")(undefined, ["a.b*", undefined])).toBe(true);
  expect(holderFilter("a.b")(undefined, ["axb"])).toBe(false);
  expect(holderFilter("bäcker")(undefined, ["bäckerei"])).toBe(false);
});

test("readActors finds who acquired a lease by the hash of its attempt ID", async () => {
  const app = createTestLockApp(service.options());
  const lease = { fence: fenceAt(Date.now()), expiresAt: Date.now() + 30_000 };
  await app.record([{ type: "acquired", name: "a", attempt: "attempt-1", waitedMs: 1, ...lease }]);
  await app.call("GET", "/v1/history");
  const findActor = await readActors(app.context, ["a"]);
  expect(findActor("a", await attemptHash("attempt-1"))).toBe("tester");
  expect(findActor("a", "0".repeat(40))).toBeUndefined();
});
