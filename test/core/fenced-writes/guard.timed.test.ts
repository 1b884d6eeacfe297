import { DatabaseSync } from "node:sqlite";
import { expect, it } from "vitest";
import { faultyFetch } from "../../../packages/dev/testing/index.ts";
import { createGuard, createLocks, restStore } from "../../../packages/sdk/core/index.ts";
import { readCodeBlocks } from "../../../tools/support/markdown.ts";
import { type Fixture, onEveryEngine, TOKEN } from "../../support/fixture.ts";
import { lastRequest } from "../waiting/waiter-and-queue-helpers.ts";

/** Creates locks and a guard that simulate a separate process. */
function writer(f: Fixture) {
  const network = faultyFetch();
  const store = restStore({ url: f.gateway.url, token: TOKEN, fetch: network.fetch, timeoutMs: 2000 });
  return { guard: createGuard({ store }), locks: createLocks({ store }), network };
}

onEveryEngine("fenced writes: guard", (f) => {
  const get = (key: string) => f.gateway.command("GET", key);

  it("rejects the write of a holder that was paused while the next one wrote", async () => {
    const [name, key] = [f.name(), f.name()];
    const [paused, next] = [writer(f), writer(f)];
    const old = await paused.locks.acquire(name, { ttlMs: 1000 });
    expect(await paused.guard.set(key, "old, in time", { fence: old.fence })).toEqual({
      outcome: "written",
      fence: old.fence,
    });
    // Simulate a pause: the first holder gets no timers, renewals, or notifications.
    const lease = await next.locks.acquire(name);
    expect(await next.guard.set(key, "new", { fence: lease.fence })).toMatchObject({ outcome: "written" });

    const stale = { outcome: "stale", fence: lease.fence };
    expect(await paused.guard.set(key, "old, late", { fence: old.fence })).toEqual(stale);
    expect(await paused.guard.delete(key, { fence: old.fence })).toEqual(stale);
    expect(await get(key)).toBe("new");
    await lease.release();
  });

  it("rejects a paused holder's write even if the next holder has only read the key", async () => {
    const key = f.name();
    const [older, newer] = [writer(f).guard, writer(f).guard];
    await older.set(key, "0", { fence: 1 });
    expect(await older.get(key, { fence: 2 })).toEqual({ outcome: "read", fence: 2, value: "0" });
    expect(await newer.get(key, { fence: 3 })).toEqual({ outcome: "read", fence: 3, value: "0" });
    expect(await older.set(key, "1 by the older", { fence: 2 })).toEqual({ outcome: "stale", fence: 3 });
    expect(await newer.set(key, "1", { fence: 3 })).toMatchObject({ outcome: "written" });
    expect(await newer.get(key, { fence: 3 })).toEqual({ outcome: "read", fence: 3, value: "1" });
    expect(await older.get(key, { fence: 2 })).toEqual({ outcome: "stale", fence: 3 });
  });

  it("accepts a lease as options, with its fencing token and signal", async () => {
    const key = f.name();
    const { guard, locks } = writer(f);
    const lease = await locks.acquire(f.name(), { ttlMs: 5000 });
    expect(await guard.set(key, "value", lease)).toEqual({ outcome: "written", fence: lease.fence });
    expect(await guard.get(key, lease)).toEqual({ outcome: "read", fence: lease.fence, value: "value" });
    expect(await f.gateway.command("TTL", key)).toBe(-1);
    await lease.release();
  });

  it("accepts a nested lease or a leadership as options", async () => {
    const { guard, locks } = writer(f);
    const outer = await locks.acquire(f.name());
    const leadership = await locks.election(f.name()).campaign();
    for (const lease of [await locks.acquire(outer.name, { within: outer }), leadership]) {
      const [key, { fence }] = [f.name(), lease];
      expect(await guard.set(key, "value", lease)).toEqual({ outcome: "written", fence });
      expect(await guard.get(key, lease)).toEqual({ outcome: "read", fence, value: "value" });
      expect(await guard.delete(key, lease)).toEqual({ outcome: "written", fence });
    }
    await Promise.all([outer.release(), leadership.resign()]);
  });

  it("reading a missing key returns null and blocks writes with smaller fencing tokens", async () => {
    const key = f.name();
    const { guard } = writer(f);
    expect(await guard.get(key, { fence: 5 })).toEqual({ outcome: "read", fence: 5, value: null });
    expect(await guard.set(key, "late", { fence: 4 })).toEqual({ outcome: "stale", fence: 5 });
    expect(await get(key)).toBeNull();
  });

  it("compares fencing tokens as numbers, up to the greatest safe integer", async () => {
    const key = f.name();
    const { guard } = writer(f);
    const most = Number.MAX_SAFE_INTEGER;
    for (const fence of [9, 10, 1_795_000_000_000_000, most - 1, most])
      expect(await guard.set(key, String(fence), { fence })).toEqual({ outcome: "written", fence });
    expect(await guard.set(key, "x", { fence: most - 1 })).toEqual({ outcome: "stale", fence: most });
  });

  it("rejects smaller fencing tokens after the key was deleted", async () => {
    const key = f.name();
    const { guard } = writer(f);
    await guard.set(key, "a", { fence: 5 });
    expect(await guard.delete(key, { fence: 6 })).toEqual({ outcome: "written", fence: 6 });
    expect(await get(key)).toBeNull();
    expect(await guard.set(key, "b", { fence: 5 })).toEqual({ outcome: "stale", fence: 6 });
    expect(await get(key)).toBeNull();
    expect(await guard.delete(key, { fence: 6 })).toEqual({ outcome: "written", fence: 6 });
    expect(await guard.set(key, "c", { fence: 6 })).toMatchObject({ outcome: "written" });
    expect(await get(key)).toBe("c");
  });

  it("overwrites a key that was set without a guard, and stores any string unchanged", async () => {
    const key = f.name();
    const { guard } = writer(f);
    await f.gateway.command("SET", key, "before");
    const text = 'ü "quoted"\n{}\u0000 %s 1 2 3';
    await guard.set(key, text, { fence: 1 });
    expect(await get(key)).toBe(text);
    await guard.set(key, "", { fence: 1 });
    expect(await get(key)).toBe("");
  });

  it("sets separate TTLs for the value and the fencing token", async () => {
    const key = f.name();
    const ttl = async (of: string) => (await f.gateway.command("PTTL", of)) as number;
    const { guard } = writer(f);
    await guard.set(key, "a", { fence: 1, ttlMs: 5000 });
    expect(await ttl(key)).toBeGreaterThan(3000);
    expect(await ttl(key)).toBeLessThanOrEqual(5000);
    const WEEK_MS = 604_800_000;
    expect(await ttl(`{${key}}:fence`)).toBeGreaterThan(WEEK_MS - 60_000);
    expect(await ttl(`{${key}}:fence`)).toBeLessThanOrEqual(WEEK_MS);
    await guard.set(key, "b", { fence: 1 });
    expect(await ttl(key)).toBe(-1);
    const short = createGuard({ store: restStore({ url: f.gateway.url, token: TOKEN }), keepMs: 60_000 });
    await short.delete(key, { fence: 2 });
    expect(await ttl(`{${key}}:fence`)).toBeLessThanOrEqual(60_000);
  });

  it("rejects with the signal's reason when it aborts", async () => {
    const { guard, network } = writer(f);
    const reason = new Error("enough");
    const cancel = new AbortController();
    network.fail({ action: "hang" });
    const write = guard.set(f.name(), "a", { fence: 1, signal: cancel.signal });
    cancel.abort(reason);
    await expect(write).rejects.toBe(reason);
  });
});

