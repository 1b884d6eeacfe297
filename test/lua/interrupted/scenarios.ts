import { cancelScript } from "../../../packages/sdk/core/commands/scripts.generated.ts";
import type { Lease, Locks } from "../../../packages/sdk/core/index.ts";
import {
  type LockAdapter,
  type LockClients,
  MUTEX,
  PERMITS,
  READ_WRITE,
  SEMAPHORE,
  semaphore,
  TTL_MS,
  WRITER_WEIGHT,
} from "./lock-clients.ts";

/** A scenario: an initial lock state and a client operation whose script is stopped. */
export interface Scenario {
  readonly kind: LockAdapter;
  /** Sets up the state. Returns the client's lease, if any. */
  readonly before: (clients: LockClients, client: Locks) => Promise<Lease | undefined>;
  /** Selects the script to stop by the command that runs it. Default: the first script. */
  readonly isTargetCommand?: (command: readonly string[]) => boolean;
  readonly act: (clients: LockClients, client: Locks, lease: Lease) => Promise<unknown>;
}

const noSetup = async () => undefined;
const acquire = (weight: number) => async (clients: LockClients, client: Locks) =>
  clients.acquire(weight, { renew: false }, client);
const release = (_: LockClients, __: Locks, lease: Lease) => lease.release();
const extend = (_: LockClients, __: Locks, lease: Lease) => lease.extend(TTL_MS + 200);

/**
 * Adds `holderCount` other holders, then acquires the lock for the client, then queues a waiter for each weight in
 * `waiterWeights`.
 */
function heldByClient(weight: number, holderCount: number, ...waiterWeights: number[]): Scenario["before"] {
  return async (clients, client) => {
    for (let i = 0; i < holderCount; i++) await clients.acquire();
    const lease = await clients.acquire(weight, { renew: false }, client);
    await queueWaiters(clients, waiterWeights);
    return lease;
  };
}

/**
 * Acquires the lock for the client, then adds enough holders to push its lease into the overflow (holder-overflow.lua).
 */
async function heldInOverflow(clients: LockClients, client: Locks): Promise<Lease> {
  const lease = await clients.acquire(1, { renew: false }, client);
  for (let i = 0; i < 9; i++) await clients.acquire();
  return lease;
}

/** Other clients hold and wait for the lock. */
function heldByOthers(
  holderWeight: number,
  holderCount: number,
  ...waiterWeights: number[]
): Scenario["before"] {
  return async (clients) => {
    for (let i = 0; i < holderCount; i++) await clients.acquire(holderWeight, { renew: false });
    await queueWaiters(clients, waiterWeights);
    return undefined;
  };
}

async function queueWaiters(clients: LockClients, waiterWeights: readonly number[]): Promise<void> {
  for (const [i, weight] of waiterWeights.entries()) {
    clients.queue(weight);
    const watcher = clients.other();
    while ((await watcher.inspect(clients.name)).waiting <= i) await clients.pause(1);
  }
}

function forceReleaseAll(clients: LockClients, client: Locks): Promise<unknown> {
  // Holders only find out on their next request.
  clients.forget();
  return client.forceRelease(clients.name);
}

const readerWeights = (count: number) => Array<number>(count).fill(1);

