import { EventEmitter } from "node:events";
import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { killable } from "../../../packages/dev/testing/contract/clients.ts";
import { manualClock } from "../../../packages/dev/testing/index.ts";
import { Redlock } from "../../../packages/sdk/compat/redlock/index.ts";
import { Redlock as Redlock4 } from "../../../packages/sdk/compat/redlock-4/index.ts";
import { Lock } from "../../../packages/sdk/compat/upstash-lock/index.ts";
import { survey } from "../../../packages/sdk/core/commands/index.ts";
import { createGuard, createLocks, quorumStore, type Store } from "../../../packages/sdk/core/index.ts";
import { createMutexes } from "../../../packages/sdk/core/mutex/index.ts";
import { memoryStore } from "../../../packages/sdk/stores/memory/index.ts";
import { createLockManager } from "../../../packages/sdk/web-locks/index.ts";

// Tests typical memory store usage with Vitest's default fake timers.

let store: Store;
const client = () => createLocks({ store });
beforeEach(() => {
  vi.useFakeTimers();
  store = memoryStore();
});
afterEach(() => void vi.useRealTimers());

describe("time", () => {
  it("a handover needs none", async () => {
    const order: string[] = [];
    const work = (name: string) => client().request("order", async () => void order.push(name));
    await Promise.all([work("first"), work("second"), work("third")]);
    expect(order).toEqual(["first", "second", "third"]);
  });

  it("a lease that is not renewed expires, and the next waiter gets the lock", async () => {
    const dead = await client().acquire("order", { ttlMs: 30_000 });
    const granted = vi.fn();
    void client().acquire("order", { waitMs: 60_000 }).then(granted);
    await vi.advanceTimersByTimeAsync(29_999);
    expect(granted).not.toHaveBeenCalled();
    await vi.advanceTimersByTimeAsync(100);
    expect(granted).toHaveBeenCalled();
    expect(dead.signal.reason).toMatchObject({ reason: "expired" });
  });

  it("a renewed lease lasts for an hour", async () => {
    const lease = await client().acquire("order", { renew: true });
    await vi.advanceTimersByTimeAsync(3_600_000);
    expect(await client().tryAcquire("order")).toBeNull();
    expect(await lease.release()).toBe("released");
  });

  it("comes from the clock of its options", async () => {
    const clock = manualClock();
    const locks = createLocks({ store: memoryStore({ clock }), clock });
    await locks.acquire("order", { ttlMs: 1000 });
    await vi.advanceTimersByTimeAsync(5000);
    expect(await locks.tryAcquire("order")).toBeNull();
    await clock.advance(1000);
    expect(await locks.tryAcquire("order")).not.toBeNull();
  });

  it("P2 tokens increase when it goes back, as it does after a test with fake timers", async () => {
    const locks = client();
    const token = () => locks.request("order", ({ fence }) => fence);
    await vi.advanceTimersByTimeAsync(3_600_000);
    const earlier = await token();
    await vi.advanceTimersByTimeAsync(120_000);
    expect((await locks.list()).locks).toEqual([]);
    vi.useRealTimers();
    expect(await token()).toBeGreaterThan(earlier);
  });

  it("P2 tokens increase when it goes back after a forgotten name was used without a grant", async () => {
    const pool = client().semaphore("pool", { permits: 2 });
    const token = () => pool.request(({ fence }) => fence);
    await vi.advanceTimersByTimeAsync(3_600_000);
    const earlier = await token();
    await vi.advanceTimersByTimeAsync(120_000);
    await pool.resize(3);
    vi.useRealTimers();
    expect(await token()).toBeGreaterThan(earlier);
  });

  it("P9 no timer and no name is left a minute after the last lease", async () => {
    const locks = client();
    await Promise.all([locks.request("order", () => {}), locks.request("order", () => {})]);
    await vi.advanceTimersByTimeAsync(61_000);
    expect(vi.getTimerCount()).toBe(0);
    expect((await locks.list()).locks).toEqual([]);
  });
});

it("P7 twenty dead waiters delay a live one by about one claim window", async () => {
  const holder = await client().acquire("order");
  const doomed = killable(store);
  for (let i = 0; i < 20; i++)
    createLocks({ store: doomed.store })
      .acquire("order", { waitMs: 60_000 })
      .catch(() => {});
  await vi.advanceTimersByTimeAsync(1000);
  const granted = vi.fn();
  void client().acquire("order", { waitMs: 60_000 }).then(granted);
  await vi.advanceTimersByTimeAsync(1000);
  await doomed.die();
  await holder.release();
  await vi.advanceTimersByTimeAsync(3000);
  expect(granted).toHaveBeenCalled();
});

describe("names", () => {
  it("stores and namespaces do not share them", async () => {
    await client().acquire("order");
    expect(await createLocks({ store, namespace: "other" }).tryAcquire("order")).not.toBeNull();
    expect(await createLocks({ store: memoryStore() }).tryAcquire("order")).not.toBeNull();
  });

  it("survey lists the locks with a prefix, and no latch", async () => {
    const locks = client();
    await Promise.all([locks.acquire("order:*"), locks.acquire("order:1"), locks.acquire("cart:1")]);
    await locks.latch("order:*:latch", { count: 2 }).countDown();
    expect(await survey(store, "holdfast", { prefix: "order:*" })).toMatchObject({
      locks: [{ name: "order:*", holders: 1 }],
      cursor: undefined,
    });
  });
});