onEveryEngine("fenced writes: retries and duplicate requests (P3)", (f) => {
  const get = (key: string) => f.gateway.command("GET", key);

  it("P3 a write whose reply is lost costs one retry", async () => {
    const key = f.name();
    const { guard, network } = writer(f);
    await guard.set(key, "a", { fence: 3 });
    network.clear();
    network.fail({ action: "drop-reply" });
    expect(await guard.set(key, "b", { fence: 3 })).toEqual({ outcome: "written", fence: 3 });
    expect(network.requests).toHaveLength(2);
    expect(await get(key)).toBe("b");
  });

  it("P3 a delayed duplicate request doesn't undo a later write by the same holder", async () => {
    const key = f.name();
    const { guard, network } = writer(f);
    await guard.set(key, "a", { fence: 3 });
    const first = lastRequest({ network });
    await guard.set(key, "b", { fence: 3 });
    await f.deliver(first);
    expect(await get(key)).toBe("b");
    await guard.delete(key, { fence: 3 });
    await f.deliver(first);
    expect(await get(key)).toBeNull();
    const deletion = lastRequest({ network });
    await guard.set(key, "c", { fence: 3 });
    await f.deliver(deletion);
    expect(await get(key)).toBe("c");
  });

  it("P3 a delayed duplicate request doesn't undo another process's write with the same fencing token", async () => {
    const key = f.name();
    const first = writer(f);
    await first.guard.set(key, "a", { fence: 3 });
    for (let i = 0; i < 15; i++) await writer(f).guard.set(key, "b", { fence: 3 });
    await f.deliver(lastRequest(first));
    expect(await get(key)).toBe("b");
  });

  it("P9 stores at most 16 writer IDs, and only for the current fencing token", async () => {
    const key = f.name();
    const remembered = async () => (await get(`{${key}}:fence`)) as string;
    for (let i = 0; i < 20; i++) await writer(f).guard.set(key, "a", { fence: 3 });
    expect((await remembered()).split(" ")).toHaveLength(17);
    await writer(f).guard.set(key, "a", { fence: 4 });
    expect(await remembered()).toMatch(/^4 [\w-]{22}:1$/);
  });
});

