import { describe, expect, it } from "vitest";
import { manualClock } from "../../../packages/dev/testing/index.ts";
import { createLocks } from "../../../packages/sdk/core/index.ts";
import { createCron, createOnce } from "../../../packages/sdk/cron/index.ts";
import { memoryStore } from "../../../packages/sdk/stores/memory/index.ts";
import { listPages } from "../../support/read-all-lock-pages.ts";
import { objectControls, objectStore, START_MS } from "./support/object-helpers.ts";
import { withRuntime } from "./support/workerd-process.ts";

const runtime = withRuntime();
const LONG = { ttlMs: 3_600_000 };

describe.each([
  ["a Durable Object", () => objectStore(runtime)],
  ["the memory store", () => memoryStore()],
])("listing locks and jobs in %s", (_, createStore) => {
  it("includes the lock for a once key or cron occurrence only while its function runs", async () => {
    const options = { store: createStore(), namespace: crypto.randomUUID() };
    const [locks, once] = [createLocks(options), createOnce(options)];
    const listNames = async () => (await locks.list()).locks.map(({ name }) => name).sort();
    await locks.request("released", () => {});
    await createCron(options).run({ job: "report", occurrence: "first", overlap: "allow" }, () => {});
    expect((await once("mail", listNames)).result).toEqual(["once:mail", "released"]);
    expect(await listNames()).toEqual(["released"]);
  });

  it.each([
    { queue: "tasks", key: "a" },
    { table: "tasks", key: "a", value: {} },
    '{"table":"tasks","key":"a"}',
    { holders: [{}], waiters: [{}] },
  ])("isn't affected by names, metadata, or results that resemble stored records: %j", async (metadata) => {
    const options = { store: createStore(), namespace: crypto.randomUUID() };
    const [locks, cron] = [createLocks(options), createCron(options)];
    const name = 'tasks","key":"a';
    await locks.request(name, { metadata }, () => {});
    await cron.run({ job: name, occurrence: name, overlap: "allow", metadata }, () => metadata);
    await createOnce(options)(name, () => metadata);
    expect((await cron.status()).jobs).toMatchObject([{ job: name, latest: { metadata } }]);
    expect((await locks.list()).locks).toMatchObject([{ name }]);
  });
});

it("locks.list needs no extra pages for 1,000 finished once keys, and misses no lock when paginating", async () => {
  const now = () => START_MS;
  const locks = createLocks({ store: objectStore(runtime, { now }), namespace: "busy" });
  const held = Array.from({ length: 30 }, (_, i) => `held-${i}`).sort();
  await locks.acquireAll(held, LONG);
  await objectControls(runtime, "busy", { now }).fillFinished(0, 1000);

  const whole = await locks.list();
  expect([whole.locks.map(({ name }) => name), whole.cursor]).toEqual([held, undefined]);
  const pages = await listPages(locks, { limit: 7 });
  expect(
    pages
      .flat()
      .map(({ name }) => name)
      .sort(),
  ).toEqual(held);
  expect(pages.length).toBeGreaterThan(2);
});

it("locks.list includes a once key's lock that has a waiter but no holder", async () => {
  let time = START_MS;
  const options = {
    store: objectStore(runtime, { now: () => time }),
    namespace: "delayed",
    clock: manualClock(),
  };
  const locks = createLocks(options);
  await createOnce(options)("key", () => {});
  await locks.acquire("once:key", { ttlMs: 1000, lockDelayMs: 60_000 });
  time += 2000;
  const giveUp = new AbortController();
  const waiting = locks.acquire("once:key", { waitMs: 120_000, signal: giveUp.signal });
  await objectControls(runtime, "delayed", { now: () => time }).untilSockets(1);
  expect((await locks.list()).locks).toMatchObject([{ name: "once:key", held: false, waiting: 1 }]);
  giveUp.abort();
  await expect(waiting).rejects.toThrow();
});

it("locks.list includes a held lock that's stored after a result spanning multiple rows", async () => {
  let time = START_MS;
  const options = { store: objectStore(runtime, { now: () => time }), namespace: "large" };
  const locks = createLocks(options);
  await createOnce(options)("key", () => "a".repeat(700_000), { maxResultLength: 1_000_000 });
  // Remove the expired lock, as any later write would. The next lock is then appended to the record.
  const { sql } = objectControls(runtime, "large", { now: () => time });
  const rows = await sql("SELECT id, text FROM holdfast ORDER BY id");
  const record = JSON.parse(rows.map(({ text }) => text).join(""));
  const text = JSON.stringify({ ...record, entries: record.entries.slice(1) });
  for (const [i, { id }] of rows.entries())
    await sql("UPDATE holdfast SET text = ? WHERE id = ?", text.slice(i * 600_000, (i + 1) * 600_000), id);
  time += 120_000;
  await locks.acquire("once:key", LONG);
  expect(rows).toHaveLength(2);
  expect((await locks.list()).locks).toMatchObject([{ name: "once:key", held: true }]);
});
