import { expect, it } from "vitest";
import type { RecordedRequest } from "../../packages/dev/testing/index.ts";
import { createHeldLock, readState } from "../core/waiting/waiter-and-queue-helpers.ts";
import { onEveryEngine } from "../support/fixture.ts";
import { recordExpiresAt } from "../support/redis-server-state.ts";

const FREE = { held: false };

onEveryEngine("P3 canceled acquire attempts", (fixture) => {
  /** Aborts an acquire while its request is in flight. Returns that request and the cancel request. */
  async function abandoned(name: string, executed: boolean): Promise<[RecordedRequest, RecordedRequest]> {
    const background: Promise<unknown>[] = [];
    const { locks, network } = await fixture.warmClient({ waitUntil: (work) => background.push(work) });
    network.fail({ action: "hang", afterExecuting: executed });
    const caller = new AbortController();
    const acquiring = locks.acquire(name, { signal: caller.signal });
    await expect.poll(() => network.requests.length, { timeout: 5000 }).toBe(1);
    if (executed)
      await expect.poll(async () => (await readState(fixture, name)).held, { timeout: 5000 }).toBe(true);
    caller.abort("gave up");
    await expect(acquiring).rejects.toBe("gave up");
    await Promise.all(background);
    const [acquire, takeBack] = network.requests;
    if (!acquire || !takeBack) throw new Error("nothing was taken back");
    return [acquire, takeBack];
  }

  it.each([0, 10, 40])(
    "P3 a delayed acquire request gets no lease if it arrives after its cancellation and %i other leases",
    async (others) => {
      const name = fixture.name();
      const [acquire, takeBack] = await abandoned(name, false);
      const { locks } = fixture.client();
      for (let i = 0; i < others; i++) await (await locks.acquire(name)).release();
      for (const request of [acquire, takeBack, acquire]) {
        await fixture.deliver(request);
        expect(await readState(fixture, name)).toMatchObject(FREE);
      }
      expect(await locks.tryAcquire(name)).not.toBeNull();
    },
  );

  it("P3 canceling releases the lock, and duplicate cancel requests don't affect the next holder", async () => {
    const name = fixture.name();
    const [acquire, takeBack] = await abandoned(name, true);
    expect(await readState(fixture, name)).toMatchObject(FREE);
    for (const request of [takeBack, acquire, takeBack]) {
      await fixture.deliver(request);
      expect(await readState(fixture, name)).toMatchObject(FREE);
    }
    const next = await fixture.client().locks.acquire(name);
    const endsAt = await recordExpiresAt(fixture, name);
    for (const request of [takeBack, acquire, takeBack]) await fixture.deliver(request);
    expect(await readState(fixture, name)).toMatchObject({ held: true, lastFence: next.fence });
    expect(await recordExpiresAt(fixture, name)).toBeCloseTo(endsAt, -1);
    expect(await next.release()).toBe("released");
  });

  it("P3 canceling an acquire on a held lock doesn't affect the holder", async () => {
    const { name, holder } = await createHeldLock(fixture);
    const [acquire, takeBack] = await abandoned(name, true);
    for (const request of [takeBack, acquire, takeBack]) await fixture.deliver(request);
    expect(await readState(fixture, name)).toMatchObject({ held: true, lastFence: holder.fence });
    expect(await holder.release()).toBe("released");
    // The canceled attempt can't acquire the lock either.
    await fixture.deliver(acquire);
    expect(await readState(fixture, name)).toMatchObject(FREE);
  });
});
