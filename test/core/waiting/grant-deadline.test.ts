import { setTimeout as sleep } from "node:timers/promises";
import { expect, it } from "vitest";
import { onEveryEngine } from "../../support/fixture.ts";
import { enqueue, listeningClient } from "./queue.ts";

const CLAIM_MS = 1000;

onEveryEngine("P1 the deadline of a lease from a notification", (fixture) => {
  it.each([
    ["polls", 1, CLAIM_MS / 2],
    ["extends the lease, if the poll was slow, too", 2, 2 * CLAIM_MS],
  ])(
    "a waiter that has little of its grant left %s, so that no work begins without time",
    async (_, times, leftMs) => {
      const holder = await fixture.client().locks.acquire(fixture.name());
      const waiter = await listeningClient(fixture);
      // The waiter estimates server time only from this response, so a slow request makes the grant look older.
      waiter.network.fail({ action: "delay-request", delayMs: 0.9 * CLAIM_MS, times });
      const [waiting] = await enqueue(fixture, holder.name, [
        () => waiter.locks.acquire(holder.name, { claimMs: CLAIM_MS }),
      ]);
      await holder.release();
      expect((await waiting).remainingMs()).toBeGreaterThan(leftMs);
    },
  );

  it("a grant whose first reply was lost has its whole TTL, without a renewal", async () => {
    const { locks, network } = await fixture.warmClient();
    network.fail({ action: "hang", afterExecuting: true });
    // The first attempt takes half the TTL.
    const lease = await locks.acquire(fixture.name(), { ttlMs: 1000 });
    expect(lease.remainingMs()).toBeGreaterThan(700);
    await sleep(600);
    expect(network.requests).toHaveLength(2);
  });
});
