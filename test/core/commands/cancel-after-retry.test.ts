import { describe, expect, it } from "vitest";
import {
  type AttemptTerms,
  mutex,
  type Target,
  UNQUEUED_TERMS,
} from "../../../packages/sdk/core/commands/acquire-attempt-fields.ts";
import { storeConnection } from "../../../packages/sdk/core/commands/store-connection.ts";
import { createLocks, type Store } from "../../../packages/sdk/core/index.ts";
import { memoryStore } from "../../../packages/sdk/stores/memory/index.ts";
import { withAttemptId } from "../../support/multi-lock-attempt-id.ts";
import { sleep } from "../../support/virtual-time/sleep.ts";
import { useVirtualQuorum } from "../quorum/support/virtual-quorum.ts";

const { connect, nodes } = useVirtualQuorum();
const redis = () => connect().stores[0] as Store;
const attemptId = "attempt-of-mine";
const TERMS = { ...UNQUEUED_TERMS, ttlMs: 30_000, claimMs: 2000, nonce: "first-nonce" };
const SINGLE_STORES = [
  { kind: "Redis", createStore: redis },
  { kind: "the memory store", createStore: () => memoryStore() },
];

/** The commands of a call that never sees their replies. */
function failedCall(store: Store, terms: Partial<AttemptTerms> = {}, attempt = attemptId) {
  const { commands } = storeConnection(store, "holdfast");
  const args = [
    { attempt, owner: "first-owner" },
    { ...TERMS, ...terms },
  ] as const;
  return {
    acquire: (target = mutex("a")) => commands.acquire(target, ...args, "wait", 0, {}),
    acquireAll: (names: string[]) => commands.acquireAll(names, ...args, {}),
    cancel: (targets = [mutex("a")]) => commands.takeBack(targets, ...args, {}),
  };
}

describe.each([...SINGLE_STORES, { kind: "a quorum", createStore: () => connect().store }])(
  "P4 a failed call's late cancel on $kind",
  ({ createStore }) => {
    it.each([["a"], ["a", "b"]])("ends its lease if no retry received it (%#)", async (...names) => {
      const store = createStore();
      await failedCall(store).acquireAll(names);
      await failedCall(store).cancel(names.map(mutex));
      for (const name of names) expect(await createLocks({ store }).tryAcquire(name)).not.toBeNull();
    });

    it.each([["a"], ["a", "b"]])("spares a retry's lease, even minutes later (%#)", async (...names) => {
      const store = createStore();
      const locks = createLocks({ store });
      await failedCall(store).acquireAll(names);
      const lease = await locks.acquireAll(names, withAttemptId(attemptId, { renew: true }));
      await sleep(180_000);
      await failedCall(store).cancel(names.map(mutex));
      for (const name of names) expect(await locks.tryAcquire(name)).toBeNull();
      expect(await lease.release()).toBe("released");
      for (const name of names) expect(await locks.tryAcquire(name)).not.toBeNull();
    });

    it("doesn't stop close() from releasing a retry's leases", async () => {
      const store = createStore();
      const locks = createLocks({ store });
      await failedCall(store).acquireAll(["a", "b"]);
      for (const name of ["a", "b"]) await locks.acquire(name, { attemptId });
      await locks.close();
      for (const name of ["a", "b"]) expect(await createLocks({ store }).tryAcquire(name)).not.toBeNull();
    });
  },
);

it.each(SINGLE_STORES)("a late cancel on $kind spares the lock that a retry waited for", async (row) => {
  const store = row.createStore();
  const locks = createLocks({ store });
  await failedCall(store).acquire();
  await locks.acquire("b", { ttlMs: 1000, renew: false });
  const lease = await locks.acquireAll(["a", "b"], withAttemptId(attemptId));
  await failedCall(store).cancel(["a", "b"].map(mutex));
  expect(await locks.tryAcquire("b")).toBeNull();
  expect(await lease.release()).toBe("released");
});

it("Redis protects any number of adopted permits, and forgets each when its lease ends", async () => {
  const store = redis();
  const permits = 40;
  const target: Target = { ...mutex("a"), kind: "semaphore", capacity: permits, mode: "shared" };
  const semaphore = createLocks({ store }).semaphore("a", { permits });
  const ids = Array.from({ length: permits }, (_, i) => `attempt-${i}`);
  const leases = [];
  for (const id of ids) {
    await failedCall(store, {}, id).acquire(target);
    leases.push(await semaphore.acquire({ attemptId: id }));
  }
  for (const id of ids) await failedCall(store, {}, id).cancel([target]);
  expect(await semaphore.tryAcquire()).toBeNull();

  const keys = (await nodes[0]?.command("KEYS", "*{a}*")) as string[];
  const [recordKey = ""] = keys.sort((a, b) => a.length - b.length);
  for (const [i, lease] of leases.entries()) {
    await lease.release();
    const record = String(await nodes[0]?.command("GET", recordKey));
    expect(/ \+([^,]+)/.exec(record)?.[1]?.split("+") ?? []).toEqual(ids.slice(i + 1));
  }
});

it("adopted leases don't make Redis forget a force release", async () => {
  const locks = createLocks({ store: redis() });
  const revoked = await locks.acquire("a");
  await locks.forceRelease("a");
  for (let i = 0; i < 20; i++) {
    await locks.acquire("a", { attemptId: `attempt-${i}` });
    await locks.request("a", { attemptId: `attempt-${i}` }, () => {});
  }
  expect(await revoked.release()).toBe("lost");
});

describe.each([1000, 2000, 30_000])("the service's cancel of a reservation with a TTL of %i ms", (ttlMs) => {
  it.each([
    { title: "ends it if nobody received it", keeps: "received", held: false },
    { title: "spares it once a retry confirms it", keeps: "received", confirms: true, held: true },
    { title: "spares it if another request was notified", keeps: "received", nonce: "other", held: true },
    { title: "spares it if the client was notified", keeps: "all", held: true },
  ] as const)("$title", async ({ keeps, held, confirms, nonce = TERMS.nonce }) => {
    const store = redis();
    const locks = createLocks({ store });
    await locks.request("a", () => failedCall(store, { ttlMs, nonce }).acquire());
    // This TTL is too short to change the reservation's expiry.
    if (confirms) await failedCall(store, { ttlMs: 500, nonce: "other" }).acquire();
    await failedCall(store, { ttlMs, keeps }).cancel();
    expect(await locks.inspect("a")).toMatchObject({ held });
  });
});