onEveryEngine("fenced writes: keys that hold unexpected data", (f) => {
  const foreign: [string, (key: string) => string[]][] = [
    ["hash", (key) => ["HSET", key, "field", "value"]],
    ["list", (key) => ["RPUSH", key, "a"]],
    ["sorted set", (key) => ["ZADD", key, "1", "a"]],
  ];
  const mismatch = { code: "kind-mismatch" };
  const guard = () => createGuard({ store: restStore({ url: f.gateway.url, token: TOKEN }) });

  it.each(foreign)(
    "rejects with kind-mismatch and changes nothing if the value's key holds a %s",
    async (_, put) => {
      const key = f.name();
      await f.gateway.command(...put(key));
      const before = await f.gateway.command("DUMP", key);
      await expect(guard().set(key, "a", { fence: 1 })).rejects.toMatchObject(mismatch);
      await expect(guard().delete(key, { fence: 1 })).rejects.toMatchObject(mismatch);
      expect(await f.gateway.command("DUMP", key)).toEqual(before);
      expect(await f.gateway.command("EXISTS", `{${key}}:fence`)).toBe(0);
    },
  );

  it.each([...foreign, ["text", (key: string) => ["SET", key, "not a fence"]] as const])(
    "rejects with kind-mismatch and writes nothing if the fencing token's key holds a %s value",
    async (_, put) => {
      const key = f.name();
      await f.gateway.command(...put(`{${key}}:fence`));
      await expect(guard().set(key, "a", { fence: 1 })).rejects.toMatchObject(mismatch);
      expect(await f.gateway.command("EXISTS", key)).toBe(0);
    },
  );
});

const [table = "", update = "", upsert = ""] = readCodeBlocks("guides/fenced-writes.md", "sql");

onEveryEngine("fenced writes: the SQL from the documentation", (f) => {
  /** Sets up a table, two ways to write to it, a paused lock holder, and its successor. */
  async function scene() {
    const db = new DatabaseSync(":memory:");
    db.exec(table);
    const name = f.name();
    const paused = await f.client().locks.acquire(name);
    await f.client().locks.forceRelease(name);
    const next = await f.client().locks.acquire(name);
    const row = () => ({ ...db.prepare("SELECT state, fence FROM invoices").get() });
    return {
      upsert: db.prepare(upsert),
      update: db.prepare(update),
      paused: paused.fence,
      next: next.fence,
      row,
    };
  }

  it("writes with an equal or greater fencing token, and rejects a smaller one", async () => {
    const { upsert, update, paused, next, row } = await scene();
    for (const [statement, state, fence, changes] of [
      [upsert, "inserted by the first", paused, 1],
      [update, "updated by the first", paused, 1],
      [upsert, "written by the next", next, 1],
      [update, "updated late", paused, 0],
      [upsert, "inserted late", paused, 0],
      [update, "updated by the next", next, 1],
      [upsert, "written again by the next", next, 1],
    ] as const) {
      expect(statement.run({ id: "42", state, fence }).changes, state).toBe(changes);
      if (changes) expect(row()).toEqual({ state, fence });
    }
    expect(row()).toEqual({ state: "written again by the next", fence: next });
  });
});
