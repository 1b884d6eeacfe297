import { Lock as Original } from "@upstash/lock";
import { Redis } from "@upstash/redis";
import { describe, expect, it, vi } from "vitest";
import { Lock as Facade } from "../../packages/sdk/compat/upstash-lock/index.ts";
import { onEveryEngine, TOKEN } from "../support/fixture.ts";

/** Checks the documented examples and behavior of @upstash/lock against both the original and the replacement. */

onEveryEngine("compatibility with @upstash/lock", (f) => {
  type Config = { lease?: number; retry?: { attempts: number; delay: number } };

  const redis = () => new Redis({ url: f.gateway.url, token: TOKEN, enableTelemetry: false });
  const makers = {
    // The package expects the Redis client's CommonJS types.
    original: (id: string, config: Config = {}) => new Original({ id, redis: redis() as never, ...config }),
    facade: (id: string, config: Config = {}) => new Facade({ id, redis: redis(), ...config }),
  };

  describe.each(Object.entries(makers))("%s", (_, make) => {
    it("the documented acquire and release example runs one critical section at a time", async () => {
      const id = f.name();
      let inside = 0;
      const criticalSection = async () => {
        expect(++inside).toBe(1);
        await new Promise((resolve) => setTimeout(resolve, 5));
        inside--;
      };
      async function handleOperation() {
        const lock = make(id);
        if (await lock.acquire()) {
          await criticalSection();
          await lock.release();
          return "done";
        }
        return "not acquired";
      }
      expect(await handleOperation()).toBe("done");
      const outcomes = await Promise.all([handleOperation(), handleOperation()]);
      expect(outcomes).toContain("done");
    });

    it("acquire() returns false while another instance holds the lock, and true after its release", async () => {
      const id = f.name();
      const [first, second] = [make(id), make(id)];
      const once = { retry: { attempts: 1, delay: 1 } };
      expect(await first.acquire()).toBe(true);
      expect(await second.acquire(once)).toBe(false);
      expect(await second.release()).toBe(false);
      expect(await first.release()).toBe(true);
      expect(await second.acquire(once)).toBe(true);
      expect(second.id).toBe(id);
    });

    it("exactly one of 20 concurrent single-attempt calls acquires the lock", async () => {
      const id = f.name();
      const locks = Array.from({ length: 20 }, () => make(id, { retry: { attempts: 1, delay: 1 } }));
      const acquired = await Promise.all(locks.map((lock) => lock.acquire()));
      expect(acquired.filter(Boolean)).toHaveLength(1);
    });

    it("acquire() retries until the lock is free, with retry options from the constructor or the call", async () => {
      const id = f.name();
      const holder = make(id);
      await holder.acquire();
      const waiting = [
        make(id, { retry: { attempts: 100, delay: 50 } }).acquire({ lease: 300 }),
        make(id).acquire({ lease: 300, retry: { attempts: 100, delay: 50 } }),
      ];
      expect(await holder.release()).toBe(true);
      expect(await Promise.all(waiting)).toEqual([true, true]);
    });

    it("release() works after multiple failed acquire() calls and a successful one", async () => {
      const id = f.name();
      await make(id, { lease: 600 }).acquire();
      const lock = make(id);
      let refusals = 0;
      while (!(await lock.acquire())) refusals++;
      expect(refusals).toBeGreaterThan(0);
      expect(await lock.release()).toBe(true);
      expect(await make(id).acquire()).toBe(true);
    });

    it("release() returns false after a failed acquire(), even if the same instance acquired earlier", async () => {
      const id = f.name();
      const shared = make(id);
      expect([await shared.acquire(), await shared.acquire()]).toEqual([true, false]);
      expect([await shared.release(), await shared.getStatus()]).toEqual([false, "FREE"]);
      expect(await make(id).acquire()).toBe(false);
    });

    it("accepts a numeric id, infinite attempts, and a fractional delay", async () => {
      const id = Math.floor(Math.random() * 1e12);
      await make(String(id), { lease: 300 }).acquire();
      const lock = make(id as never, { retry: { attempts: Number.POSITIVE_INFINITY, delay: 20.5 } });
      expect(await lock.acquire()).toBe(true);
      expect(await make(String(id)).acquire()).toBe(false);
    });

    it("an expired lock can be acquired by others, and can't be extended or released", async () => {
      const id = f.name();
      const lock = make(id, { lease: 150 });
      expect(await lock.getStatus()).toBe("FREE");
      await lock.acquire();
      expect(await lock.getStatus()).toBe("ACQUIRED");
      await vi.waitFor(async () => expect(await lock.getStatus()).toBe("FREE"));
      expect(await lock.extend(1000)).toBe(false);
      expect(await make(id).acquire()).toBe(true);
      expect(await lock.release()).toBe(false);
    });

    it("an extended lock is still held after its original lease duration", async () => {
      const lock = make(f.name(), { lease: 600 });
      await lock.acquire();
      expect(await lock.extend(2000)).toBe(true);
      await new Promise((resolve) => setTimeout(resolve, 700));
      expect(await lock.getStatus()).toBe("ACQUIRED");
      expect(await lock.release()).toBe(true);
    });
  });
});
