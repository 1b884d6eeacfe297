import { setTimeout as sleep } from "node:timers/promises";
import { describe, expect, it, vi } from "vitest";
import { realRedis } from "../../packages/dev/testing/node/index.ts";
import {
  createLocks,
  foundQuorum,
  type LockEvent,
  type NodeVote,
  quorumStore,
} from "../../packages/sdk/core/index.ts";
import { HoldRecorder, type Load, startLoad } from "./support/lock-load-generator.ts";
import { type ChaosFixture, startChaosFixture } from "./support/redis-gateway-proxy-fixture.ts";

/** Long enough for renewals on a busy machine. New nodes wait this long before voting. */
const MAX_TTL_MS = 3000;
const TTL_MS = 2900;

const labelOf = ({ server }: ChaosFixture) => `node-${server.port}`;

function quorumClient(nodes: readonly ChaosFixture[]) {
  const events: LockEvent[] = [];
  const store = quorumStore(
    nodes.map((node) => node.store()),
    { maxTtlMs: MAX_TTL_MS, nodeTimeoutMs: 2500, labels: nodes.map(labelOf) },
  );
  return {
    locks: createLocks({ store, onEvent: (event) => void events.push(event) }),
    votes: (node: ChaosFixture, vote: NodeVote) =>
      events.filter((event) => event.type === "voted" && event.node === labelOf(node) && event.vote === vote)
        .length,
  };
}
type Client = ReturnType<typeof quorumClient>;

async function untilVoting(client: Client, node: ChaosFixture): Promise<void> {
  let tries = 0;
  await vi.waitFor(
    async () => {
      const lease = await client.locks.tryAcquire(`try-${++tries}`, { ttlMs: TTL_MS });
      await lease?.release();
      expect(client.votes(node, "yes")).toBeGreaterThan(0);
    },
    { timeout: 20_000, interval: 50 },
  );
}

describe.skipIf(!realRedis())("the nodes of a quorum change while locks are held", () => {
  it("P1 P2 clients with the old and new node lists stay mutually exclusive as a node is added and another removed", async () => {
    await using stack = new AsyncDisposableStack();
    const [a, b, c, d] = [
      stack.use(await startChaosFixture()),
      stack.use(await startChaosFixture()),
      stack.use(await startChaosFixture()),
      stack.use(await startChaosFixture()),
    ];
    await foundQuorum([a, b, c].map((node) => node.store()));
    const loads: Load[] = [];
    const start = (nodes: readonly ChaosFixture[]) => {
      const clients = [quorumClient(nodes), quorumClient(nodes)] as const;
      const load = stack.use(startLoad(clients, "busy", undefined, { ttlMs: TTL_MS }));
      loads.push(load);
      return { client: clients[0], load };
    };

    let old = start([a, b, c]);
    let lease = await old.client.locks.acquire("held", { ttlMs: TTL_MS, renew: true });
    let joined: Client | undefined;
    // Add a node, then remove the one it replaces.
    for (const members of [
      [a, b, c, d],
      [b, c, d],
    ]) {
      const next = start(members);
      joined ??= next.client;
      await Promise.all([old.load.more(2), next.load.more(2)]);
      expect(await next.client.locks.tryAcquire("held", { ttlMs: TTL_MS })).toBeNull();
      await untilVoting(next.client, d);
      await Promise.all([old.load.more(2), next.load.more(2)]);
      expect(await next.client.locks.tryAcquire("held", { ttlMs: TTL_MS })).toBeNull();

      await old.load.stop();
      expect(lease.signal.aborted).toBe(false);
      const { fence } = lease;
      await lease.release();
      lease = await next.client.locks.acquire("held", { ttlMs: TTL_MS, renew: true });
      expect(lease.fence).toBeGreaterThan(fence);
      // Wait for all leases acquired with the old node list to expire.
      await sleep(MAX_TTL_MS);
      old = next;
    }
    // A new node is treated as having lost its data.
    expect(joined?.votes(d, "barred")).toBeGreaterThan(0);
    await a.server.stop();
    await b.server.kill();
    await old.load.more(5);
    await old.load.stop();
    expect(lease.signal.aborted).toBe(false);
    await lease.release();

    const holds = new HoldRecorder();
    for (const load of loads) {
      expect(load.failures).toEqual([]);
      holds.all.push(...load.holds.all);
    }
    holds.expectExclusive();
  });
});
