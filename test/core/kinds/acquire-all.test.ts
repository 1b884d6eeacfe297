import { setTimeout as sleep } from "node:timers/promises";
import { expect, it } from "vitest";
import { type Fixture, onEveryEngine } from "../../support/fixture.ts";
import { keysOf } from "../../support/match-requests-by-lock.ts";
import { withAttemptId } from "../../support/multi-lock-attempt-id.ts";
import { STALL_MS } from "../../support/timing-tolerance.ts";
import {
  digestRequests,
  enqueue,
  eventually,
  onEveryWaitMode,
  readState,
  scriptRequests,
  untilWaiting,
} from "../waiting/waiter-and-queue-helpers.ts";

const heldOf = async (fixture: Fixture, all: readonly string[]) =>
  (await Promise.all(all.map((name) => readState(fixture, name)))).filter(({ held }) => held).length;

onEveryWaitMode("acquireAll", (fixture, client) => {
  const names = (count: number) => Array.from({ length: count }, () => fixture.name());

  it("acquires free locks in one request, as a single lease", async () => {
    const all = names(5);
    const { locks, network } = client();
    const warm = await locks.acquireAll(names(2));
    await warm.extend();
    await warm.release();
    const before = digestRequests(network).length;
    const given = [...all, ...all].reverse();
    const lease = await locks.acquireAll(given);
    expect(given).toEqual([...all, ...all].reverse());
    expect(digestRequests(network).length).toBe(before + 1);
    expect(lease.names).toEqual([...all].sort());
    expect(await heldOf(fixture, all)).toBe(5);
    const fences = await Promise.all(all.map(async (name) => (await readState(fixture, name)).lastFence));
    expect(lease.fence).toBe(Math.max(...fences));
    expect(await lease.extend(60_000)).toBeGreaterThan(55_000);
    expect(digestRequests(network).length).toBe(before + 2);
    expect(await lease.release()).toBe("released");
    expect(digestRequests(network).length).toBe(before + 3);
    expect(await heldOf(fixture, all)).toBe(0);
  });

  it("doesn't acquire a just-released lock ahead of a queued waiter", async () => {
    const [a, b] = names(2) as [string, string];
    const holder = await client().locks.acquire(a);
    const [waiting] = await enqueue(fixture, a, [() => client().locks.acquire(a, { claimMs: 3000 })]);
    await holder.release();
    await expect(client().locks.acquireAll([a, b], { waitMs: 0 })).rejects.toMatchObject({ code: "timeout" });
    await (await waiting).release();
  });

  it("renews the locks it already holds while it waits for the rest", async () => {
    const [a, b] = names(2).sort() as [string, string];
    const holder = await client().locks.acquire(b);
    const waiting = client().locks.acquireAll([a, b], { ttlMs: 600, waitMs: 5000 });
    await untilWaiting(fixture, b, 1);
    const { lastFence } = await readState(fixture, a);
    await new Promise((resolve) => setTimeout(resolve, 900));
    expect(await readState(fixture, a)).toMatchObject({ held: true, lastFence });
    await holder.release();
    const lease = await waiting;
    expect(lease.remainingMs()).toBeGreaterThan(200);
    expect(await lease.release()).toBe("released");
  });
});

