import { expect, it } from "vitest";
import { HoldfastError, LockLostError } from "../../packages/sdk/core/index.ts";
import { eventually, readState, scriptRequests } from "../core/waiting/waiter-and-queue-helpers.ts";
import { EventOrder } from "../support/event-order.ts";
import { type Client, onEveryEngine } from "../support/fixture.ts";
import { matchesLock } from "../support/match-requests-by-lock.ts";
import { STALL_MS } from "../support/timing-tolerance.ts";

/** Long enough that a lock can't expire during a test, so a free lock was released. */
const TTL_MS = 60_000;
const ALWAYS = Number.POSITIVE_INFINITY;

onEveryEngine("P4 acquire requests with an unknown outcome", (fixture) => {
  const isFree = (name: string) => eventually(async () => (await readState(fixture, name)).held, false);
  const isHeld = (name: string) => eventually(async () => (await readState(fixture, name)).held, true);
  const count = ({ events }: Client, wanted: string) => events.filter(({ type }) => type === wanted).length;

  it.each([
    ["the server executes requests but never replies", true],
    ["requests never reach the server", false],
  ])(
    'P4 acquire rejects with "unavailable" after its last retry and leaves the lock free if %s',
    async (_, afterExecuting) => {
      const name = fixture.name();
      const [WAIT_MS, TRY_MS] = [1000, 200];
      const client = await fixture.warmClient({ timeoutMs: TRY_MS });
      const order = new EventOrder();
      client.network.fail({ action: "hang", afterExecuting, times: ALWAYS });
      const waitOver = order.after(WAIT_MS + 2 * TRY_MS + 100 + STALL_MS, "waitMs and a little");
      const error = await client.locks
        .acquire(name, { ttlMs: TTL_MS, waitMs: WAIT_MS })
        .catch((error) => error);
      order.record("rejected");
      expect(error).toBeInstanceOf(HoldfastError);
      expect(error.code).toBe("unavailable");
      await waitOver;
      expect(order.events).toEqual(["rejected", "waitMs and a little"]);
      expect([count(client, "unknown"), count(client, "acquired")]).toEqual([1, 0]);

      // The last fencing token shows whether the lock was granted, even if it has been released since.
      expect((await readState(fixture, name)).lastFence > 0).toBe(afterExecuting);
      client.network.clear();
      await isFree(name);
      expect(await fixture.client().locks.tryAcquire(name)).not.toBeNull();
    },
  );

  it("P4 with maxRequests: 2, acquire uses its second request to cancel a first one that got no response", async () => {
    const name = fixture.name();
    const { locks, network } = await fixture.warmClient({ timeoutMs: 200 });
    fixture.gateway.faults.inject({ action: "hang", afterExecuting: true, when: matchesLock(name) });
    const acquiring = locks.acquire(name, { ttlMs: TTL_MS, waitMs: 200, maxRequests: 2 });
    await expect(acquiring).rejects.toMatchObject({ code: "unavailable" });
    await isFree(name);
    expect(scriptRequests(network)).toHaveLength(2);
  });

  it.each([
    ["an Error", new Error("the user left")],
    ["a plain object", { because: "the user left" }],
    ["a HoldfastError", new HoldfastError("invalid-argument", "of the caller's")],
    ["another lease's LockLostError", new LockLostError("outer", 1, "expired")],
  ])(
    "P4 an aborted acquire rejects with the signal's reason (%s) and releases the granted lock",
    async (_, reason) => {
      const name = fixture.name();
      const { locks, network } = await fixture.warmClient();
      const caller = new AbortController();
      network.fail({ action: "hang", afterExecuting: true });
      const acquiring = locks.acquire(name, { ttlMs: TTL_MS, signal: caller.signal });
      acquiring.catch(() => {});
      await isHeld(name);
      caller.abort(reason);
      expect(await acquiring.catch((error) => error)).toBe(reason);
      await isFree(name);
    },
  );

  it("P4 aborting rejects both a pending tryAcquire and a waiting acquire with the signal's reason", async () => {
    const name = fixture.name();
    const { locks, network } = await fixture.warmClient();
    const holder = await fixture.client().locks.acquire(name, { ttlMs: TTL_MS });
    const caller = new AbortController();
    const waiting = locks.acquire(name, { signal: caller.signal, waitMs: ALWAYS });
    await expect.poll(() => network.requests.length, { timeout: 5000 }).toBeGreaterThan(0);
    network.fail({ action: "hang", times: ALWAYS });
    const asking = locks.tryAcquire(name, { signal: caller.signal });
    caller.abort("enough");
    expect(await Promise.allSettled([waiting, asking])).toEqual([
      { status: "rejected", reason: "enough" },
      { status: "rejected", reason: "enough" },
    ]);
    network.clear();
    expect(await holder.release()).toBe("released");
    // The waiter has left the queue, so the lock is not granted to it.
    await isFree(name);
  });

  it("P4 a failed acquire passes waitUntil the background cleanup that releases the lock", async () => {
    const name = fixture.name();
    const kept: Promise<unknown>[] = [];
    const { locks, network } = await fixture.warmClient({
      timeoutMs: 100,
      waitUntil: (work) => kept.push(work),
    });
    network.fail({ action: "hang", afterExecuting: true, when: (_, index) => index === 0 });
    network.fail({ action: "hang", times: ALWAYS, when: (_, index) => index > 0 });
    const acquiring = locks.acquire(name, { ttlMs: TTL_MS, waitMs: 250 });
    await expect(acquiring).rejects.toMatchObject({ code: "unavailable" });
    expect(kept).toHaveLength(1);
    expect((await readState(fixture, name)).held).toBe(true);
    network.clear();
    await Promise.all(kept);
    expect((await readState(fixture, name)).held).toBe(false);
  });

  it("P4 acquire and its cleanup are unaffected if waitUntil throws", async () => {
    const name = fixture.name();
    const { locks, network } = await fixture.warmClient({
      timeoutMs: 100,
      waitUntil: () => {
        throw new TypeError("Illegal invocation");
      },
    });
    network.fail({ action: "hang", afterExecuting: true, times: ALWAYS });
    const acquiring = locks.acquire(name, { ttlMs: TTL_MS, waitMs: 250 });
    await expect(acquiring).rejects.toMatchObject({ code: "unavailable" });
    network.clear();
    await isFree(name);
    const lease = await locks.acquire(name, { renew: true });
    expect(await lease.release()).toBe("released");
  });
});
