import { setTimeout as sleep } from "node:timers/promises";
import { expect, inject, it } from "vitest";
import { onEveryEngine } from "../../support/fixture.ts";
import { createHeldLock, enqueue, polling } from "./waiter-and-queue-helpers.ts";

onEveryEngine("a polling waiter whose ttlMs is shorter than claimMs", (fixture) => {
  // In real time, a busy machine may delay a poll.
  const ttlMs = inject("time") === "virtual" ? 400 : 2000;

  it("polls often enough to claim the lock reserved for it before the reservation expires", async () => {
    const { name, holder } = await createHeldLock(fixture);
    const { locks } = polling(fixture);
    const options = { ttlMs, claimMs: 60_000, waitMs: 60_000 };
    const [waiting] = await enqueue(fixture, name, [() => locks.acquire(name, options)]);
    // Polling backs off while nothing changes.
    await sleep(inject("time") === "virtual" ? 20_000 : 500);
    await holder.release();
    const { lastFence } = await fixture.client().locks.inspect(name);
    expect((await waiting).fence).toBe(lastFence);
  });
});
