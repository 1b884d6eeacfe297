import type { Locks } from "../../packages/sdk/core/index.ts";
import {
  expectedErrorCode,
  type LockNames,
  PERMITS,
  pickRandom,
  READ_WRITE_CAPACITY,
  randomBetween,
  randomIntBelow,
  randomTimeoutSignal,
} from "./lock-cycle-runner.ts";
import { EXCLUSIVE, type HoldRecorder } from "./mutual-exclusion-check.ts";

export interface Actor extends LockNames {
  readonly locks: Locks;
  /** A second client that takes over leases. */
  readonly other: Locks;
  readonly holds: HoldRecorder;
}

type SdkCycle = (actor: Actor) => Promise<unknown>;

/** SDK usage patterns and their relative frequencies. */
export const SDK_CYCLES: Record<string, readonly [weight: number, cycle: SdkCycle]> = {
  mutex: [20, (actor) => actor.holds.hold(actor.locks.acquire(actor.contended("mutex"), { ttlMs: 3000 }))],
  "mutex, fresh name": [15, (actor) => actor.holds.hold(actor.locks.acquire(actor.fresh("mutex")))],
  tryAcquire: [
    12,
    (actor) => actor.holds.hold(actor.locks.tryAcquire(actor.contended("mutex"), { ttlMs: 2000 })),
  ],

  renewed: [
    5,
    ({ locks, holds, fresh, contended }) => {
      const name = pickRandom([fresh("renewed"), contended("renewed")]);
      return locks.request(name, { ttlMs: 900, waitMs: 8000 }, (lease) =>
        holds.work(lease, EXCLUSIVE, randomBetween(500, 2500)),
      );
    },
  ],

  read: [
    8,
    ({ locks, holds, contended }) => {
      const { read } = locks.readWrite(contended("shared"));
      return holds.hold(read.acquire({ ttlMs: 3000 }), { capacity: READ_WRITE_CAPACITY, weight: 1 });
    },
  ],

  write: [
    3,
    ({ locks, holds, contended }) => {
      const { write } = locks.readWrite(contended("shared"));
      return holds.hold(write.acquire({ ttlMs: 3000 }), {
        capacity: READ_WRITE_CAPACITY,
        weight: READ_WRITE_CAPACITY,
      });
    },
  ],

  downgrade: [
    1,
    async ({ locks, fresh }) => {
      const lock = locks.readWrite(fresh("downgrade"));
      await using lease = await lock.write.acquire({ ttlMs: 3000 });
      await lock.downgrade(lease);
      await lock.upgrade(lease);
    },
  ],

  semaphore: [
    8,
    ({ locks, holds, contended }) => {
      const weight = 1 + randomIntBelow(3);
      const semaphore = locks.semaphore(contended("permits"), { permits: PERMITS });
      const acquiring = semaphore.acquire({ weight, ttlMs: 3000, fair: Math.random() < 0.8 });
      return holds.hold(acquiring, { capacity: PERMITS, weight });
    },
  ],

  acquireAll: [
    4,
    ({ locks, holds, contended }) => {
      const names = (["mutex", "several", "several", "several"] as const).map(contended);
      return holds.hold(locks.acquireAll(names, { ttlMs: 3000 }));
    },
  ],

  "timed out": [
    4,
    ({ locks, holds, contended }) => {
      const options = { ttlMs: 3000, waitMs: Math.round(randomBetween(0, 200)) };
      return holds.hold(locks.acquire(contended("busy"), options), EXCLUSIVE, 300);
    },
  ],

  aborted: [
    4,
    ({ locks, holds, contended }) => {
      const options = { ttlMs: 3000, signal: randomTimeoutSignal(0, 300) };
      return holds.hold(locks.acquire(contended("busy"), options), EXCLUSIVE, 300);
    },
  ],

  // These leases are left to expire.
  "never released": [
    3,
    async ({ locks, holds, fresh, contended }) => {
      const lease = await locks.acquire(pickRandom([fresh("forgotten"), contended("busy")]), { ttlMs: 1000 });
      await holds.work(lease, EXCLUSIVE, randomBetween(0, 1200));
    },
  ],

  "permit never released": [
    1,
    async ({ locks, holds, contended }) => {
      const semaphore = locks.semaphore(contended("permits"), { permits: PERMITS });
      const lease = await semaphore.tryAcquire({ weight: 1, ttlMs: 1000 });
      if (lease) await holds.work(lease, { capacity: PERMITS, weight: 1 }, randomBetween(0, 1200));
    },
  ],

  "released too late": [
    1,
    async ({ locks, holds, contended }) => {
      const lease = await locks.acquire(contended("busy"), { ttlMs: 300 });
      await holds.work(lease, EXCLUSIVE, 400);
      await lease.release();
    },
  ],

  "max-hold": [
    1,
    async ({ locks, holds, fresh }) => {
      const lease = await locks.acquire(fresh("max-hold"), { ttlMs: 400, renew: { maxHoldMs: 900 } });
      await holds.work(lease, EXCLUSIVE, randomBetween(300, 1500));
      await lease.release();
    },
  ],

  "handed over": [
    2,
    async ({ locks, other, fresh }) => {
      // Use a long TTL, because the adopting client doesn't know how much has elapsed.
      const lease = await locks.acquire(fresh("handed"), { ttlMs: 10_000 });
      const adopted = other.adopt(JSON.parse(JSON.stringify(lease.handOver())));
      await adopted.extend();
      await adopted.release();
    },
  ],

  nested: [
    1,
    async ({ locks, fresh }) => {
      await using outer = await locks.acquire(fresh("nested"), { ttlMs: 2000 });
      await using inner = await locks.acquire(outer.name, { within: outer });
      await inner.extend();
    },
  ],

  campaign: [
    2,
    async ({ locks, holds, contended }) => {
      const name = contended("election");
      const options = { ttlMs: 1000, maxHoldMs: 2000, signal: randomTimeoutSignal(100, 6000) };
      const leadership = await locks.election(name).campaign(options);
      await holds.lead(name, leadership, randomBetween(50, 700));
      // Some leaders disappear without resigning.
      if (Math.random() < 0.9) await leadership.resign();
    },
  ],

  observed: [
    1,
    async ({ locks, contended }) => {
      let leadersLeft = 3;
      const options = { intervalMs: 500, signal: randomTimeoutSignal(500, 5000) };
      for await (const _ of locks.election(contended("election")).observe(options))
        if (--leadersLeft === 0) break;
    },
  ],

  latch: [
    2,
    async ({ locks, other, fresh }) => {
      const [name, options] = [fresh("latch"), { count: 2, keepMs: 1000 }];
      const opened = locks.latch(name, options).wait({ waitMs: 5000 });
      const countdowns = Promise.all([1, 2].map(() => other.latch(name, options).countDown()));
      await Promise.all([opened, countdowns]);
    },
  ],

  inspected: [
    2,
    async ({ locks, contended }) => {
      await locks.inspect(contended("mutex"));
      await locks.list({ prefix: "mutex", limit: 20 });
    },
  ],
};

export const sdkErrorCode = (error: unknown): string | undefined =>
  expectedErrorCode(["timeout", "unavailable", "lost"], error);
