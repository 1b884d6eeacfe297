import { expect, it } from "vitest";
import {
  enqueue,
  killableNetwork,
  lastRequest,
  onEveryWaitMode,
  readState,
} from "../waiting/waiter-and-queue-helpers.ts";

onEveryWaitMode("resizing a semaphore", (fixture, client) => {
  const semaphore = (name: string, permits: number) => client().locks.semaphore(name, { permits });
  const mismatch = { code: "kind-mismatch" };

  it("adding permits admits the waiters that now fit, even though they passed the old permit count", async () => {
    const name = fixture.name();
    const holder = await semaphore(name, 1).acquire();
    const wait = () => semaphore(name, 1).acquire({ claimMs: 1000, waitMs: 5000 });
    const [first, second, third] = await enqueue(fixture, name, [wait, wait, wait]);
    await semaphore(name, 1).resize(3);
    expect(await readState(fixture, name)).toMatchObject({ capacity: 3, used: 3, waiting: 1 });
    const granted = await Promise.all([first, second]);
    await holder.release();
    for (const lease of [...granted, await third]) expect(await lease.release()).toBe("released");
    expect(await readState(fixture, name)).toMatchObject({ used: 0, waiting: 0 });
  });

  it("after a resize, the first waiter gets the permit of a holder whose lease expires", async () => {
    const name = fixture.name();
    await semaphore(name, 2).acquire();
    await semaphore(name, 2).acquire({ ttlMs: 1500 });
    const [waiting] = await enqueue(fixture, name, [() => semaphore(name, 1).acquire({ waitMs: 6000 })]);
    await semaphore(name, 2).resize(2);
    expect(await (await waiting).release()).toBe("released");
  });

  it("a waiter whose weight exceeds the new capacity doesn't block the waiters behind it", async () => {
    const name = fixture.name();
    const holder = await semaphore(name, 3).acquire({ weight: 3 });
    const { fetch, die } = killableNetwork();
    const forever = { waitMs: Number.POSITIVE_INFINITY };
    const [, live, light] = await enqueue(fixture, name, [
      () =>
        client({ fetch })
          .locks.semaphore(name, { permits: 3 })
          .acquire({ weight: 2, ...forever }),
      () => semaphore(name, 3).acquire({ weight: 2, ...forever }),
      () => semaphore(name, 3).acquire({ waitMs: 6000 }),
    ]);
    live.catch(() => {});
    die();
    await semaphore(name, 3).resize(1);
    await holder.release();
    expect((await light).fence).toBeGreaterThan(holder.fence);
    await expect(live).rejects.toMatchObject(mismatch);
  });

  it("a steal whose weight exceeds the new capacity rejects and leaves the holder's lease intact", async () => {
    const name = fixture.name();
    const holder = await semaphore(name, 3).acquire({ weight: 2 });
    const [waiting] = await enqueue(fixture, name, [() => semaphore(name, 3).acquire({ weight: 2 })]);
    await semaphore(name, 3).resize(2);
    const thief = semaphore(name, 3).acquire({ weight: 3, steal: true });
    await expect(thief).rejects.toMatchObject(mismatch);
    expect(await holder.release()).toBe("released");
    await waiting;
  });

  it("P3 a delayed duplicate of a resize request doesn't undo a later resize", async () => {
    const name = fixture.name();
    const { locks, network } = client();
    const lock = locks.semaphore(name, { permits: 2 });
    await (await lock.acquire()).release();
    await lock.resize(5);
    const first = lastRequest({ network });
    await lock.resize(3);
    await fixture.deliver(first);
    expect((await readState(fixture, name)).capacity).toBe(3);
  });

  it("the semaphore object validates weights against the new capacity after resize()", async () => {
    const name = fixture.name();
    const lock = semaphore(name, 2);
    await lock.resize(4);
    await (await lock.acquire({ weight: 4 })).release();
    await lock.resize(1);
    await expect(lock.acquire({ weight: 2 })).rejects.toMatchObject({ code: "invalid-argument" });
  });
});
