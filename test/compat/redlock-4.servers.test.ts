/** Checks redlock 4's documented examples and behavior against both the original and the replacement. */

import Original from "redlock-4";
import { describe, expect, it, vi } from "vitest";
import Facade from "../../packages/sdk/compat/redlock-4/index.ts";
import { restStore } from "../../packages/sdk/core/index.ts";
import { ioredisStore } from "../../packages/sdk/stores/redis/index.ts";
import { describeWithSharedRedis, type SharedRedis } from "../support/redis-for-compat-tests.ts";

interface Options {
  readonly retryCount?: number;
  readonly retryDelay?: number;
}

const packages = {
  original: {
    Redlock: Original,
    make: (side: SharedRedis, options?: Options) => new Original([side.redis()], options),
  },
  facade: {
    Redlock: Facade,
    make: (side: SharedRedis, options?: Options) => new Facade([side.store()], options),
  },
  "facade over ioredis": {
    Redlock: Facade,
    make: (side: SharedRedis, options?: Options) => new Facade([ioredisStore(side.redis())], options),
  },
};

const once = { retryCount: 0 };

describeWithSharedRedis("compatibility with redlock 4", (side) => {
  describe.each(Object.entries(packages))("%s", (_, { Redlock, make }) => {
    it("accepts a numeric resource, and keeps retrying if retryCount is Infinity", async () => {
      const id = Math.floor(Math.random() * 1e12);
      await make(side).lock(String(id), 300);
      const patient = make(side, { retryCount: Number.POSITIVE_INFINITY, retryDelay: 20.5 });
      const lock = await patient.lock(id as never, 5000);
      expect(lock.resource).toEqual([id]);
      await expect(make(side, once).lock(String(id), 5000)).rejects.toThrow(Redlock.LockError);
      await lock.unlock();
    });

    it("locks, extends, and unlocks with the promise API", async () => {
      const redlock = make(side);
      const resource = side.name();
      const started = Date.now();
      const lock = await redlock.lock(resource, 5000);
      expect(lock).toBeInstanceOf(Redlock.Lock);
      expect(lock).toMatchObject({ resource: [resource], attempts: 1, attemptsRemaining: 9 });
      expect(lock.expiration - started).toBeGreaterThan(4000);
      expect(await lock.extend(20_000)).toBe(lock);
      expect(lock.expiration - started).toBeGreaterThan(19_000);
      expect(await lock.unlock()).toBeUndefined();
      expect(lock.expiration).toBe(0);
      await (await make(side, once).acquire([resource], 1000)).unlock();
    });

    it("locks, reports a busy resource, and unlocks with the callback API", async () => {
      const redlock = make(side, once);
      const resource = side.name();
      const called = await new Promise<unknown[]>((resolve) => {
        redlock.lock(resource, 5000, (error, lock) => {
          redlock.lock(resource, 5000, (busy) => {
            lock?.unlock((failed) => resolve([error, busy, failed]));
          });
        });
      });
      expect(called).toEqual([null, expect.any(Redlock.LockError), null]);
    });

    it("rejects with a LockError that has the attempt count, and emits no clientError, for a busy resource", async () => {
      const redlock = make(side, { retryCount: 2, retryDelay: 20 });
      const heard = vi.fn();
      redlock.on("clientError", heard);
      const resource = side.name();
      const lock = await redlock.lock([resource], 5000);
      const error = await redlock.lock(resource, 1000).catch((error: unknown) => error);
      expect(error).toBeInstanceOf(Redlock.LockError);
      expect(error).toMatchObject({
        name: "LockError",
        attempts: expect.any(Number),
        message: `Exceeded 2 attempts to lock the resource "${resource}".`,
      });
      expect(heard).not.toHaveBeenCalled();
      await redlock.release(lock);
    });

    it("lockWithOptions() overrides the retry options for that call only", async () => {
      const redlock = make(side, { retryCount: 0 });
      const resource = side.name();
      await redlock.lock(resource, 300);
      const lock = await redlock.lockWithOptions(resource, 1000, { retryCount: 100, retryDelay: 20 });
      await expect(redlock.lock(resource, 1000)).rejects.toBeInstanceOf(Redlock.LockError);
      await lock.unlock();
    });

    it("an expired lock cannot be extended", async () => {
      const lock = await make(side).lock(side.name(), 100);
      await vi.waitFor(() => expect(lock.expiration).toBeLessThan(Date.now()));
      await expect(lock.extend(1000)).rejects.toBeInstanceOf(Redlock.LockError);
    });

    it("supports once() and emit() for clientError, and quit()", async () => {
      const redlock = make(side);
      const heard = vi.fn();
      redlock.once("clientError", heard);
      for (const message of ["one", "two"]) redlock.emit("clientError", new Error(message));
      expect(heard.mock.calls).toEqual([[expect.objectContaining({ message: "one" })]]);
      await redlock.quit();
    });
  });

  it("emits clientError and rejects with an unavailable LockError if the database is unreachable", async () => {
    const away = () => Promise.reject(new TypeError("fetch failed"));
    const redlock = new Facade([restStore({ url: "https://store.invalid", token: "x", fetch: away })], once);
    const heard = vi.fn();
    redlock.on("clientError", heard);
    await expect(redlock.lock("x", 1000)).rejects.toMatchObject({ name: "LockError", code: "unavailable" });
    expect(heard).toHaveBeenCalled();
  });

  it("errors from outside the library are rethrown, without a retry", async () => {
    const error = Object.assign(new Error("Dynamic server usage"), { digest: "DYNAMIC_SERVER_USAGE" });
    const run = vi.fn(() => Promise.reject(error));
    const store = () => ({ ...restStore({ url: "https://store.invalid", token: "none" }), run });
    for (const clients of [1, 3]) {
      run.mockClear();
      const redlock = new Facade(Array.from({ length: clients }, store), { retryCount: 3, retryDelay: 10 });
      await expect(redlock.lock("x", 1000)).rejects.toBe(error);
      // One acquire and one cancellation per client.
      expect(run.mock.calls.length).toBeLessThanOrEqual(2 * clients);
    }
  });

  it("P12 fails for an empty resource name, a TTL that's too short, or no clients", async () => {
    const redlock = packages.facade.make(side);
    await expect(redlock.lock("", 1000)).rejects.toMatchObject({ code: "invalid-argument" });
    await expect(redlock.lock("x", 1)).rejects.toMatchObject({ code: "invalid-argument" });
    expect(() => new Facade([], {})).toThrow(/at least one client/);
  });
});
