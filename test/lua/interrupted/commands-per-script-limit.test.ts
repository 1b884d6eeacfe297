import { setTimeout as sleep } from "node:timers/promises";
import { expect, it } from "vitest";
import { createLocks, restStore, type Store } from "../../../packages/sdk/core/index.ts";
import { killableNetwork, restOptions, untilWaiting } from "../../core/waiting/waiter-and-queue-helpers.ts";
import { type Fixture, onEveryEngine } from "../../support/fixture.ts";

/** The limits from guarantee P13. */
const MAX_COMMANDS_FOR_ONE_NAME = 120;
const MAX_COMMANDS_FOR_MANY_NAMES = 1200;

const COUNTS = /^cmdstat_(?!eval|info|config|subscribe|unsubscribe)\S+:calls=(\d+)/gm;

/** A client that counts the commands in each script it runs. Nothing else may run concurrently. */
function countingClient(f: Fixture) {
  const store = restStore(restOptions(f));
  const counts: number[] = [];
  let turn: Promise<unknown> = Promise.resolve();
  const count = async (...call: Parameters<Store["run"]>) => {
    await f.gateway.command("CONFIG", "RESETSTAT");
    const reply = await store.run(...call);
    const stats = String(await f.gateway.command("INFO", "commandstats"));
    counts.push([...stats.matchAll(COUNTS)].reduce((sum, [, calls]) => sum + Number(calls), 0));
    return reply;
  };
  const run: Store["run"] = (...call) => {
    const reply = turn.then(() => count(...call));
    turn = reply;
    return reply;
  };
  return { locks: createLocks({ store: { run } }), counts };
}

onEveryEngine("P13 the number of Redis commands per script", (f) => {
  it("stays within the limit when a writer releases a lock with 300 dead readers waiting on separate clients", async () => {
    const name = f.name();
    const { locks, counts } = countingClient(f);
    const writer = await locks.readWrite(name).write.acquire();
    // Leave a canceled attempt behind, which makes each waiter cost one more command.
    await f
      .client()
      .locks.readWrite(name)
      .read.acquire({ waitMs: 20 })
      .catch(() => {});
    const { fetch, die } = killableNetwork();
    for (let i = 0; i < 300; i++)
      f.client({ fetch })
        .locks.readWrite(name)
        .read.acquire()
        .catch(() => {});
    await untilWaiting(f, name, 300);
    await sleep(1000);
    die();
    await sleep(50);
    await writer.release();
    for (let i = 0; i < 10; i++) await locks.inspect(name).then(() => sleep(500));
    expect(Math.max(...counts)).toBeGreaterThan(40);
    expect(Math.max(...counts)).toBeLessThanOrEqual(MAX_COMMANDS_FOR_ONE_NAME);
  });

  it("stays within the limit when releasing 100 locks that each have 5 dead waiters", async () => {
    const names = Array.from({ length: 100 }, () => f.name());
    const { locks, counts } = countingClient(f);
    const lease = await locks.acquireAll(names);
    const { fetch, die } = killableNetwork();
    for (let i = 0; i < 5; i++) {
      const doomed = f.client({ fetch }).locks;
      for (const name of names) doomed.acquire(name).catch(() => {});
    }
    await sleep(1000);
    await untilWaiting(f, names[99] ?? "", 5);
    die();
    await sleep(50);
    expect(await lease.release()).toBe("released");
    expect(Math.max(...counts)).toBeGreaterThan(400);
    expect(Math.max(...counts)).toBeLessThanOrEqual(MAX_COMMANDS_FOR_MANY_NAMES);
  });
});

onEveryEngine("a semaphore with more expired leases than one script can clean up", (f) => {
  const EXPIRED = 300;

  /** A semaphore whose leases have expired unnoticed. Only the last of them has `lastLockDelayMs`. */
  async function abandonedPool(lockDelayMs: number, lastLockDelayMs: number) {
    const pool = f.client().locks.semaphore(f.name(), { permits: 1000 });
    for (let i = 1; i < EXPIRED; i++) await pool.acquire({ ttlMs: 60_000, lockDelayMs });
    await pool.acquire({ ttlMs: 61_000, lockDelayMs: lastLockDelayMs });
    // Push that last lease out of the lock record, because every script sees the holders listed there.
    for (let i = 0; i < 10; i++) await pool.acquire({ ttlMs: 600_000 });
    await sleep(70_000);
    return pool;
  }

  it("grants no permit during the lock delay of an expired lease that isn't cleaned up yet", async () => {
    const pool = await abandonedPool(1000, 60_000);
    expect(await pool.tryAcquire()).toBeNull();
    await expect(pool.acquire({ waitMs: 30_000 })).rejects.toMatchObject({ code: "timeout" });
    await sleep(30_000);
    expect(await pool.tryAcquire()).not.toBeNull();
  });

  it("rejects a retried acquire whose lease has expired but isn't cleaned up yet", async () => {
    const pool = f.client().locks.semaphore(f.name(), { permits: 1000 });
    for (let i = 1; i < EXPIRED; i++) await pool.acquire({ ttlMs: 60_000 });
    await pool.acquire({ ttlMs: 61_000, attemptId: "the-last-to-expire" });
    for (let i = 0; i < 10; i++) await pool.acquire({ ttlMs: 600_000 });
    await sleep(70_000);
    await expect(pool.tryAcquire({ attemptId: "the-last-to-expire" })).rejects.toThrow(/ended/);
  });

  it("grants a waiter a permit within 500 ms if all lock delays have passed", async () => {
    const pool = await abandonedPool(1000, 1000);
    await expect(pool.acquire({ waitMs: 500 })).resolves.toBeDefined();
  });

  it("grants a permit on the first tryAcquire if the expired leases had no lock delay", async () => {
    const pool = await abandonedPool(0, 0);
    expect(await pool.tryAcquire()).not.toBeNull();
  });
});
