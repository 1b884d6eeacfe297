import { describe, expect, it } from "vitest";
import { createLocks, type Lease, type Locks, type Store } from "../../packages/sdk/core/index.ts";
import { memoryStore } from "../../packages/sdk/stores/memory/index.ts";
import { OPERATOR_KEY } from "../../packages/service/server/test-service.ts";
import { sleep } from "../support/virtual-time/sleep.ts";
import { clientOf, dropRequest, healthyLink, type Instance, useVirtualService } from "./virtual-service.ts";

const { startInstance, issueFutureTokens, singleNode } = useVirtualService();
const OPTIONS = { ttlMs: 30_000 };
const LOST = { code: "lost" };

type Acquire = (locks: Locks) => Promise<Lease>;
const mutex: Acquire = (locks) => locks.acquire("a", OPTIONS);
const writeLock: Acquire = (locks) => locks.readWrite("a").write.acquire(OPTIONS);
const readLock: Acquire = (locks) => locks.readWrite("a").read.acquire(OPTIONS);
const permit: Acquire = (locks) => locks.semaphore("a", { permits: 2 }).acquire(OPTIONS);

interface Route {
  readonly locks: Locks;
  /** The requests that reached a store, which the network can deliver again. */
  readonly copies: (() => Promise<unknown>)[];
}

async function overRedis(store: "one database" | "a quorum", connect: (service: Instance) => Locks) {
  const service = await startInstance(store);
  const copies: Route["copies"] = [];
  service.link = ({ deliver }) => {
    copies.push(deliver);
    return deliver();
  };
  return { locks: connect(service), copies, service };
}

async function inMemory(): Promise<Route> {
  const [store, copies]: [Store, Route["copies"]] = [memoryStore(), []];
  const run: Store["run"] = (...args) => {
    copies.push(() => store.run(...args));
    return store.run(...args);
  };
  return { locks: createLocks({ store: { ...store, run } }), copies };
}

/** Returns a lease that has ended unnoticed. The lock has forgotten it, and granted its acquire request again. */
async function replaceWithDuplicate(
  { locks, copies }: Route,
  acquire: Acquire,
  use = async (_: Lease) => {},
) {
  const lease = await acquire(locks);
  await sleep(20);
  const duplicates = [...copies];
  await use(lease);
  await locks.forceRelease("a");
  for (let i = 0; i < 17; i++) {
    await acquire(locks);
    await sleep(20);
    await locks.forceRelease("a");
  }
  for (const deliver of duplicates) await deliver();
  expect((await locks.inspect("a")).holders[0]?.fence).toBeGreaterThan(lease.fence);
  return lease;
}

const direct = ({ store }: Instance) => createLocks({ store });
const wrapped = ({ store }: Instance) => createLocks({ store: { run: store.run } });
const SINGLE_STORES = [
  ["Redis", () => overRedis("one database", direct)],
  ["the service", () => overRedis("one database", clientOf)],
  ["the memory store", inMemory],
] as const;
const QUORUMS = [
  ["a quorum", () => overRedis("a quorum", direct)],
  ["a wrapped quorum", () => overRedis("a quorum", wrapped)],
  ["the service's quorum", () => overRedis("a quorum", clientOf)],
] as const;

describe.each([...SINGLE_STORES, ...QUORUMS])("an ended lease on %s", (_, connect) => {
  it("P1 can't be extended into a duplicate's grant, however often it's adopted", async () => {
    const route = await connect();
    const lease = await replaceWithDuplicate(route, mutex);
    const json = lease.handOver();
    for (let i = 0; i < 2; i++) await expect(route.locks.adopt(json).extend()).rejects.toMatchObject(LOST);
    await expect(lease.extend()).rejects.toMatchObject(LOST);
  });

  it("P1 is lost at its next renewal, unlike an older and a newer lease in the same batch", async () => {
    const route = await connect();
    const renewing = (name: string) => route.locks.acquire(name, { ...OPTIONS, renew: true });
    const older = await renewing("older");
    route.copies.length = 0;
    let isFirst = true;
    const lease = await replaceWithDuplicate(route, (locks) => {
      const acquiring = isFirst ? renewing("a") : mutex(locks);
      isFirst = false;
      return acquiring;
    });
    const newer = await renewing("newer");
    await sleep(15_000);
    expect(lease.signal.reason).toMatchObject(LOST);
    for (const other of [older, newer]) expect(await other.release()).toBe("released");
  });
});