onEveryEngine("acquireAll under faults and contention", (fixture) => {
  const names = (count: number) => Array.from({ length: count }, () => fixture.name());

  it("P4 releases any locks it may have acquired if no reply arrives", async () => {
    const all = names(3);
    const { locks, network } = await fixture.warmClient();
    await (await locks.acquireAll(names(2))).release(); // Load the script.
    network.fail({ action: "drop-reply", times: 4 });
    await expect(locks.acquireAll(all, { waitMs: 0 })).rejects.toMatchObject({ code: "unavailable" });
    await eventually(() => heldOf(fixture, all), 0);
  });

  it("P4 rejects with unavailable soon after waitMs if the server stops responding", async () => {
    const all = names(2);
    const { locks, network } = await fixture.warmClient({ timeoutMs: 100 });
    network.fail({
      action: "hang",
      times: Number.POSITIVE_INFINITY,
      when: ([c]) => c?.some((a) => a.includes(all[0] as string)) ?? false,
    });
    const started = performance.now();
    await expect(locks.acquireAll(all, { waitMs: 400 })).rejects.toMatchObject({ code: "unavailable" });
    expect(performance.now() - started).toBeLessThan(900 + STALL_MS);
    network.clear();
  });

  it.each([
    ["timeout if only its last request gets no response", 3, 2700, "timeout"],
    ["unavailable if the request for the remaining locks keeps failing", 3, 0, "unavailable"],
    ["unavailable if the request for the last lock keeps failing", 2, 0, "unavailable"],
  ])("after waiting for the first lock, rejects with %s", async (_, count, releaseAfterMs, code) => {
    const all = names(count).sort();
    const [a, b] = all as [string, string];
    const holder = await fixture.client().locks.acquire(a);
    const { locks, network } = await fixture.warmClient({ timeoutMs: 300 });
    const waiting = expect(locks.acquireAll(all, { waitMs: 3000 })).rejects.toMatchObject({ code });
    await untilWaiting(fixture, a, 1);
    network.fail({
      action: "hang",
      times: Number.POSITIVE_INFINITY,
      when: ([c]) => c?.some((key) => key.includes(b)) ?? false,
    });
    await sleep(releaseAfterMs);
    await holder.release();
    await waiting;
    network.clear();
  });

  it("starts over if it loses one lock while waiting for another", async () => {
    const [a, b] = names(2).sort() as [string, string];
    const holder = await fixture.client().locks.acquire(b);
    const waiting = fixture.client().locks.acquireAll([a, b]);
    await untilWaiting(fixture, b, 1);
    await fixture.client().locks.forceRelease(a);
    await holder.release();
    expect(await (await waiting).release()).toBe("released");
  });

  it("returns the same lease to another service instance with the same attempt ID, even if the first call waited", async () => {
    const all = names(2);
    const attemptId = "attempt-for-all";
    const holder = await fixture.client().locks.acquire(all[1] as string);
    const waiting = fixture.client().locks.acquireAll(all, withAttemptId(attemptId));
    await untilWaiting(fixture, all[1] as string, 1);
    await holder.release();
    const lease = await waiting;
    const again = await fixture.client().locks.acquireAll(all, withAttemptId(attemptId, { waitMs: 500 }));
    expect([again.owner, again.fence]).toEqual([lease.owner, lease.fence]);
    await lease.release();
  });

  it("acquires all locks on a service's retry with the same attempt ID if the first call got only one", async () => {
    const all = names(2);
    const attemptId = "attempt-that-died";
    await fixture.client().locks.acquire(all[0] as string, { attemptId });
    const lease = await fixture.client().locks.acquireAll(all, withAttemptId(attemptId));
    expect(await lease.release()).toBe("released");
    expect(await heldOf(fixture, all)).toBe(0);
  });

  it("loses the whole lease if one lock is lost, and release() still releases the other locks", async () => {
    const all = names(3);
    const { locks } = fixture.client();
    const lease = await locks.acquireAll(all);
    await fixture.client().locks.forceRelease(all[1] as string);
    await lease.extend().catch(() => {});
    expect(lease.signal.aborted).toBe(true);
    await lease.release();
    await eventually(() => heldOf(fixture, all), 0);
  });

  /** Counts the locks in each script request. */
  const namesAsked = (network: Parameters<typeof scriptRequests>[0]) =>
    scriptRequests(network).map((request) => keysOf(request).filter((key) => key.endsWith("}")).length);

  it("waits in one queue for locks that are held together, then acquires the rest in one request", async () => {
    const all = names(30).sort();
    const holder = await fixture.client().locks.acquireAll(all);
    const { locks, network } = await fixture.warmClient();
    const before = namesAsked(network).length;
    const waiting = locks.acquireAll(all);
    await untilWaiting(fixture, all[0] as string, 1);
    await holder.release();
    const lease = await waiting;
    const asked = namesAsked(network).slice(before);
    // The last request gives all the locks the same fencing token.
    expect(asked.filter((count) => count > 1)).toEqual([30, 29, 30]);
    expect(asked.length).toBeLessThan(7);
    expect(await lease.extend()).toBeGreaterThan(0);
    expect(await lease.release()).toBe("released");
  });
});
