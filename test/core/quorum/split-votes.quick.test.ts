import { describe, expect, it, vi } from "vitest";
import { Lock } from "../../../packages/sdk/compat/upstash-lock/index.ts";
import { createLocks, lockedIfPossible, quorumStore, type Store } from "../../../packages/sdk/core/index.ts";
import { createOnce } from "../../../packages/sdk/once/index.ts";
import { withRewrittenScripts } from "../../support/lua-script-rewriter.ts";
import { sleep } from "../../support/virtual-time/sleep.ts";
import { captureWarnings } from "../fail-open/outage-and-outcome-helpers.ts";
import { CALLS, type Links, useQuorumOverLinks } from "./support/quorum-over-links.ts";
import { DOWN, UNAVAILABLE } from "./support/virtual-quorum.ts";

const { connect, connectOver, nodes: servers, singleNode } = useQuorumOverLinks();
captureWarnings();

/** Leaves votes on two nodes, as two callers do if they crash during a split vote. */
async function leaveOrphanVotes(name: string, ttlMs = 30_000): Promise<void> {
  for (const node of [0, 1]) await singleNode(node).acquire(name, { ttlMs });
}

describe.each(Object.entries(CALLS))("%s on a quorum, without waiting", (_, call) => {
  it("rejects with unavailable within 40 requests if the vote stays split", async () => {
    await leaveOrphanVotes("a");
    const { locks, requests } = connectOver([5, 5, 5]);
    await expect(call(locks, "a")).rejects.toMatchObject(UNAVAILABLE);
    await locks.close();
    expect(requests.length).toBeLessThanOrEqual(40);
    expect((await singleNode(2).inspect("a")).holders).toEqual([]);
  });
});

it.each<[string, Links, Links, number]>([
  ["every node has the lease", [1, 1, 1], [1, 1, 1], 0],
  ["a node missed the lease", [1, 1, "down"], [2, 2, 1], 0],
  ["a node is down", [1, 1, 1], ["down", 1, 1], 0],
  ["a node is down and another is slow", [1, 1, 1], ["down", 1, 400], 0],
  [
    "only one reachable node has the lease, which is older than any try",
    [1, 1, "down"],
    ["down", 1, 1],
    2000,
  ],
])("a held lock is reported in one round if %s", async (_, holderLinks, links, ageMs) => {
  await connectOver(holderLinks).locks.acquire("a");
  await sleep(ageMs);
  const { locks, requests } = connectOver(links);
  expect(await locks.tryAcquire("a")).toBeNull();
  expect(requests.filter((script) => script !== "withdraw-vote")).toHaveLength(3);
});

it.each([100, 30_000])(
  "a new lease is reported as held if only one reachable node has it (ttlMs: %i)",
  async (ttlMs) => {
    await connect({ 2: DOWN }).locks.acquire("a");
    expect(await connectOver(["down", 20, 20]).locks.tryAcquire("a", { ttlMs })).toBeNull();
  },
);

it("acquireAll reports a held lock even if an orphan vote for another lock hides its majority", async () => {
  await connect({ 2: DOWN }).locks.acquire("b");
  await singleNode(0).acquire("a");
  await expect(connectOver([2, 2, 1]).locks.acquireAll(["a", "b"], { waitMs: 0 })).rejects.toMatchObject({
    code: "timeout",
  });
});

it("a held lock is reported in one round if a node lost its data and another is distant", async () => {
  await connect().locks.acquire("a");
  await servers[2]?.command("FLUSHALL");
  const { locks, requests } = connectOver([1, 200, 1]);
  expect(await locks.tryAcquire("a")).toBeNull();
  expect(requests.filter((script) => script === "vote")).toHaveLength(3);
});

it("callers that split the vote don't block the lock while they wait for an unresponsive node", async () => {
  const splitCalls = [
    [1, 10, 5000],
    [10, 1, 5000],
  ].map((links) => connectOver(links).locks.tryAcquire("a"));
  await sleep(100);
  expect(await connectOver([1, 1, 5000]).locks.tryAcquire("a")).not.toBeNull();
  expect(await Promise.all(splitCalls)).toEqual([null, null]);
});

it("the loser of a vote doesn't retry, even if the winner releases immediately", async () => {
  const winner = connectOver([1, 25, 20]).locks.tryAcquire("a");
  const loser = connectOver([25, 1, 25]).locks.tryAcquire("a");
  expect(await (await winner)?.release()).toBe("released");
  expect(await loser).toBeNull();
});

it("the loser of a vote is told in one round if only a distant node shows who won", async () => {
  const loser = connectOver([10, 1, 60]);
  const leases = await Promise.all(
    [connectOver([1, 10, 15]), loser].map(({ locks }) => locks.tryAcquire("a")),
  );
  expect(leases).toMatchObject([{ name: "a" }, null]);
  expect(loser.requests.filter((script) => script === "vote")).toHaveLength(3);
});

