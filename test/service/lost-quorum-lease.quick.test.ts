import { describe, expect, it } from "vitest";
import { createLocks, HoldfastError, type Locks, type Store } from "../../packages/sdk/core/index.ts";
import { DOWN } from "../core/quorum/support/virtual-quorum.ts";
import { withAttemptId } from "../support/multi-lock-attempt-id.ts";
import { sleep } from "../support/virtual-time/sleep.ts";
import { clientOf, dropRequest, healthyLink, useVirtualService } from "./virtual-service.ts";

const { startInstance, connect, singleNode } = useVirtualService();
const LOST = { code: "lost", reason: "taken" };

const ROUTES: Readonly<Record<string, () => Promise<Locks>>> = {
  "a quorum service": async () => clientOf(await startInstance("a quorum")),
  "a direct quorum": async () => connect().locks,
  "a wrapper that forwards only run": async () => createLocks({ store: { run: connect().store.run } }),
};

/** Leaves the lock with only the first node's vote. */
async function loseMajority(name: string): Promise<void> {
  await sleep(100);
  for (const node of [1, 2]) await singleNode(node).forceRelease(name);
}

async function keepsVote(name: string): Promise<boolean> {
  await sleep(100);
  return (await singleNode(0).inspect(name)).holders.length > 0;
}

describe.each(Object.entries(ROUTES))("a lease that loses its majority on %s", (_, createHolder) => {
  it("frees its last vote without a release once a renewal finds the loss", async () => {
    const { signal } = await (await createHolder()).acquire("a", { renew: true });
    await loseMajority("a");
    expect(await keepsVote("a")).toBe(true);
    await new Promise((resolve) => signal.addEventListener("abort", resolve));
    expect(await keepsVote("a")).toBe(false);
  });

  it("has freed its last vote by the time release() resolves", async () => {
    const lease = await (await createHolder()).acquire("a");
    await loseMajority("a");
    await expect(lease.extend()).rejects.toMatchObject(LOST);
    await lease.release();
    expect((await singleNode(0).inspect("a")).holders).toEqual([]);
  });

  it.each([{ names: ["a"] }, { names: ["a", "b"] }])(
    "P1 keeps its last vote for another call with the same attempt ID on $names",
    async ({ names }) => {
      const lease = await (await createHolder()).acquireAll(names, withAttemptId("order-42"));
      await loseMajority("a");
      await expect(lease.extend()).rejects.toMatchObject(LOST);
      expect(await keepsVote("a")).toBe(true);
      await lease.release();
      expect(await keepsVote("a")).toBe(false);
    },
  );

  it("keeps its other locks until it's released", async () => {
    const lease = await (await createHolder()).acquireAll(["a", "b"]);
    await loseMajority("b");
    await expect(lease.extend()).rejects.toMatchObject(LOST);
    expect([await keepsVote("a"), await keepsVote("b")]).toEqual([true, false]);
    await lease.release();
    expect(await keepsVote("a")).toBe(false);
  });

  it.each(["sender", "adopter"] as const)(
    "P1 keeps its last vote until it's released if only its %s knows of the loss",
    async (role) => {
      const sender = await (await createHolder()).acquire("a");
      const adopter = (await createHolder()).adopt(sender.handOver());
      await adopter.extend();
      const lease = { sender, adopter }[role];
      await loseMajority("a");
      await expect(lease.extend()).rejects.toMatchObject(LOST);
      expect(await keepsVote("a")).toBe(true);
      expect(await lease.release()).toBe("lost");
      expect(await keepsVote("a")).toBe(false);
    },
  );
});

it("P1 keeps a lock's votes if an extension can't tell whether it's lost too", async () => {
  const lease = await connect({ 2: DOWN }).locks.acquireAll(["a", "b"]);
  await singleNode(1).forceRelease("a");
  for (const node of [0, 1]) await singleNode(node).forceRelease("b");
  await expect(lease.extend()).rejects.toMatchObject(LOST);
  expect(await keepsVote("a")).toBe(true);
});

it("doesn't revive a lost lease when a late vote arrives", async () => {
  const service = await startInstance("a quorum");
  const lateVotes: (() => Promise<Response>)[] = [];
  service.link = ({ node, deliver }) => {
    if (node !== 2) return deliver();
    lateVotes.push(deliver);
    return dropRequest();
  };
  const { owner, attemptId } = (await clientOf(service).acquire("a")).handOver();
  await sleep(2000);
  service.link = healthyLink;
  await singleNode(1).forceRelease("a");
  const extend = () => service.post("locks/a/extend", { owner, attemptId, ttlMs: 30_000 });
  expect(await extend()).toMatchObject({ status: 409 });

  await sleep(100);
  expect(lateVotes).not.toEqual([]);
  for (const deliver of lateVotes) await deliver();
  expect(await extend()).toMatchObject({ status: 409 });
});

it("sends no release for a lease that was taken on a single-database service", async () => {
  const service = await startInstance("one database");
  const paths: string[] = [];
  const client = clientOf({
    fetch(request) {
      paths.push(new URL(request.url).pathname);
      return service.fetch(request);
    },
  });
  const lease = await client.acquire("a");
  await singleNode(3).forceRelease("a");
  await expect(lease.extend()).rejects.toMatchObject(LOST);
  await lease.release();
  await sleep(100);
  expect(paths).toEqual(["/v1/locks/a/acquire", "/v1/leases/extend"]);
});

it.each(["held", "lost"])("sends one release request for a %s quorum lease", async (state) => {
  const { store } = connect();
  let releaseCount = 0;
  const run: Store["run"] = (script, ...args) => {
    if (script.name === "release") releaseCount++;
    return store.run(script, ...args);
  };
  const lease = await createLocks({ store: { ...store, run } }).acquire("a", { renew: true });
  if (state === "lost") await loseMajority("a");
  await sleep(20_000);
  expect(await lease.release()).toBe(state === "lost" ? "lost" : "released");
  await sleep(100);
  expect(releaseCount).toBe(1);
});

it("reports an unnoticed loss on disposal even if the last vote can't be freed", async () => {
  const service = await startInstance("a quorum");
  const client = clientOf({
    fetch: (request) => (request.url.endsWith("/release") ? dropRequest() : service.fetch(request)),
  });
  const lease = await client.acquire("a", { renew: true });
  await loseMajority("a");
  await sleep(20_000);
  await expect(lease[Symbol.asyncDispose]()).rejects.toMatchObject(LOST);
  expect(await keepsVote("a")).toBe(true);
});

it("frees the last vote on release even if a concurrent extension fails after the loss", async () => {
  const { store } = connect();
  let extendCount = 0;
  const run: Store["run"] = async (script, ...args) => {
    if (script.name !== "extend" || extendCount++ === 0) return store.run(script, ...args);
    await sleep(100);
    throw new HoldfastError("unavailable", "no response");
  };
  const lease = await createLocks({ store: { ...store, run } }).acquire("a", { attemptId: "order-42" });
  await loseMajority("a");
  await Promise.allSettled([lease.extend(), lease.extend()]);
  expect(await keepsVote("a")).toBe(true);
  await lease.release();
  expect(await keepsVote("a")).toBe(false);
});

it("closes without an error if a lost lease's votes can't be freed", async () => {
  const service = await startInstance("a quorum");
  const client = clientOf({
    fetch: (request) => (request.url.endsWith("/release") ? dropRequest() : service.fetch(request)),
  });
  const lease = await client.acquire("a");
  await loseMajority("a");
  await expect(lease.extend()).rejects.toMatchObject(LOST);
  await client.close();
  expect(await keepsVote("a")).toBe(true);
});
