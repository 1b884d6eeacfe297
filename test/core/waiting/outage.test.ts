import { setTimeout as sleep } from "node:timers/promises";
import { expect, it } from "vitest";
import { restStore } from "../../../packages/sdk/core/index.ts";
import { onEveryEngine } from "../../support/fixture.ts";
import {
  createHeldLock,
  enqueue,
  eventually,
  polling,
  restOptions,
  untilWaiting,
} from "./waiter-and-queue-helpers.ts";

onEveryEngine("waiting for a lock during a database outage", (fixture) => {
  it("a queued waiter keeps waiting and acquires the lock after the outage", async () => {
    const { name, holder } = await createHeldLock(fixture);
    const { locks, network } = polling(fixture);
    // Each request is retried for at most ttlMs, so this outage spans multiple requests.
    const waiting = locks.acquire(name, { waitMs: 30_000, ttlMs: 1000 });
    await untilWaiting(fixture, name, 1);
    network.clear();
    network.fail({ action: "status", status: 503, times: 15 });
    await eventually(() => network.requests.filter(({ faults }) => faults.length > 0).length, 15);
    await holder.release();
    expect((await waiting).fence).toBeGreaterThan(holder.fence);
  });

  it("a waiter rejects with unavailable if the outage lasts until waitMs ends", async () => {
    const { name, holder } = await createHeldLock(fixture);
    const { locks, network } = polling(fixture);
    const waiting = locks.acquire(name, { waitMs: 3000 }).catch((error) => error);
    await untilWaiting(fixture, name, 1);
    network.fail({ action: "status", status: 503, times: 1000 });
    expect(await waiting).toMatchObject({ code: "unavailable", lock: name, cause: { code: "unavailable" } });
    await holder.release();
  });

  it("a notified waiter keeps its place in the queue if the outage ends within claimMs", async () => {
    const { name, holder } = await createHeldLock(fixture);
    const { locks, network } = fixture.client();
    const cancel = new AbortController();
    const [first, second] = await enqueue(fixture, name, [
      () => locks.acquire(name),
      () => fixture.client().locks.acquire(name, { signal: cancel.signal }),
    ]);
    await sleep(1000);
    // Fail the first four confirmation attempts.
    network.fail({ action: "status", status: 503, times: 4 });
    await holder.release();
    expect(await Promise.race([first.then(() => "first"), second.then(() => "second")])).toBe("first");
    cancel.abort();
  });

  it("the first waiter doesn't flood the failing database with requests after the lease expires", async () => {
    const { name } = await fixture.client().locks.acquire(fixture.name(), { ttlMs: 1000 });
    let isDown = false;
    let failed = 0;
    const store = restStore({
      ...restOptions(fixture),
      retry: { retries: 0 },
      async fetch(...request) {
        if (!isDown) return fetch(...request);
        failed++;
        return new Response("", { status: 503 });
      },
    });
    const waiting = fixture.client({ store }).locks.acquire(name, { waitMs: 3000 });
    await untilWaiting(fixture, name, 1);
    isDown = true;
    await expect(waiting).rejects.toMatchObject({ code: "unavailable" });
    expect(failed).toBeLessThan(30);
    isDown = false;
  });

  it("a caller rejects with unavailable if the outage prevents it from joining the queue", async () => {
    const { locks, network } = polling(fixture);
    network.fail({ action: "status", status: 503, times: 1000 });
    await expect(locks.acquire(fixture.name(), { waitMs: 1500 })).rejects.toMatchObject({
      code: "unavailable",
    });
  });

  it("a waiter still acquires the lock if a poll's response arrives after claimMs", async () => {
    const { name, holder } = await createHeldLock(fixture);
    const { events, locks, network } = polling(fixture);
    const waiting = locks.acquire(name, { waitMs: 20_000, claimMs: 400 });
    await untilWaiting(fixture, name, 1);
    // The grant response arrives after the claim window.
    network.fail({ action: "delay-reply", delayMs: 600, times: 1 });
    await holder.release();
    expect((await waiting).remainingMs()).toBeGreaterThan(0);
    expect(events.map(({ type }) => type)).toEqual(["contended", "waited", "acquired"]);
  });
});
