import { expect, it } from "vitest";
import type { Locks } from "../../../packages/sdk/core/index.ts";
import { forEachFixture } from "./open-fixture.ts";

/** Each caller's metadata is its name. */
async function readQueue(locks: Locks): Promise<{ holders: unknown[]; waiters: unknown[] }> {
  const { holders, waiters } = await locks.inspect("queue");
  return {
    holders: holders.map(({ metadata }) => metadata),
    waiters: waiters.map(({ metadata }) => metadata),
  };
}

forEachFixture("queue", "a queue", (f) => {
  it("its waiters get the lock in order, ahead of a new caller", async () => {
    const { holder, waiters } = f.expected;
    expect((await readQueue(f.locks)).waiters).toEqual(waiters);
    await f.locks.adopt(holder).release();
    for (const [i, waiter] of waiters.entries()) {
      expect(await f.locks.tryAcquire("queue")).toBeNull();
      expect(await readQueue(f.locks)).toEqual({ holders: [waiter], waiters: waiters.slice(i + 1) });
      await f.locks.forceRelease("queue");
    }
    expect((await f.locks.tryAcquire("queue"))?.fence).toBeGreaterThan(holder.fence);
  });
});

forEachFixture("returnedWaiter", "a queue whose first waiter was skipped and came back", (f) => {
  it("that waiter gets the lock next, even if its ticket has a fraction", async () => {
    expect(await readQueue(f.locks)).toEqual({ holders: ["holder"], waiters: ["returned", "last"] });
    await f.locks.forceRelease("queue");
    expect(await readQueue(f.locks)).toEqual({ holders: ["returned"], waiters: ["last"] });
  });
});
