/** A caller that needs multiple resources, in redlock and in both of its replacements. */

import Original from "redlock";
import { describe, expect, it, vi } from "vitest";
import Facade from "../../packages/sdk/compat/redlock/index.ts";
import Facade4 from "../../packages/sdk/compat/redlock-4/index.ts";
import { besideRedis, type Side } from "../support/beside-redis.ts";

const TTL_MS = 120_000;
const PATIENCE = { timeout: 20_000, interval: 10 };
const FOREVER = { retryCount: -1 };
const ONCE = { retryCount: 0 };

/** Acquires the resources, and returns a function that releases them. */
type Acquire = (
  side: Side,
  names: string[],
  settings: { retryCount: number },
) => Promise<() => Promise<unknown>>;

const replacements: Record<string, Acquire> = {
  async "the replacement for redlock 5"(side, names, settings) {
    const lock = await new Facade([side.store()], settings).acquire(names, TTL_MS);
    return () => lock.release();
  },
  async "the replacement for redlock 4"(side, names, settings) {
    const lock = await new Facade4([side.store()], settings).lock(names, TTL_MS);
    return () => lock.unlock();
  },
};

besideRedis("a redlock caller that waits for multiple resources", (side) => {
  const twoNames = () => [side.name(), side.name()].sort() as [string, string];
  const inspect = (name: string) => side.locks().inspect(name);
  const hasWaiter = (name: string) =>
    expect.poll(async () => (await inspect(name)).waiting, PATIENCE).toBe(1);

  it("leaves a free resource available in redlock 5, which is the behavior to match", async () => {
    const [redlock, [free, busy]] = [new Original([side.redis()], FOREVER), twoNames()];
    const holder = await redlock.acquire([busy], TTL_MS);
    const basket = redlock.acquire([free, busy], TTL_MS);
    await (await redlock.acquire([free], TTL_MS, ONCE)).release();
    await holder.release();
    await (await basket).release();
  });

  describe.each(Object.entries(replacements))("%s", (_, acquire) => {
    it.each(["first", "last"])("leaves a free resource available if the busy one sorts %s", async (order) => {
      const names = twoNames();
      const [busy = "", free = ""] = order === "first" ? names : names.toReversed();
      const releaseBusy = await acquire(side, [busy], ONCE);
      const basket = acquire(side, names, FOREVER);
      await hasWaiter(busy);
      await (await acquire(side, [free], ONCE))();

      await releaseBusy();
      const releaseBasket = await basket;
      for (const name of names) expect((await inspect(name)).held).toBe(true);
      await releaseBasket();
      for (const name of names) expect((await inspect(name)).held).toBe(false);
    });

    it("queues in order if a free resource was taken during its wait", async () => {
      const [a, b] = twoNames();
      const releaseB = await acquire(side, [b], ONCE);
      const basket = acquire(side, [a, b], FOREVER);
      await hasWaiter(b);
      const releaseA = await acquire(side, [a], ONCE);
      await releaseB();
      await hasWaiter(a);
      await (await acquire(side, [b], ONCE))();
      await releaseA();
      await (await basket)();
    });

    it("times out as busy and leaves nothing behind", async () => {
      const [a, b] = twoNames();
      await acquire(side, [b], ONCE);
      await expect(acquire(side, [a, b], { retryCount: 1 })).rejects.toMatchObject({ code: "timeout" });
      expect(await inspect(a)).toMatchObject({ held: false, waiting: 0 });
    });
  });

  /** Makes `start` wait for the second resource, so that its lock consists of two leases. */
  async function afterWaiting<T>(
    names: [string, string],
    start: (redlock: Facade) => Promise<T>,
  ): Promise<T> {
    const holder = await side.locks().acquire(names[1], { ttlMs: TTL_MS });
    const started = start(new Facade([side.store()], FOREVER));
    await hasWaiter(names[1]);
    await holder.release();
    return started;
  }

  it("extends all of its resources after a wait", async () => {
    const names = twoNames();
    const lock = await afterWaiting(names, (redlock) => redlock.acquire(names, TTL_MS));
    expect((await lock.extend(10 * TTL_MS)).expiration - Date.now()).toBeGreaterThan(5 * TTL_MS);
  });

  it.each([0, 1] as const)("aborts the routine if resource %i is lost after a wait", async (lost) => {
    const names = twoNames();
    await afterWaiting(names, (redlock) =>
      redlock.using(names, 3000, async (signal) => {
        await side.locks().forceRelease(names[lost]);
        await vi.waitFor(
          () => expect(signal.error).toMatchObject({ code: "lost", lock: names[lost] }),
          PATIENCE,
        );
      }),
    );
    for (const name of names) await expect.poll(async () => (await inspect(name)).held, PATIENCE).toBe(false);
  });
});