describe.each(SINGLE_STORES)("on %s", (_, connect) => {
  it.each([
    ["permit", permit],
    ["read lease", readLock],
    ["write lease", writeLock],
  ])("P1 an ended %s can't be extended into a duplicate's grant", async (_, acquire) => {
    const route = await connect();
    const lease = await replaceWithDuplicate(route, acquire);
    await expect(route.locks.adopt(lease.handOver()).extend()).rejects.toMatchObject(LOST);
    await expect(lease.extend()).rejects.toMatchObject(LOST);
  });

  it("P1 an ended lease can't be converted into a duplicate's grant", async () => {
    const route = await connect();
    const lock = route.locks.readWrite("a");
    const lease = await replaceWithDuplicate(
      route,
      writeLock,
      async (lease) => void (await lock.downgrade(lease)),
    );
    await expect(lock.upgrade(route.locks.adopt(lease.handOver()))).rejects.toMatchObject(LOST);
    await expect(lock.upgrade(lease)).rejects.toMatchObject(LOST);
  });

  it("a lease that another process converted is still extended, even among many readers", async () => {
    const { locks } = await connect();
    const lock = locks.readWrite("a");
    const lease = await readLock(locks);
    const json = lease.handOver();
    await lock.downgrade(await lock.upgrade(locks.adopt(json)));
    for (let i = 0; i < 20; i++) await readLock(locks);
    expect(await lease.extend()).toBeGreaterThan(0);
    expect(await locks.adopt(json).extend()).toBeGreaterThan(0);
  });
});

describe.each(QUORUMS)("a vote with a higher token on %s", (_, connect) => {
  it("counts while another node is down, and takes a second request only once", async () => {
    const { locks, service } = await connect();
    await sleep(100);
    await issueFutureTokens(2);
    service.link = ({ node, deliver }) => (node === 2 ? sleep(200).then(deliver) : deliver());
    const lease = await mutex(locks);
    await sleep(500);
    expect((await singleNode(2).inspect("a")).holders[0]?.fence).toBeGreaterThan(lease.fence);

    let requestCount = 0;
    service.link = ({ node, deliver }) => {
      if (node === 2) requestCount++;
      return node === 0 ? dropRequest() : deliver();
    };
    expect(await lease.extend()).toBeGreaterThan(0);
    requestCount = 0;
    expect(await lease.extend()).toBeGreaterThan(0);
    expect(requestCount).toBe(1);
    service.link = healthyLink;
  });

  it("isn't a loss while the only other node with the lease is down", async () => {
    const { locks, service } = await connect();
    await sleep(100);
    await issueFutureTokens(2);
    service.link = ({ node, deliver }) => (node === 2 ? sleep(200).then(deliver) : deliver());
    const lease = await mutex(locks);
    await sleep(500);
    await singleNode(0).forceRelease("a");

    service.link = ({ node, deliver }) => (node === 1 ? dropRequest() : deliver());
    await expect(lease.extend()).rejects.toMatchObject({ code: "unavailable" });
    service.link = healthyLink;
    expect(await lease.extend()).toBeGreaterThan(0);
  });
});

describe("plain HTTP", () => {
  it("P1 can't extend an ended lease into a duplicate's grant if it sends the fence", async () => {
    const route = await overRedis("one database", clientOf);
    const { owner, attemptId, fence } = (await replaceWithDuplicate(route, mutex)).handOver();
    const extend = (body: object) => route.service.post("locks/a/extend", { owner, attemptId, ...body });
    expect(await extend({ fence })).toMatchObject({ status: 409, json: LOST });
    expect(await extend({})).toMatchObject({ status: 200 });
  });

  it("rejects a Holdfast-Fences header that doesn't have one token per lease", async () => {
    const service = await startInstance("one database");
    const { name, owner, attemptId, fence } = (await mutex(clientOf(service))).handOver();
    const extend = async (fences: string) => {
      const request = new Request("https://service.virtual/v1/leases/extend", {
        method: "POST",
        headers: {
          authorization: `Bearer ${OPERATOR_KEY}`,
          "content-type": "application/json",
          "holdfast-fences": fences,
        },
        body: JSON.stringify({ leases: [{ name, owner, attemptId, ...OPTIONS }] }),
      });
      return (await service.fetch(request)).status;
    };
    for (const fences of ["", "high", "-1", `${fence},${fence}`]) expect(await extend(fences)).toBe(422);
    expect(await extend(`${fence}`)).toBe(200);
  });
});
