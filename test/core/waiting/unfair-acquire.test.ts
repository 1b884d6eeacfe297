import { expect, it } from "vitest";
import {
  createHeldLock,
  enqueue,
  onEveryWaitMode,
  readState,
  untilWaiting,
} from "./waiter-and-queue-helpers.ts";

onEveryWaitMode("skipping the queue with fair: false", (fixture, client) => {
  const permits = { permits: 2 };

  it("fair: false acquires free permits ahead of the queue, and the default does not", async () => {
    const name = fixture.name();
    const holder = await client().locks.semaphore(name, permits).acquire();
    const [heavy] = await enqueue(fixture, name, [
      () => client().locks.semaphore(name, permits).acquire({ weight: 2 }),
    ]);
    expect(await client().locks.semaphore(name, permits).tryAcquire()).toBeNull();
    const barger = await client().locks.semaphore(name, permits).acquire({ fair: false, waitMs: 0 });
    await holder.release();
    expect((await readState(fixture, name)).waiting).toBe(1);
    await barger.release();
    expect((await heavy).fence).toBeGreaterThan(barger.fence);
  });

  it("fair: false lets a reader acquire ahead of a waiting writer", async () => {
    const name = fixture.name();
    const reader = await client().locks.readWrite(name).read.acquire();
    const [writer] = await enqueue(fixture, name, [() => client().locks.readWrite(name).write.acquire()]);
    const barger = await client().locks.readWrite(name).read.acquire({ fair: false, waitMs: 0 });
    await Promise.all([reader.release(), barger.release()]);
    await (await writer).release();
  });

  it("fair: false still waits in the queue if the lock is held", async () => {
    const { name, holder } = await createHeldLock(fixture);
    const waiting = client().locks.acquire(name, { fair: false });
    await untilWaiting(fixture, name, 1);
    await holder.release();
    expect((await waiting).fence).toBeGreaterThan(holder.fence);
  });
});
