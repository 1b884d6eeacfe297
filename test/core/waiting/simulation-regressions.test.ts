import { setTimeout as sleep } from "node:timers/promises";
import { expect, it, vi } from "vitest";
import {
  type AcquireOptions,
  createLocks,
  type Lease,
  type Locks,
  restStore,
} from "../../../packages/sdk/core/index.ts";
import { onEveryEngine } from "../../support/fixture.ts";
import { STALL_MS } from "../../support/timing-tolerance.ts";
import { createHeldLock, digestRequests, enqueue, polling, restOptions } from "./waiter-and-queue-helpers.ts";

// Bugs found by `npm run simulate`, each with the first seed that showed it.
onEveryEngine("regressions found by simulation", (fixture) => {
  /**
   * Creates a client whose first acquire reports that the lease already ended, as if the original response was lost.
   * Counts acquire requests.
   */
  function missing(lateMs = 0) {
    const { run } = restStore(restOptions(fixture));
    const asked = { times: 0 };
    const store: typeof run = async (script, keys, ...others) => {
      const reply = await run(script, keys, ...others);
      if (!script.name.startsWith("acquire") || ++asked.times > 1) return reply;
      if (Array.isArray(reply) && reply[0] === "granted") await fixture.gateway.command("DEL", ...keys);
      await sleep(lateMs);
      return ["ended"];
    };
    return { locks: createLocks({ store: { run: store } }), asked };
  }

  it.each<[string, (locks: Locks, name: string, options: AcquireOptions) => Promise<Lease>]>([
    ["acquire (mutex seed 2)", (locks, name, options) => locks.acquire(name, options)],
    ["acquireAll (many seed 5)", (locks, name, options) => locks.acquireAll([name, `${name}-2`], options)],
  ])("%s retries if its lease ended before any response arrived", async (_, acquire) => {
    const lease = await acquire(missing().locks, fixture.name(), { waitMs: 10_000 });
    expect(lease.remainingMs()).toBeGreaterThan(0);
    await lease.release();
  });

  it("the retry after an ended lease counts toward the original waitMs and maxRequests", async () => {
    const { name } = await createHeldLock(fixture);
    const { locks, asked } = missing(600);
    const waitMs = 1000 + 2 * STALL_MS;
    const error = await locks.acquire(name, { waitMs, maxRequests: 4 }).catch((error) => error);
    expect(error).toMatchObject({ code: "timeout" });
    expect(error.waitedMs).toBeGreaterThanOrEqual(waitMs - 1);
    // The last request retries the acquire instead of leaving the queue.
    expect(asked.times).toBe(4);
  });

  it("tryAcquire rejects with unavailable if its lease ended before any response arrived (mutex seed 4)", async () => {
    const { locks } = missing();
    await expect(locks.tryAcquire(fixture.name(), { ttlMs: 500 })).rejects.toMatchObject({
      code: "unavailable",
    });
  });

  it("a waiter with a low maxRequests acquires the lock with its last request if it missed its reservation", async () => {
    const { name, holder } = await createHeldLock(fixture);
    const options = { waitMs: 1500, maxRequests: 3, claimMs: 400 };
    const [waiting] = await enqueue(fixture, name, [() => polling(fixture).locks.acquire(name, options)]);
    await holder.release();
    expect(await (await waiting).release()).toBe("released");
  });

  it("a waiter with a low maxRequests polls when the lease expires, even after an extension (update seed 11)", async () => {
    const name = fixture.name();
    const { locks, network } = await fixture.warmClient();
    const holder = await fixture.client().locks.acquire(name, { ttlMs: 2000 });
    const before = digestRequests(network).length;
    const started = performance.now();
    const waiting = locks.acquire(name, { waitMs: 60_000, maxRequests: 4 });
    // The waiter joined the queue and polled once after opening its stream.
    await vi.waitFor(() => expect(digestRequests(network).length - before).toBe(2), 1000);
    await holder.extend(holder.remainingMs() + 50);
    await (await waiting).release();
    expect(performance.now() - started).toBeLessThan(10_000);
  });

  it.each([
    ["is about to expire", { ttlMs: 80 }],
    ["has a short lock delay", { ttlMs: 500, lockDelayMs: 80 }],
  ])(
    "a waiter with a low maxRequests promptly gets the lock of a crashed holder whose lease %s",
    async (_, options) => {
      const name = fixture.name();
      await fixture.client().locks.acquire(name, options);
      const started = performance.now();
      const lease = await polling(fixture).locks.acquire(name, { waitMs: 60_000, maxRequests: 6 });
      expect(performance.now() - started).toBeLessThan(10_000);
      await lease.release();
    },
  );

  it.each([
    [10, 10_000],
    [5, 16_000],
  ])(
    "a writer with maxRequests: %i still gets the lock if crashed readers expire one after another",
    async (maxRequests, byMs) => {
      const { read, write } = (await fixture.warmClient()).locks.readWrite(fixture.name());
      for (let i = 0; i < 12; i++) await read.acquire({ ttlMs: 2000 + 25 * i });
      const started = performance.now();
      await (await write.acquire({ waitMs: 15_000, maxRequests })).release();
      expect(performance.now() - started).toBeLessThan(byMs);
    },
  );

  it("a wait with waitMs: Infinity rejects with timeout once it reaches maxRequests (mutex seed 1)", async () => {
    const { name } = await createHeldLock(fixture);
    const { locks, network } = polling(fixture);
    const waiting = locks.acquire(name, { waitMs: Number.POSITIVE_INFINITY, maxRequests: 4 });
    await expect(waiting).rejects.toMatchObject({ code: "timeout" });
    expect(digestRequests(network).length).toBeLessThanOrEqual(4);
  });
});
