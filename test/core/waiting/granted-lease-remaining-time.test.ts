import { setTimeout as sleep } from "node:timers/promises";
import { expect, it } from "vitest";
import { onEveryEngine } from "../../support/fixture.ts";
import { enqueue, listeningClient } from "./waiter-and-queue-helpers.ts";

const CLAIM_MS = 1000;

onEveryEngine("P1 the time remaining on a newly granted lease", (fixture) => {
  it.each([
    ["by polling", 1, CLAIM_MS / 2],
    ["by extending the lease if the poll is also slow", 2, 2 * CLAIM_MS],
  ])("a notified waiter whose reservation has nearly expired gets more time %s", async (_, times, leftMs) => {
    const holder = await fixture.client().locks.acquire(fixture.name());
    const waiter = await listeningClient(fixture);
    // The waiter estimates server time only from this response, so a slow request makes the grant look older.
    waiter.network.fail({ action: "delay-request", delayMs: 0.9 * CLAIM_MS, times });
    const [waiting] = await enqueue(fixture, holder.name, [
      () => waiter.locks.acquire(holder.name, { claimMs: CLAIM_MS }),
    ]);
    await holder.release();
    expect((await waiting).remainingMs()).toBeGreaterThan(leftMs);
  });

  it("a lease has most of its TTL left, without a renewal, if the first acquire reply was lost", async () => {
    const { locks, network } = await fixture.warmClient();
    network.fail({ action: "hang", afterExecuting: true });
    // The first attempt takes half the TTL.
    const lease = await locks.acquire(fixture.name(), { ttlMs: 1000 });
    expect(lease.remainingMs()).toBeGreaterThan(700);
    await sleep(600);
    expect(network.requests).toHaveLength(2);
  });
});
