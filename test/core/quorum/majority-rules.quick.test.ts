import { afterAll, beforeAll, beforeEach, expect, it } from "vitest";
import { type FetchFault, faultyFetch } from "../../../packages/dev/testing/index.ts";
import { voteScript, writeBackScript } from "../../../packages/sdk/core/commands/scripts.generated.ts";
import { createLocks, foundQuorum, quorumStore, restStore } from "../../../packages/sdk/core/index.ts";
import { runsScript } from "../../cron/client-helpers.ts";
import { TOKEN } from "../../support/fixture.ts";
import { type LockGateway, startVirtualGateway } from "../../support/virtual-time/socketless-gateway.ts";
import { ALWAYS, sleep } from "../fail-open/outage-and-outcome-helpers.ts";

const DOWN: FetchFault = { action: "drop-request", ...ALWAYS };
const UNAVAILABLE = { code: "unavailable" };
const MAX_TTL_MS = 60_000;

const nodes: LockGateway[] = [];
beforeAll(async () => {
  for (let i = 0; i < 4; i++) nodes.push(await startVirtualGateway(TOKEN));
});
beforeEach(async () => {
  // Let the previous test's background requests end.
  await sleep(2 * MAX_TTL_MS);
  for (const node of nodes) await node.command("FLUSHALL");
  await foundQuorum(connect({}, 4).stores);
});
afterAll(() => Promise.all(nodes.map((node) => node.close())));

function connect(faultByNode: Record<number, FetchFault> = {}, nodeCount = 3) {
  const stores = nodes.slice(0, nodeCount).map(({ url }, i) => {
    const network = faultyFetch();
    if (faultByNode[i]) network.fail(faultByNode[i]);
    return restStore({ url, token: TOKEN, fetch: network.fetch });
  });
  return { stores, locks: createLocks({ store: quorumStore(stores) }) };
}

const singleNode = (i: number) =>
  createLocks({ store: restStore({ url: nodes[i]?.url ?? "", token: TOKEN }) });

/** Makes a node issue tokens as if its clock were an hour ahead. */
async function issueFutureTokens(i: number): Promise<void> {
  const fence = (Date.now() + 3_600_000) * 1000;
  await nodes[i]?.command("SET", "holdfast:member", `voting ahead 0 ${fence} ${fence} ${MAX_TTL_MS} -`);
}

it("a quorum of four grants a lock with three votes, but not with two", async () => {
  await expect(connect({ 0: DOWN, 1: DOWN }, 4).locks.tryAcquire("a")).rejects.toMatchObject(UNAVAILABLE);
  expect(await connect({ 0: DOWN }, 4).locks.tryAcquire("b")).not.toBeNull();
});

it("a quorum doesn't grant a lock if its fencing token can't be written back to a majority", async () => {
  await issueFutureTokens(0);
  const { locks } = connect({ 1: { ...DOWN, when: runsScript(writeBackScript) }, 2: DOWN });
  await expect(locks.tryAcquire("a")).rejects.toMatchObject(UNAVAILABLE);
  expect(await connect({ 2: DOWN }).locks.tryAcquire("b")).not.toBeNull();
});

it("extend() reports the time left on a majority, even if one node holds the lease longer", async () => {
  const lease = await connect({ 2: DOWN }).locks.acquire("a", { ttlMs: 10_000 });
  expect(await singleNode(0).adopt(lease.toJSON()).extend(50_000)).toBeGreaterThan(45_000);
  expect(await lease.extend()).toBeLessThan(10_000);
});

it("extend() and acquireAll() reject a lease that would outlast maxTtlMs, counting its lock delay", async () => {
  const { locks } = connect();
  const acquireAll = (lockDelayMs: number) =>
    locks.acquireAll(["a", "b"], { ttlMs: MAX_TTL_MS - 1000, lockDelayMs });
  await expect(acquireAll(1001)).rejects.toThrow("maxTtlMs");
  await acquireAll(1000);
  const lease = await locks.acquire("c");
  await expect(lease.extend(MAX_TTL_MS + 1)).rejects.toThrow("maxTtlMs");
  await lease.extend(MAX_TTL_MS);
});

it("extend() copies a lease and its fencing token to a node that missed the vote", async () => {
  const lease = await connect({ 2: DOWN }).locks.acquire("a");
  await sleep(1000);
  await connect().locks.adopt(lease.toJSON()).extend();
  await sleep(1000);
  expect((await singleNode(2).inspect("a")).holders).toMatchObject([{ fence: lease.fence }]);
});

it("extend() doesn't copy a lease to another node unless a majority confirms the lease", async () => {
  const lease = await connect({ 2: DOWN }).locks.acquire("a");
  await expect(connect({ 1: DOWN }).locks.adopt(lease.toJSON()).extend()).rejects.toMatchObject(UNAVAILABLE);
  await sleep(1000);
  expect((await singleNode(2).inspect("a")).lastFence).toBe(0);
});

it("release() on a quorum returns 'lost' if one of the lease's locks was force-released", async () => {
  const lease = await connect().locks.acquireAll(["a", "b"]);
  await connect().locks.forceRelease("b");
  expect(await lease.release()).toBe("lost");
});

it("forceRelease() rejects unless it reaches a majority", async () => {
  await connect().locks.acquire("a");
  await expect(connect({ 1: DOWN, 2: DOWN }).locks.forceRelease("a")).rejects.toMatchObject(UNAVAILABLE);
  expect(await connect({ 2: DOWN }).locks.forceRelease("a")).toBe(true);
});

it("forceRelease() on a quorum ends a lease only if it has the given fencing token", async () => {
  const { locks } = connect();
  const first = await locks.acquire("a");
  await first.release();
  const { fence } = await locks.acquire("a");
  expect(await locks.forceRelease("a", { fence: first.fence })).toBe(false);
  expect(await locks.forceRelease("a", { fence })).toBe(true);
});

it("a node that lost its data votes again only after learning the highest token from an intact majority", async () => {
  await issueFutureTokens(0);
  const first = await connect({ 2: DOWN }).locks.acquire("a");
  await first.release();
  await nodes[1]?.command("FLUSHALL");
  // Only node 0 still knows the first token. One call starts the recovery, and the other comes after it.
  for (const name of ["b", "c"]) {
    await expect(connect({ 0: DOWN }).locks.tryAcquire(name)).rejects.toMatchObject(UNAVAILABLE);
    await sleep(MAX_TTL_MS + 1000);
  }
  const second = await connect({ 0: { ...DOWN, when: runsScript(voteScript) } }).locks.acquire("a");
  expect(second.fence).toBeGreaterThan(first.fence);
});

it("foundQuorum rejects if a node responds at first but can't be admitted", async () => {
  // Only the admission has an empty argument: the epoch.
  const when: FetchFault["when"] = (commands) => commands.flat().includes("");
  await expect(
    foundQuorum(connect({ 2: { ...DOWN, when } }).stores, { namespace: "new" }),
  ).rejects.toMatchObject(UNAVAILABLE);
  await foundQuorum(connect().stores, { namespace: "new" });
});
