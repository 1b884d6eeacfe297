import { cancelScript } from "../../../packages/sdk/core/commands/scripts.generated.ts";
import type { Lease, Locks } from "../../../packages/sdk/core/index.ts";
import {
  type Cast,
  type Kind,
  MUTEX,
  PERMITS,
  READ_WRITE,
  SEMAPHORE,
  semaphore,
  TTL_MS,
  WRITER,
} from "./clients.ts";

/** A scenario: an initial lock state and a client operation whose script is stopped. */
export interface Scene {
  readonly kind: Kind;
  /** Sets up the state. Returns the client's lease, if any. */
  readonly before: (cast: Cast, client: Locks) => Promise<Lease | undefined>;
  /** Selects the script to stop by the command that runs it. Default: the first script. */
  readonly stops?: (command: readonly string[]) => boolean;
  readonly act: (cast: Cast, client: Locks, lease: Lease) => Promise<unknown>;
}

const nothing = async () => undefined;
const acquire = (weight: number) => async (cast: Cast, client: Locks) =>
  cast.acquire(weight, { renew: false }, client);
const release = (_: Cast, __: Locks, lease: Lease) => lease.release();
const extend = (_: Cast, __: Locks, lease: Lease) => lease.extend(TTL_MS + 200);

/**
 * Adds `holders` other holders, then acquires the lock for the client, then queues a waiter for each weight in
 * `waiting`.
 */
function held(weight: number, holders: number, ...waiting: number[]): Scene["before"] {
  return async (cast, client) => {
    for (let i = 0; i < holders; i++) await cast.acquire();
    const lease = await cast.acquire(weight, { renew: false }, client);
    await queued(cast, waiting);
    return lease;
  };
}

/** Acquires the lock for the client, then adds enough holders to push its lease into the overflow (overflow.lua). */
async function longHeld(cast: Cast, client: Locks): Promise<Lease> {
  const lease = await cast.acquire(1, { renew: false }, client);
  for (let i = 0; i < 9; i++) await cast.acquire();
  return lease;
}

/** Other clients hold and wait for the lock. */
function busy(holder: number, holders: number, ...waiting: number[]): Scene["before"] {
  return async (cast) => {
    for (let i = 0; i < holders; i++) await cast.acquire(holder, { renew: false });
    await queued(cast, waiting);
    return undefined;
  };
}

async function queued(cast: Cast, waiting: readonly number[]): Promise<void> {
  for (const [i, weight] of waiting.entries()) {
    cast.queue(weight);
    const watcher = cast.other();
    while ((await watcher.inspect(cast.name)).waiting <= i) await cast.pause(1);
  }
}

function breakAll(cast: Cast, client: Locks): Promise<unknown> {
  // Holders only find out on their next request.
  cast.forget();
  return client.forceRelease(cast.name);
}

const readers = (count: number) => Array<number>(count).fill(1);

