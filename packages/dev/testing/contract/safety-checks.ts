import type { Lease, LeaseJSON, Locks, Store } from "@holdfast/sdk";
import { expect, vi } from "vitest";
import {
  type AcquireFunction,
  acquireByKind,
  type ContractClients,
  createScript,
  makeKillable,
} from "./client-fixtures.ts";

// These are plain functions so that `test/stores/broken-stores.test.ts` can show each one failing.

const LONG_TTL_MS = 120_000;

export async function checkWrongOwner({ locks, name }: ContractClients, kind = "mutex"): Promise<void> {
  const acquire = acquireByKind[kind] as AcquireFunction;
  const lease = await acquire(await locks(), name());
  await expectNoEffect(await locks(), { ...lease.handOver(), owner: "somebody-else" }, lease);
}

export async function checkStaleHolder({ locks, name }: ContractClients, kind = "mutex"): Promise<void> {
  const acquire = acquireByKind[kind] as AcquireFunction;
  const [ourClient, otherClient] = [await locks(), await locks()];
  const lock = name();
  const staleLease = await acquire(ourClient, lock);
  for (const lockName of staleLease.names) await otherClient.forceRelease(lockName);
  await expectNoEffect(ourClient, staleLease.handOver(), await acquire(otherClient, lock));
}

export async function checkExpiredHolder({ locks, name, timeScale = 1 }: ContractClients): Promise<void> {
  const [ourClient, otherClient] = [await locks(), await locks()];
  const expiringLease = await ourClient.acquire(name(), { ttlMs: 800 * timeScale });
  const successor = await otherClient.acquire(expiringLease.name);
  // An adopted lease's TTL limits how long its requests can take.
  await expectNoEffect(ourClient, { ...expiringLease.handOver(), ttlMs: 30_000 }, successor);
}

async function expectNoEffect(client: Locks, invalidLease: LeaseJSON, holder: Lease): Promise<void> {
  // Adopt it for each call, because a lease that's known to be lost sends nothing to the store.
  const extension = await client
    .adopt(invalidLease)
    .extend(LONG_TTL_MS)
    .catch((error) => error.code);
  expect(extension, "a non-holder's extend() must fail").toBe("lost");
  const outcome = await client.adopt(invalidLease).release();
  const remainingMs = await holder.extend().catch((error) => error.code);
  expect(remainingMs, "a non-holder's release() must not end the lease").toBeTypeOf("number");
  expect(remainingMs, "a non-holder's extend() must not prolong the lease").toBeLessThan(LONG_TTL_MS / 2);
  expect(outcome, "a non-holder's release() must not report success").not.toBe("released");
  expect(await holder.release()).toBe("released");
}

export async function checkReservation({ enqueue, locks, name, store }: ContractClients): Promise<void> {
  const { store: killableStore, die } = makeKillable(await store());
  const [client, waitingClient] = [await locks(), await locks({ store: killableStore })];
  const lock = name();
  const holderLease = await client.acquire(lock);
  await enqueue(lock, () => waitingClient.acquire(lock, { claimMs: 20_000, waitMs: 60_000 }));
  // A live waiter would confirm the reservation before `tryAcquire` arrives.
  await die();
  expect(await holderLease.release()).toBe("released");
  expect(await client.tryAcquire(lock), "the lock must stay reserved for the waiter").toBeNull();
}

const ON_SEND_BLOCK_MS = 50;
/** Limits the busy-wait if the clock stops while code runs, as it does in Workers and with fake timers. */
const MAX_CLOCK_READS = 2_000_000;

/**
 * Blocks the thread inside `onSend`, which delays the grant only if the request hasn't been sent yet. Latency can only
 * make a grant later, so a slow network can't fail a correct store.
 */
export async function checkOnSendOrder({ locks, name, store }: ContractClients): Promise<void> {
  const innerStore = await store();
  let sentAt: number | undefined;
  const run: Store["run"] = (script, keys, args, options) => {
    const onSend = () => {
      sentAt ??= blockThread();
      options?.onSend?.();
    };
    return innerStore.run(script, keys, args, { ...options, onSend });
  };
  const client = await locks({ store: innerStore });
  const blockingClient = await locks({ store: { ...innerStore, run } });
  const firstLease = await client.acquire(name());
  const repliedAt = Date.now();
  await firstLease.release();
  const secondLease = await blockingClient.acquire(firstLease.name);
  // A fencing token is the server's acquisition time in microseconds. Its clock may run 1% slower than ours.
  const msBetweenGrants = (secondLease.fence - firstLease.fence) / 1000;
  // A store that never calls `onSend` is safe, because the lease is then timed from the start of the call.
  const minMs = 0.99 * ((sentAt ?? repliedAt) - repliedAt) - ON_SEND_BLOCK_MS / 2;
  expect(msBetweenGrants, "onSend must be called before the request is sent").toBeGreaterThan(minMs);
}

/** Returns the time at which the thread resumed. */
function blockThread(): number {
  const until = Date.now() + ON_SEND_BLOCK_MS;
  for (let i = 0; i < MAX_CLOCK_READS; i++) if (Date.now() >= until) break;
  return Date.now();
}

export async function checkKeyExpiry({ locks, name, store }: ContractClients): Promise<void> {
  const innerStore = await store();
  const runLua = async (luaSource: string, key: string) =>
    innerStore.run(await createScript(luaSource), [key], []);
  for (const luaSource of [
    "redis.call('SET', KEYS[1], '1', 'PX', 50)",
    "redis.call('SET', KEYS[1], '1') redis.call('PEXPIRE', KEYS[1], 50)",
  ]) {
    const key = name();
    await runLua(luaSource, key);
    await vi.waitFor(
      async () =>
        expect(await runLua("return redis.call('GET', KEYS[1])", key), "the key must expire").toBeNull(),
      { timeout: 10_000, interval: 100 },
    );
  }

  // A lock's keys outlive its lease by a minute, which is too long to wait.
  const lockKeys = new Set<string>();
  const run: Store["run"] = (script, keys, ...rest) => {
    for (const key of keys) lockKeys.add(key);
    return innerStore.run(script, keys, ...rest);
  };
  await (await locks({ store: { ...innerStore, run } })).request(name(), () => {});
  // Locks don't need PTTL, so the database may not allow it.
  const readTtl = "local ttl = redis.pcall('PTTL', KEYS[1]) return type(ttl) == 'number' and ttl";
  for (const key of lockKeys)
    expect(await runLua(readTtl, key), "a lock's keys must have a TTL").not.toBe(-1);
}
