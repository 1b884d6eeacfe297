import { expect, it, vi } from "vitest";
import { watchListeners } from "../../packages/dev/testing/index.ts";
import { HoldfastError } from "../../packages/sdk/core/index.ts";
import { createTimerCountingClock } from "../../packages/sdk/core/test-clock.ts";
import { eventually, untilWaiting, WAIT_OPTIONS } from "../core/waiting/waiter-and-queue-helpers.ts";
import { onEveryEngine } from "../support/fixture.ts";
import { STALL_MS } from "../support/timing-tolerance.ts";

const TTL_MS = 3000;
/** How long a lock's record outlives its lease, so retries get the original response. */
const MEMORY_MS = 125_000;
/** How long a queue is kept without a poll. */
const QUEUE_MEMORY_MS = 250_000;

let namespaces = 0;

onEveryEngine("P9 resource leaks", (f) => {
  const keys = async (namespace: string) => (await f.gateway.command("KEYS", `${namespace}:*`)) as string[];
  const memory = async (namespace: string) => {
    const sizes = (await keys(namespace)).map((key) =>
      f.gateway.command("MEMORY", "USAGE", key, "SAMPLES", 0),
    );
    return ((await Promise.all(sizes)) as number[]).reduce((sum, bytes) => sum + bytes, 0);
  };

  const expectLifetimes = async (namespace: string, mostMs: number) => {
    for (const key of await keys(namespace)) {
      const pttl = Number(await f.gateway.command("PTTL", key));
      // A background cleanup deleted the key after it was listed.
      if (pttl === -2) continue;
      // -1 means no TTL.
      expect.soft(pttl, key).toBeGreaterThan(0);
      expect.soft(pttl, key).toBeLessThanOrEqual(mostMs);
    }
  };

  it("a lock uses at most 10% more Redis memory after 1,000 leases than after 100", async () => {
    const namespace = `leaks-${++namespaces}`;
    const { locks } = f.client({ namespace });
    const name = f.name();
    const lease = async (i: number) => {
      const attemptId = `attempt-${i}-`.padEnd(128, "x");
      const lease = await locks.acquire(name, { attemptId, metadata: "m".repeat(1000), ttlMs: 60_000 });
      // Forced releases are recorded too.
      if (i % 2) await lease.release();
      else await locks.forceRelease(name);
    };
    for (let i = 0; i < 100; i++) await lease(i);
    const early = await memory(namespace);
    for (let i = 100; i < 1000; i++) await lease(i);

    expect(await memory(namespace)).toBeLessThanOrEqual(early * 1.1);
    expect(early).toBeLessThan(8192);
    await expectLifetimes(namespace, 60_000 + MEMORY_MS);
  });

  it("50 waiters that time out leave less than 12 KiB in Redis and no key without a TTL", async () => {
    const namespace = `leaks-${++namespaces}`;
    const name = f.name();
    const { locks } = f.client({ namespace });
    const lease = await locks.acquire(name, { ttlMs: TTL_MS });
    const waiting = Array.from({ length: 50 }, () =>
      f.client({ namespace }).locks.acquire(name, { ttlMs: TTL_MS, waitMs: 100 }),
    );
    await Promise.allSettled(waiting);
    await lease.release();

    // Only each waiter's canceled attempt remains, for a minute.
    await vi.waitFor(async () => expect(await memory(namespace)).toBeLessThan(12_288), WAIT_OPTIONS);
    await expectLifetimes(namespace, QUEUE_MEMORY_MS);
  });

  it("acquire calls that share a signal add one listener and leave no listeners or timers, whatever the outcome", async () => {
    const clock = createTimerCountingClock();
    const { locks } = f.client({ clock });
    const name = f.name();
    const caller = new AbortController();
    const { signal } = caller;
    const listeners = watchListeners(signal);

    const holder = await locks.acquire(name, { signal });
    await expect(locks.acquire(name, { signal, waitMs: 60 })).rejects.toThrow(HoldfastError);
    const granted = locks.acquire(name, { signal });
    await untilWaiting(f, name, 1);
    await holder.release();
    const lease = await granted;
    const aborted = Promise.allSettled(Array.from({ length: 12 }, () => locks.acquire(name, { signal })));
    await untilWaiting(f, name, 12);
    // Some runtimes warn at 11 or more listeners.
    expect(listeners.size).toBe(1);
    caller.abort();
    await aborted;
    await untilWaiting(f, name, 0);
    await lease.release();

    expect(listeners.size).toBe(0);
    await eventually(() => clock.pending, 0);
  });

  it("a lease clears its timers when it expires, is released, or is force-released", async () => {
    const clock = createTimerCountingClock();
    const { locks } = f.client({ clock });
    const forced = f.name();
    await locks.acquire(f.name(), { ttlMs: 300 + STALL_MS });
    await (await locks.acquire(f.name(), { renew: true })).release();
    const taken = await locks.acquire(forced, { renew: true });
    await locks.forceRelease(forced);
    await taken.extend().catch(() => {});
    expect(taken.signal.aborted).toBe(true);

    await eventually(() => clock.pending, 0);
  });
});