it("a short lease is granted promptly and with most of its TTL after a split vote with a distant node", async () => {
  for (let round = 0; round < 10; round++) {
    const name = `a${round}`;
    // Two rivals have one vote each, and withdraw them.
    const rivalVotes = await Promise.all([1, 2].map((node) => singleNode(node).acquire(name)));
    const startedAt = Date.now();
    const call = connectOver([1, 30, 150]).locks.tryAcquire(name, { ttlMs: 500 });
    await sleep(200);
    await Promise.all(rivalVotes.map((vote) => vote.release()));
    expect((await call)?.remainingMs()).toBeGreaterThan(400);
    // The slowest vote takes 300 ms, the backoff up to 150 ms, and the second try and the extension 60 ms each.
    expect(Date.now() - startedAt).toBeLessThan(600);
  }
});

it("a quorum wrapped as { run } grants the lock after a split vote", async () => {
  // Real durations aren't whole milliseconds.
  const now = performance.now.bind(performance);
  using _now = vi.spyOn(performance, "now").mockImplementation(() => now() * 1.0001);
  const quorum = quorumStore(connect().stores);
  const locks = createLocks({ store: { run: (...args) => quorum.run(...args) } });
  await leaveOrphanVotes("a", 100);
  expect(await locks.tryAcquire("a")).not.toBeNull();
});

describe("with a node down, two callers don't both report a free lock as held", () => {
  const layout: Links[] = [
    [1, 20, "down"],
    [20, 1, "down"],
  ];

  it("if each one's own vote is the last to reach it", async () => {
    const clients = layout.map((links, i) =>
      connectOver(links, (_, node) => ({ reply: node === i ? 800 : 0 })),
    );
    const outcomes = await Promise.allSettled(clients.map(({ locks }) => locks.tryAcquire("a")));
    expect(outcomes).not.toMatchObject([{ value: null }, { value: null }]);
  });

  it("if their votes are older than the node timeout before they're withdrawn", async () => {
    const clients = layout.map((links) =>
      connectOver(links, (script) => (script === "vote" ? { reply: 150 } : { request: 950 })),
    );
    const outcomes = await Promise.allSettled(clients.map(({ locks }) => locks.tryAcquire("a")));
    expect(outcomes).not.toMatchObject([{ value: null }, { value: null }]);
  });
});

it("the @upstash/lock replacement keeps retrying until orphan votes expire", async () => {
  await leaveOrphanVotes("a", 12_000);
  const lock = new Lock({
    id: "a",
    redis: connectOver([2, 2, 1]).locks,
    retry: { attempts: 100, delay: 200 },
  });
  const startedAt = Date.now();
  expect(await lock.acquire()).toBe(true);
  expect(Date.now() - startedAt).toBeGreaterThan(11_000);
});

it("calls that wait get the lock when orphan votes expire", async () => {
  const { locks } = connectOver([2, 2, 1]);
  await leaveOrphanVotes("a", 8000);
  await (await locks.acquire("a")).release();
  await leaveOrphanVotes("a", 8000);
  await locks.acquireAll(["a", "b"]);

  const once = createOnce({ store: connect().stores[0] as Store, locks });
  await leaveOrphanVotes("once:key", 8000);
  const startedAt = Date.now();
  expect((await once("key", () => Date.now() - startedAt)).result).toBeGreaterThanOrEqual(8000);
});

it("lockedIfPossible doesn't mistake a split vote for an outage", async () => {
  await leaveOrphanVotes("a");
  await expect(
    lockedIfPossible(connectOver([2, 2, 1]).locks, "a", { waitMs: 0 }, () => {}),
  ).rejects.toMatchObject(UNAVAILABLE);
});

it("an earlier call doesn't make a free lock look held while a majority is down", async () => {
  const { locks } = connectOver([1, "down", "down"]);
  const earlierCall = expect(locks.acquire("a")).rejects.toMatchObject(UNAVAILABLE);
  await sleep(2000);
  await expect(locks.tryAcquire("a")).rejects.toMatchObject(UNAVAILABLE);
  expect(await lockedIfPossible(locks, "a", () => "fallback")).toBe("fallback");
  await earlierCall;
});

it("reports a held lock on servers without redis.sha1hex", async () => {
  const hideSha1 = (source: string) => `local redis = { call = redis.call, pcall = redis.pcall }\n${source}`;
  const nodes = connect().stores.map((store) => withRewrittenScripts(store, hideSha1));
  const locks = createLocks({ store: quorumStore(nodes) });
  await locks.acquire("a");
  expect(await locks.tryAcquire("a")).toBeNull();
});