describe("what is built on locks works with it", () => {
  it("holdfast/mutex", async () => {
    await createMutexes({ store }).acquire("order");
    expect(await client().tryAcquire("order")).toBeNull();
  });

  it("update, on the keys of the guard", async () => {
    const increment = (value: string | null) => String(Number(value) + 1);
    await Promise.all([1, 2, 3].map(() => client().update("visits", increment)));
    expect(await createGuard({ store }).get("visits", { fence: 1 })).toMatchObject({ value: "3" });
  });

  it("update, which writes nothing after its lease was broken", async () => {
    const late = client().update("visits", async () => String(await client().forceRelease("visits")));
    await expect(late).rejects.toMatchObject({ code: "lost" });
    expect(await client().update("visits", () => undefined)).toBeNull();
  });

  it("a latch", async () => {
    const opened = client().latch("import", { count: 2 }).wait();
    expect(await client().latch("import", { count: 2 }).countDown()).toBe(1);
    expect(await client().latch("import", { count: 2 }).countDown()).toBe(0);
    await opened;
  });

  it("an election", async () => {
    const first = await client().election("indexer").campaign({ metadata: "first" });
    const second = client().election("indexer").campaign({ metadata: "second" });
    await first.resign();
    await second;
    expect(await client().election("indexer").leader()).toMatchObject({ metadata: "second" });
  });

  it("Web Locks", async () => {
    const [one, other] = [createLockManager(client()), createLockManager(client())];
    const inside = await one.request("order", () =>
      other.request("order", { ifAvailable: true }, (lock) => lock),
    );
    expect(inside).toBeNull();
  });

  it("the class of @upstash/lock", async () => {
    const lock = () => new Lock({ id: "order", redis: store, retry: { attempts: 1, delay: 0 } });
    expect([await lock().acquire(), await lock().acquire()]).toEqual([true, false]);
  });

  it("the classes of redlock, also over several stores", async () => {
    const stores = [store, memoryStore(), memoryStore()];
    await new Redlock(stores).acquire(["order"], 5000);
    await expect(new Redlock4(stores, { retryCount: 0 }).lock("order", 5000)).rejects.toThrow();
  });

  it.each([
    ["redlock", () => new Redlock([store]).acquire(["order"], 5000)],
    ["redlock 4", () => new Redlock4([store]).lock("order", 5000)],
  ])("a lock of %s, whose value is the owner token that the store was sent", async (_, acquire) => {
    const run = vi.fn(store.run);
    store = { ...store, run };
    const { value } = await acquire();
    expect(value).toMatch(/^.{16,}$/);
    expect(JSON.stringify(run.mock.calls)).toContain(`"owner":"${value}"`);
  });

  it("the listeners of redlock, which are removed and counted as by Node's EventEmitter", () => {
    const observe = (emitter: Redlock | EventEmitter) => {
      const [twice, other] = [vi.fn(), vi.fn()];
      const steps = [
        () => emitter.on("error", other).on("error", twice).on("error", twice),
        () => emitter.off("error", () => {}),
        () => emitter.off("error", twice),
        () => emitter.removeListener("error", twice),
        () => emitter.on("error", twice).once("error", twice).off("error", twice),
        () => emitter.off("error", other),
        () => emitter.removeAllListeners("error"),
        () => emitter.on("error", other).removeAllListeners(),
      ];
      return steps.map((step) => {
        const isChainable = step() === emitter;
        const count = emitter.listenerCount("error");
        // Node throws if an `error` event has no listeners.
        if (count > 0) emitter.emit("error", new Error("down"));
        return { isChainable, count, calls: [twice.mock.calls.length, other.mock.calls.length] };
      });
    };
    expect(observe(new Redlock([store]))).toEqual(observe(new EventEmitter()));
  });
});

describe("a wrapper", () => {
  it("sees each request in run", async () => {
    const run = vi.fn(store.run);
    await createLocks({ store: { ...store, run } }).request("order", () => {});
    expect(run.mock.calls.map(([{ name }]) => name)).toEqual(["acquire", "release"]);
  });

  it("that passes on nothing but run is told what is missing", async () => {
    await expect(createLocks({ store: { run: store.run } }).acquire("order")).rejects.toMatchObject({
      code: "invalid-argument",
      message: expect.stringContaining("{ ...store, run }"),
    });
  });
});

describe("refusals", () => {
  it("a quorum over memory stores is refused", async () => {
    const start = async () =>
      createLocks({ store: quorumStore([store, memoryStore(), memoryStore()]) }).tryAcquire("order");
    await expect(start()).rejects.toMatchObject({
      code: "invalid-argument",
      message: expect.stringContaining("memoryStore()"),
    });
  });

  it.each([{ now: 0 }, { clock: Date.now }, null])("P12 the options %j are refused", (options) => {
    expect(() => memoryStore(options as never)).toThrow(
      expect.objectContaining({ code: "invalid-argument" }),
    );
  });

  it("an aborted call rejects with its reason, and takes nothing", async () => {
    await expect(client().acquire("order", { signal: AbortSignal.abort("enough") })).rejects.toBe("enough");
    expect(await client().inspect("order")).toMatchObject({ held: false });
  });
});