export const SCENES: Readonly<Record<string, Scene>> = {
  "acquiring a free mutex": { kind: MUTEX, before: nothing, act: acquire(1) },
  "queuing the first waiter for a mutex": { kind: MUTEX, before: busy(1, 1), act: acquire(1) },
  "queuing a second waiter for a mutex": { kind: MUTEX, before: busy(1, 1, 1), act: acquire(1) },
  "queuing a third waiter for a mutex": { kind: MUTEX, before: busy(1, 1, 1, 1), act: acquire(1) },
  "releasing a mutex with no waiters": { kind: MUTEX, before: held(1, 0), act: release },
  "extending a mutex with no waiters": { kind: MUTEX, before: held(1, 0), act: extend },
  "releasing a mutex with one waiter": { kind: MUTEX, before: held(1, 0, 1), act: release },
  "releasing a mutex with three waiters": { kind: MUTEX, before: held(1, 0, 1, 1, 1), act: release },
  "extending a mutex with two waiters": { kind: MUTEX, before: held(1, 0, 1, 1), act: extend },
  "stealing a mutex": {
    kind: MUTEX,
    before: busy(1, 1, 1, 1),
    act: (cast, client) => client.acquire(cast.name, { steal: true, ttlMs: TTL_MS, waitMs: 0 }),
  },
  "force-releasing a mutex": {
    kind: MUTEX,
    before: busy(1, 1, 1),
    act: breakAll,
  },
  "canceling a waiter that timed out": {
    kind: MUTEX,
    before: busy(1, 1, 1),
    stops: ([, script = ""]) =>
      script === cancelScript.keyLockingDigest || script.endsWith(cancelScript.source),
    act: (cast, client) => client.acquire(cast.name, { waitMs: 60, ttlMs: TTL_MS }),
  },
  "acquiring two mutexes with acquireAll": {
    kind: MUTEX,
    before: nothing,
    act: (cast, client) => client.acquireAll([cast.name, `${cast.name}-2`], { ttlMs: TTL_MS }),
  },
  "acquiring the first read lock": { kind: READ_WRITE, before: nothing, act: acquire(1) },
  "acquiring a fourth read lock": { kind: READ_WRITE, before: busy(1, 3), act: acquire(1) },
  "acquiring a ninth read lock": { kind: READ_WRITE, before: busy(1, 8), act: acquire(1) },
  "acquiring a thirteenth read lock": { kind: READ_WRITE, before: busy(1, 12), act: acquire(1) },
  "acquiring a free write lock": { kind: READ_WRITE, before: nothing, act: acquire(WRITER) },
  "queuing a writer behind three readers": { kind: READ_WRITE, before: busy(1, 3), act: acquire(WRITER) },
  "releasing one of ten read locks": { kind: READ_WRITE, before: held(1, 9), act: release },
  "releasing the last read lock to a writer": {
    kind: READ_WRITE,
    before: held(1, 0, WRITER, 1),
    act: release,
  },
  "releasing a write lock to one reader": {
    kind: READ_WRITE,
    before: held(WRITER, 0, 1, WRITER),
    act: release,
  },
  "releasing a write lock to ten readers": {
    kind: READ_WRITE,
    before: held(WRITER, 0, ...readers(10)),
    act: release,
  },
  "extending the newest of ten read locks": { kind: READ_WRITE, before: held(1, 9, WRITER), act: extend },
  "extending the oldest of ten read locks": { kind: READ_WRITE, before: longHeld, act: extend },
  "upgrading a read lock to a write lock": {
    kind: READ_WRITE,
    before: held(1, 0),
    act: (cast, client, lease) => client.readWrite(cast.name).upgrade(lease),
  },
  "downgrading a write lock to a read lock": {
    kind: READ_WRITE,
    before: held(WRITER, 0, 1, 1),
    act(cast, client, lease) {
      cast.holds(lease, 1);
      return client.readWrite(cast.name).downgrade(lease);
    },
  },
  "force-releasing ten read locks": {
    kind: READ_WRITE,
    before: busy(1, 10, WRITER),
    act: breakAll,
  },
  "acquiring a semaphore permit": { kind: SEMAPHORE, before: nothing, act: acquire(1) },
  "acquiring the last two permits": { kind: SEMAPHORE, before: busy(1, 10), act: acquire(2) },
  "queuing for a full semaphore": { kind: SEMAPHORE, before: busy(1, PERMITS, 1), act: acquire(3) },
  "releasing the oldest of ten permits, then waiting past its original expiry": {
    kind: SEMAPHORE,
    before: longHeld,
    async act(cast, _, lease) {
      await lease.release();
      cast.forget(lease);
      await cast.pause(TTL_MS);
      await cast.fill();
    },
  },
  "releasing a permit": { kind: SEMAPHORE, before: held(1, 2), act: release },
  "releasing permits to two waiters": { kind: SEMAPHORE, before: held(5, 7, 2, 3), act: release },
  "releasing permits to more waiters than fit in a lock record that has already overflowed": {
    kind: semaphore(15),
    before: held(6, 9, ...readers(7)),
    async act(cast, _, lease) {
      await lease.release();
      cast.forget(lease);
      await cast.pause(TTL_MS);
      await cast.fill();
    },
  },
  "resizing a semaphore": {
    kind: SEMAPHORE,
    before: busy(1, 3),
    act: (cast, client) => client.semaphore(cast.name, { permits: PERMITS }).resize(PERMITS),
  },
};
