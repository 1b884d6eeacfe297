import { setTimeout as sleep } from "node:timers/promises";
import { describe, expect, inject, it } from "vitest";
import { onEveryEngine } from "../../support/fixture.ts";
import { createHeldLock, readState, untilWaiting } from "./waiter-and-queue-helpers.ts";

const WAITERS = 20;
const ROUND_TRIP_MS = 20;

/** Providers bill for each script and each command it runs. */
const BILLED = /^cmdstat_(?:evalsha|get|set|time|publish|z\w+|restore|pexpire|exists|del):calls=(\d+)/gm;

onEveryEngine("20 waiters that each use a separate client", (fixture) => {
  const clients = (openingMs: (waiter: number) => number) =>
    Promise.all(
      Array.from({ length: WAITERS }, (_, i) =>
        fixture.warmClient({
          fetch: async (input, init) => {
            if (String(input).includes("/subscribe/")) await sleep(openingMs(i));
            return fetch(input, init);
          },
        }),
      ),
    );

  it("P6 acquire the lock in queue order, however long their notification streams take to open", async () => {
    const { name, holder } = await createHeldLock(fixture);
    // On a busy machine, later waiters' streams may open long before earlier waiters' streams.
    const waiting = (await clients((waiter) => (waiter * 797) % 1500)).map(async ({ locks }, metadata) => {
      const lease = await locks.acquire(name, { waitMs: 60_000, metadata });
      await lease.release();
      return { metadata, fence: lease.fence };
    });
    await untilWaiting(fixture, name, WAITERS);
    const { waiters } = await readState(fixture, name);
    await holder.release();
    const served = (await Promise.all(waiting)).sort((a, b) => a.fence - b.fence);
    expect(served.map(({ metadata }) => metadata)).toEqual(waiters.map(({ metadata }) => metadata));
  });

  // In real time, the numbers depend on the machine.
  if (inject("time") === "virtual")
    describe.each([
      { leases: "30-second leases", ttlMs: 30_000, maxRequests: 4.1, maxBilled: 19.5, maxRoundTrips: 2.3 },
      { leases: "2-second leases", ttlMs: 2000, maxRequests: 3.1, maxBilled: 13.5, maxRoundTrips: 1.3 },
    ])("with $leases", ({ ttlMs, maxRequests, maxBilled, maxRoundTrips }) => {
      it.each([0, 20])("stay within the documented cost per acquisition (%i ms of work)", async (workMs) => {
        const name = fixture.name();
        const all = await clients(() => 0);
        // The gateway adds 1 ms to each request.
        fixture.gateway.faults.latency({ requestMs: ROUND_TRIP_MS / 2 - 1, replyMs: ROUND_TRIP_MS / 2 });
        await fixture.gateway.command("CONFIG", "RESETSTAT");
        const grantedAt: number[] = [];
        await Promise.all(
          all.map(async ({ locks }) => {
            const lease = await locks.acquire(name, { ttlMs, waitMs: 60_000 });
            grantedAt.push(performance.now());
            await sleep(workMs);
            await lease.release();
          }),
        );
        const stats = String(await fixture.gateway.command("INFO", "commandstats"));
        const billed = [...stats.matchAll(BILLED)].reduce((sum, [, calls]) => sum + Number(calls), 0);
        const requests = all.reduce((sum, { network }) => sum + network.requests.length, 0);
        const handoverMs = (Math.max(...grantedAt) - Math.min(...grantedAt)) / (WAITERS - 1) - workMs;
        expect(requests / WAITERS).toBeLessThanOrEqual(maxRequests);
        expect(billed / WAITERS).toBeLessThanOrEqual(maxBilled);
        expect(handoverMs / ROUND_TRIP_MS).toBeLessThanOrEqual(maxRoundTrips);
      });
    });
});
