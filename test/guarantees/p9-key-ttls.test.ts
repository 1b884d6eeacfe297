import { expect, it } from "vitest";
import { enqueue, eventually, readState } from "../core/waiting/waiter-and-queue-helpers.ts";
import { onEveryEngine } from "../support/fixture.ts";
import { lockRecordKey } from "../support/redis-server-state.ts";

const HOUR_MS = 3_600_000;

onEveryEngine("TTLs of a lock's Redis keys", (f) => {
  const ttlOf = async (name: string, suffix = "") =>
    Number(await f.gateway.command("PTTL", lockRecordKey(name) + suffix));
  const pool = (name: string, permits: number) => f.client().locks.semaphore(name, { permits });
  const times = <T>(count: number, item: T) => Array.from({ length: count }, () => item);

  it("the lock record's TTL covers the lease plus lockDelayMs from the time it's acquired", async () => {
    const name = f.name();
    await f.client().locks.acquire(name, { ttlMs: 1000, lockDelayMs: HOUR_MS });
    expect(await ttlOf(name)).toBeGreaterThan(HOUR_MS + 1000);
  });

  it("a semaphore's keys outlive the lockDelayMs of a holder that no longer fits in the lock record", async () => {
    const name = f.name();
    await pool(name, 12).acquire({ lockDelayMs: HOUR_MS });
    for (const semaphore of times(9, pool(name, 12))) await semaphore.acquire();
    for (const suffix of ["", ":holders", ":expiries"])
      expect(await ttlOf(name, suffix), suffix).toBeGreaterThan(HOUR_MS);
  });

  it("extending one lease also extends the TTL of a semaphore's :holders and :expiries keys", async () => {
    const name = f.name();
    for (const semaphore of times(10, pool(name, 12))) await semaphore.acquire();
    await (await pool(name, 12).acquire()).extend(HOUR_MS);
    for (const suffix of [":holders", ":expiries"])
      expect(await ttlOf(name, suffix), suffix).toBeGreaterThan(HOUR_MS);
  });

  it("a semaphore's :queue key outlives the long leases of its many holders", async () => {
    const name = f.name();
    for (const semaphore of times(9, pool(name, 9))) await semaphore.acquire({ ttlMs: HOUR_MS });
    const stop = new AbortController();
    await enqueue(
      f,
      name,
      times(3, () => pool(name, 9).acquire({ signal: stop.signal })),
    );
    expect(await ttlOf(name, ":queue")).toBeGreaterThan(HOUR_MS);
    stop.abort();
  });

  it("a semaphore's permits become free again even if its :holders and :expiries keys are deleted", async () => {
    const name = f.name();
    for (const semaphore of times(10, pool(name, 12))) await semaphore.acquire({ ttlMs: 500 });
    await f.gateway.command("DEL", `${lockRecordKey(name)}:holders`, `${lockRecordKey(name)}:expiries`);
    await eventually(async () => (await readState(f, name)).used, 0);
    expect(await pool(name, 12).tryAcquire({ weight: 12 })).not.toBeNull();
  });
});
