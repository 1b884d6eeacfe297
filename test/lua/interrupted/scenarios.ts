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
  "a mutex is taken": { kind: MUTEX, before: nothing, act: acquire(1) },
  "a first waiter queues": { kind: MUTEX, before: busy(1, 1), act: acquire(1) },
  "a second waiter queues": { kind: MUTEX, before: busy(1, 1, 1), act: acquire(1) },
  "a third waiter queues": { kind: MUTEX, before: busy(1, 1, 1, 1), act: acquire(1) },
  "a mutex is released": { kind: MUTEX, before: held(1, 0), act: release },
  "a mutex is extended": { kind: MUTEX, before: held(1, 0), act: extend },
  "a mutex is handed on": { kind: MUTEX, before: held(1, 0, 1), act: release },
  "a mutex is handed on, and two more wait": { kind: MUTEX, before: held(1, 0, 1, 1, 1), act: release },
  "a mutex is extended while others wait": { kind: MUTEX, before: held(1, 0, 1, 1), act: extend },
  "a mutex is stolen": {
    kind: MUTEX,
    before: busy(1, 1, 1, 1),
    act: (cast, client) => client.acquire(cast.name, { steal: true, ttlMs: TTL_MS, waitMs: 0 }),
  },
  "a mutex is broken": {
    kind: MUTEX,
    before: busy(1, 1, 1),
    act: breakAll,
  },
  "a waiter gives up": {
    kind: MUTEX,
    before: busy(1, 1, 1),
    stops: ([, script = ""]) =>
      script === cancelScript.keyLockingDigest || script.endsWith(cancelScript.source),
    act: (cast, client) => client.acquire(cast.name, { waitMs: 60, ttlMs: TTL_MS }),
  },
  "several mutexes are taken": {
    kind: MUTEX,
    before: nothing,
    act: (cast, client) => client.acquireAll([cast.name, `${cast.name}-2`], { ttlMs: TTL_MS }),
  },
  "a first reader comes": { kind: READ_WRITE, before: nothing, act: acquire(1) },
  "a fourth reader comes": { kind: READ_WRITE, before: busy(1, 3), act: acquire(1) },
  "a ninth reader comes": { kind: READ_WRITE, before: busy(1, 8), act: acquire(1) },
  "a thirteenth reader comes": { kind: READ_WRITE, before: busy(1, 12), act: acquire(1) },
  "a writer comes": { kind: READ_WRITE, before: nothing, act: acquire(WRITER) },
  "a writer waits for readers": { kind: READ_WRITE, before: busy(1, 3), act: acquire(WRITER) },
  "a reader of ten goes": { kind: READ_WRITE, before: held(1, 9), act: release },
  "the last reader lets a writer in": { kind: READ_WRITE, before: held(1, 0, WRITER, 1), act: release },
  "a writer lets a reader in": { kind: READ_WRITE, before: held(WRITER, 0, 1, WRITER), act: release },
  "a writer lets ten readers in": { kind: READ_WRITE, before: held(WRITER, 0, ...readers(10)), act: release },
  "a reader of ten goes on": { kind: READ_WRITE, before: held(1, 9, WRITER), act: extend },
  "the first reader of ten goes on": { kind: READ_WRITE, before: longHeld, act: extend },
  "a reader becomes the writer": {
    kind: READ_WRITE,
    before: held(1, 0),
    act: (cast, client, lease) => client.readWrite(cast.name).upgrade(lease),
  },
  "a writer becomes a reader": {
    kind: READ_WRITE,
    before: held(WRITER, 0, 1, 1),
    act(cast, client, lease) {
      cast.holds(lease, 1);
      return client.readWrite(cast.name).downgrade(lease);
    },
  },
  "all readers are broken": {
    kind: READ_WRITE,
    before: busy(1, 10, WRITER),
    act: breakAll,
  },
  "a permit is taken": { kind: SEMAPHORE, before: nothing, act: acquire(1) },
  "the last permits are taken": { kind: SEMAPHORE, before: busy(1, 10), act: acquire(2) },
  "a full semaphore is waited for": { kind: SEMAPHORE, before: busy(1, PERMITS, 1), act: acquire(3) },
  "the first permit of ten is given back, and its lease would have expired": {
    kind: SEMAPHORE,
    before: longHeld,
    async act(cast, _, lease) {
      await lease.release();
      cast.forget(lease);
      await cast.pause(TTL_MS);
      await cast.fill();
    },
  },
  "a permit is given back": { kind: SEMAPHORE, before: held(1, 2), act: release },
  "permits go to two who wait": { kind: SEMAPHORE, before: held(5, 7, 2, 3), act: release },
  "permits go to more waiters than the record has room for, beside an overflow": {
    kind: semaphore(15),
    before: held(6, 9, ...readers(7)),
    async act(cast, _, lease) {
      await lease.release();
      cast.forget(lease);
      await cast.pause(TTL_MS);
      await cast.fill();
    },
  },
  "a semaphore is resized": {
    kind: SEMAPHORE,
    before: busy(1, 3),
    act: (cast, client) => client.semaphore(cast.name, { permits: PERMITS }).resize(PERMITS),
  },
};
