import { expect, it } from "vitest";
import { LockTimeoutError } from "../../../packages/sdk/core/index.ts";
import {
  createHeldLock,
  digestRequests,
  enqueue,
  onEveryWaitMode,
  scriptRequests,
  subscriptions,
  untilWaiting,
} from "./waiter-and-queue-helpers.ts";

onEveryWaitMode("wait limits", (fixture, client, way) => {
  it("acquire() with waitMs: 0 makes one attempt and rejects with LockTimeoutError if the lock is held", async () => {
    const { name, holder } = await createHeldLock(fixture);
    const { locks, network } = client();
    expect(await locks.tryAcquire(name)).toBeNull();
    const before = network.requests.length;
    const error = await locks.acquire(name, { waitMs: 0 }).catch((error) => error);
    expect(error).toBeInstanceOf(LockTimeoutError);
    expect(error).toMatchObject({ code: "timeout", lock: name, position: 0 });
    expect(error.freeInMs).toBeGreaterThan(20_000);
    expect(network.requests.length).toBe(before + 1);
    await holder.release();
    expect((await locks.acquire(name, { waitMs: 0 })).fence).toBeGreaterThan(holder.fence);
  });

  it("acquire() rejects early with LockTimeoutError and heldForMs if maxWaiters callers are already queued", async () => {
    const { name, holder } = await createHeldLock(fixture);
    const wait = () => client().locks.acquire(name, { maxWaiters: 2 });
    const waiting = await enqueue(fixture, name, [wait, wait]);
    const error = await wait().catch((error) => error);
    expect(error).toBeInstanceOf(LockTimeoutError);
    expect(error.position).toBe(0);
    expect(error.heldForMs).toBeGreaterThan(0);
    expect(error.waitedMs).toBeLessThan(2000);
    expect(error.message).toContain("Raise maxWaiters or maxRequests");
    // Existing waiters stay in the queue.
    await holder.release();
    for (const one of waiting) await (await one).release();
    expect(await client().locks.tryAcquire(name)).not.toBeNull();
  });

  it.each([2, 4, 8])(
    "a wait with maxRequests: %i stays within that limit, including the request to leave the queue",
    async (maxRequests) => {
      const { name } = await createHeldLock(fixture);
      const { locks, network } = client();
      await (await locks.acquire(fixture.name())).release();
      const caller = new AbortController();
      await enqueue(fixture, name, [() => locks.acquire(name, { signal: caller.signal })]);
      caller.abort();
      await untilWaiting(fixture, name, 0);
      network.clear();
      await expect(locks.acquire(name, { waitMs: 600, maxRequests })).rejects.toMatchObject({
        code: "timeout",
      });
      await untilWaiting(fixture, name, 0);
      const asked = digestRequests(network).map(({ commands: [command] }) => command?.at(-2));
      expect(asked.length, String(asked)).toBeLessThanOrEqual(maxRequests);
      expect(subscriptions(network).length).toBeLessThanOrEqual(1);
      if (way === "polling" && maxRequests === 8) expect(scriptRequests(network).length).toBeGreaterThan(3);
    },
  );
});
