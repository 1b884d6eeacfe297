import { expect, it } from "vitest";
import { UNQUEUED_TERMS } from "../../../packages/sdk/core/commands/acquire-attempt-fields.ts";
import { storeConnection } from "../../../packages/sdk/core/commands/index.ts";
import { voteScript, writeBackScript } from "../../../packages/sdk/core/commands/scripts.generated.ts";
import { quorumStore, type Store } from "../../../packages/sdk/core/index.ts";
import { buildLockKeys } from "../../../packages/sdk/core/lock-names-and-keys.ts";
import { sleep } from "../../support/virtual-time/sleep.ts";
import { useVirtualQuorum } from "./support/virtual-quorum.ts";

const { connect, nodes: databases, singleNode, issueFutureTokens } = useVirtualQuorum();
const CLAIM = { attempt: "same-attempt", owner: "same-owner" };
const TERMS = { ...UNQUEUED_TERMS, ttlMs: 30_000 };

const commandsOver = (nodes: Store[]) =>
  storeConnection(quorumStore(nodes, { nodeTimeoutMs: 5000 }), "holdfast").commands;

async function acquireOver(nodes: Store[], names = ["a"]) {
  const reply = await commandsOver(nodes).acquireAll(names, CLAIM, TERMS, {});
  if (reply.status !== "granted") throw new Error(`expected a grant, but got "${reply.status}"`);
  return { ...CLAIM, owner: reply.owner ?? "", ttlMs: TERMS.ttlMs, fence: reply.fences[0] ?? 0 };
}

const tokensOf = (name: string) =>
  Promise.all([0, 1, 2].map(async (node) => (await singleNode(node).inspect(name)).holders[0]?.fence));

/** Sends every node a write-back, as another request of the lease's attempt would. */
async function writeBack({ attempt, owner }: typeof CLAIM, fence: number): Promise<void> {
  const keys = [...buildLockKeys("holdfast", "a"), "holdfast:member"];
  for (const node of connect().stores)
    expect(await node.run(writeBackScript, keys, [attempt, owner, "durable", String(fence)])).toBe(1);
}

it.each([{ names: ["a"] }, { names: ["a", "b"] }])(
  "P3 extends a retry's lease on $names after the first request has written back a higher token",
  async ({ names }) => {
    await issueFutureTokens(2);
    // The first request's majority is nodes 0 and 2, and the retry's is nodes 0 and 1.
    const withSlowVotes = (delaysMs: number[]) =>
      connect().stores.map(
        (node, i): Store => ({
          async run(script, ...args) {
            const reply = await node.run(script, ...args);
            if (script === voteScript) await sleep(delaysMs[i] ?? 0);
            return reply;
          },
        }),
      );
    const firstRequest = acquireOver(withSlowVotes([0, 400, 300]), names);
    await sleep(100);
    const lease = await acquireOver(withSlowVotes([0, 0, 100]), names);
    const { fence: raisedFence } = await firstRequest;
    await sleep(1000);
    expect(raisedFence).toBeGreaterThan(lease.fence);
    expect(await tokensOf("a")).toEqual([raisedFence, raisedFence, raisedFence]);

    const leases = names.map((name) => ({ ...lease, name }));
    const remainingDurations = await commandsOver(connect().stores).extend(leases, {});
    expect(remainingDurations.map((ms) => ms > 0)).toEqual(names.map(() => true));
  },
);

it("extends a lease whose votes were raised twice", async () => {
  const lease = await acquireOver(connect().stores);
  for (const increase of [1, 2]) await writeBack(lease, lease.fence + increase);
  const [remainingMs] = await commandsOver(connect().stores).extend([{ ...lease, name: "a" }], {});
  expect(remainingMs).toBeGreaterThan(0);
});

it("P1 doesn't extend raised votes for a token below the one they were cast with", async () => {
  const lease = await acquireOver(connect().stores);
  await writeBack(lease, lease.fence + 1);
  const endedLease = { ...lease, name: "a", fence: lease.fence - 1 };
  expect(await commandsOver(connect().stores).extend([endedLease], {})).toEqual([0]);
});

it("P1 ignores the first token of an earlier vote, which an older version leaves in the record", async () => {
  const lease = await acquireOver(connect().stores);
  const endedFence = lease.fence - 2;
  for (const database of databases.slice(0, 3))
    await database.command("APPEND", "holdfast:{a}", `\tvoted ${lease.fence - 1}:${endedFence}`);
  expect(await tokensOf("a")).toEqual([lease.fence, lease.fence, lease.fence]);
  const endedLease = { ...lease, name: "a", fence: endedFence };
  expect(await commandsOver(connect().stores).extend([endedLease], {})).toEqual([0]);
});