export const SCENARIOS: Readonly<Record<string, Scenario>> = {
  "acquiring a free mutex": { kind: MUTEX, before: noSetup, act: acquire(1) },
  "queuing the first waiter for a mutex": { kind: MUTEX, before: heldByOthers(1, 1), act: acquire(1) },
  "queuing a second waiter for a mutex": { kind: MUTEX, before: heldByOthers(1, 1, 1), act: acquire(1) },
  "queuing a third waiter for a mutex": { kind: MUTEX, before: heldByOthers(1, 1, 1, 1), act: acquire(1) },
  "releasing a mutex with no waiters": { kind: MUTEX, before: heldByClient(1, 0), act: release },
  "extending a mutex with no waiters": { kind: MUTEX, before: heldByClient(1, 0), act: extend },
  "releasing a mutex with one waiter": { kind: MUTEX, before: heldByClient(1, 0, 1), act: release },
  "releasing a mutex with three waiters": { kind: MUTEX, before: heldByClient(1, 0, 1, 1, 1), act: release },
  "extending a mutex with two waiters": { kind: MUTEX, before: heldByClient(1, 0, 1, 1), act: extend },
  "stealing a mutex": {
    kind: MUTEX,
    before: heldByOthers(1, 1, 1, 1),
    act: (clients, client) => client.acquire(clients.name, { steal: true, ttlMs: TTL_MS, waitMs: 0 }),
  },
  "force-releasing a mutex": {
    kind: MUTEX,
    before: heldByOthers(1, 1, 1),
    act: forceReleaseAll,
  },
  "canceling a waiter that timed out": {
    kind: MUTEX,
    before: heldByOthers(1, 1, 1),
    isTargetCommand: ([, script = ""]) =>
      script === cancelScript.keyLockingDigest || script.endsWith(cancelScript.source),
    act: (clients, client) => client.acquire(clients.name, { waitMs: 60, ttlMs: TTL_MS }),
  },
  "acquiring two mutexes with acquireAll": {
    kind: MUTEX,
    before: noSetup,
    act: (clients, client) => client.acquireAll([clients.name, `${clients.name}-2`], { ttlMs: TTL_MS }),
  },
  "acquiring the first read lock": { kind: READ_WRITE, before: noSetup, act: acquire(1) },
  "acquiring a fourth read lock": { kind: READ_WRITE, before: heldByOthers(1, 3), act: acquire(1) },
  "acquiring a ninth read lock": { kind: READ_WRITE, before: heldByOthers(1, 8), act: acquire(1) },
  "acquiring a thirteenth read lock": { kind: READ_WRITE, before: heldByOthers(1, 12), act: acquire(1) },
  "acquiring a free write lock": { kind: READ_WRITE, before: noSetup, act: acquire(WRITER_WEIGHT) },
  "queuing a writer behind three readers": {
    kind: READ_WRITE,
    before: heldByOthers(1, 3),
    act: acquire(WRITER_WEIGHT),
  },
  "releasing one of ten read locks": { kind: READ_WRITE, before: heldByClient(1, 9), act: release },
  "releasing the last read lock to a writer": {
    kind: READ_WRITE,
    before: heldByClient(1, 0, WRITER_WEIGHT, 1),
    act: release,
  },
  "releasing a write lock to one reader": {
    kind: READ_WRITE,
    before: heldByClient(WRITER_WEIGHT, 0, 1, WRITER_WEIGHT),
    act: release,
  },
  "releasing a write lock to ten readers": {
    kind: READ_WRITE,
    before: heldByClient(WRITER_WEIGHT, 0, ...readerWeights(10)),
    act: release,
  },
  "extending the newest of ten read locks": {
    kind: READ_WRITE,
    before: heldByClient(1, 9, WRITER_WEIGHT),
    act: extend,
  },
  "extending the oldest of ten read locks": { kind: READ_WRITE, before: heldInOverflow, act: extend },
  "upgrading a read lock to a write lock": {
    kind: READ_WRITE,
    before: heldByClient(1, 0),
    act: (clients, client, lease) => client.readWrite(clients.name).upgrade(lease),
  },
  "downgrading a write lock to a read lock": {
    kind: READ_WRITE,
    before: heldByClient(WRITER_WEIGHT, 0, 1, 1),
    act(clients, client, lease) {
      clients.recordLease(lease, 1);
      return client.readWrite(clients.name).downgrade(lease);
    },
  },
  "force-releasing ten read locks": {
    kind: READ_WRITE,
    before: heldByOthers(1, 10, WRITER_WEIGHT),
    act: forceReleaseAll,
  },
  "acquiring a semaphore permit": { kind: SEMAPHORE, before: noSetup, act: acquire(1) },
  "acquiring the last two permits": { kind: SEMAPHORE, before: heldByOthers(1, 10), act: acquire(2) },
  "queuing for a full semaphore": { kind: SEMAPHORE, before: heldByOthers(1, PERMITS, 1), act: acquire(3) },
  "releasing the oldest of ten permits, then waiting past its original expiry": {
    kind: SEMAPHORE,
    before: heldInOverflow,
    async act(clients, _, lease) {
      await lease.release();
      clients.forget(lease);
      await clients.pause(TTL_MS);
      await clients.fill();
    },
  },
  "releasing a permit": { kind: SEMAPHORE, before: heldByClient(1, 2), act: release },
  "releasing permits to two waiters": { kind: SEMAPHORE, before: heldByClient(5, 7, 2, 3), act: release },
  "releasing permits to more waiters than fit in a lock record that has already overflowed": {
    kind: semaphore(15),
    before: heldByClient(6, 9, ...readerWeights(7)),
    async act(clients, _, lease) {
      await lease.release();
      clients.forget(lease);
      await clients.pause(TTL_MS);
      await clients.fill();
    },
  },
  "resizing a semaphore": {
    kind: SEMAPHORE,
    before: heldByOthers(1, 3),
    act: (clients, client) => client.semaphore(clients.name, { permits: PERMITS }).resize(PERMITS),
  },
};
