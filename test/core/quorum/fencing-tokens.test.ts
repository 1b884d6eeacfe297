import { expect, it, vi } from "vitest";
import { voteScript, writeBackScript } from "../../../packages/sdk/core/commands/scripts.generated.ts";
import { foundQuorum } from "../../../packages/sdk/core/index.ts";
import { describeQuorum, type QuorumClient } from "./support/quorum-fixture.ts";

const HOUR_MICROS = 3_600_000_000;
const VOTING = [voteScript, writeBackScript].flatMap((script) => [script.digest, script.keyLockingDigest]);

describeQuorum("fencing tokens on a quorum", 3, (f) => {
  const putAhead = async (node: number, name: string, fence: number) => {
    const record = `mutex 1 0 ${fence} ${fence} 0 - - 0 - - - 0 0 0 0 0 -`;
    await f.nodes[node]?.gateway.command("SET", `holdfast:{${name}}`, record);
  };

  /** Returns two leases' fencing tokens. A node with a future token votes for the first lease but not the second. */
  const twoFences = async (writeBack: boolean) => {
    const [a, b] = [f.client({ writeBack }), f.client({ writeBack })];
    const name = f.name();
    await putAhead(2, name, Date.now() * 1000 + HOUR_MICROS);
    // The node with the future token must be in the first majority.
    a.networks[0]?.fail({ action: "hang", times: Number.POSITIVE_INFINITY });
    b.networks[2]?.fail({ action: "hang", times: Number.POSITIVE_INFINITY });
    const first = await a.locks.acquire(name);
    await first.release();
    const second = await b.locks.acquire(name);
    await second.release();
    return [first.fence, second.fence] as const;
  };

  it("tokens keep increasing with write-back even if the node that issued the highest one is down", async () => {
    const [first, second] = await twoFences(true);
    expect(first).toBeGreaterThan(Date.now() * 1000 + HOUR_MICROS / 2);
    expect(second).toBeGreaterThan(first);
  });

  /** Creates a namespace without future tokens. */
  const newNamespace = async (namespace: string) => {
    await foundQuorum(f.client().stores, { namespace, nodeTimeoutMs: 30_000 });
    return { namespace };
  };

  it("new tokens exceed the highest token that any node had when the other nodes joined", async () => {
    const known = Date.now() * 1000 + HOUR_MICROS;
    const namespace = f.name();
    await f.nodes[0]?.gateway.command("SET", `${namespace}:member`, `voting epoch 0 0 ${known} 10 -`);
    const { locks, networks, store } = f.client({ namespace, maxTtlMs: 1000 });
    await vi.waitFor(async () => {
      await locks.tryAcquire(f.name(), { ttlMs: 1000 });
      expect((await store.health()).filter(({ state }) => state !== "voting")).toEqual([]);
    }, 20_000);
    networks[0]?.fail({ action: "hang", times: Number.POSITIVE_INFINITY });
    expect((await locks.acquire("a", { ttlMs: 1000 })).fence).toBeGreaterThan(known);
  });

  /** Acquires a free lock and counts the voting scripts sent. */
  const scriptsOf = async ({ locks, networks }: QuorumClient, name: string) => {
    for (const network of networks) network.clear();
    const { fence } = await locks.acquire(name);
    // The count is final once every node has responded.
    await vi.waitFor(async () => {
      const { nodes = [] } = await locks.inspect(name);
      expect(new Set(nodes.map((node) => node.fence))).toEqual(new Set([fence]));
    }, 5000);
    const sent = networks.flatMap((network) => network.requests.flatMap(({ commands }) => commands));
    const acquired = sent.filter(
      ([command, digest = ""]) => command === "EVALSHA" && VOTING.includes(digest),
    );
    return { fence, requests: acquired.length };
  };

  it("a new client gets a token in one request per node, for both new and previously used locks", async () => {
    const [name, options] = [f.name(), await newNamespace("one-round")];
    const first = await scriptsOf(f.client(options), name);
    expect(first.requests).toBe(3);
    const client = f.client(options);
    expect(await client.locks.forceRelease(name)).toBe(true);
    const second = await scriptsOf(client, name);
    expect(second.requests).toBe(3);
    expect(second.fence).toBeGreaterThan(first.fence);
  });

  it("inspect() reports the lease's token, not a higher token from a node that voted late", async () => {
    const { locks, networks } = f.client();
    const name = f.name();
    await putAhead(2, name, Date.now() * 1000 + HOUR_MICROS);
    networks[2]?.fail({ action: "delay-request", delayMs: 300 });
    const lease = await locks.acquire(name);
    await vi.waitFor(async () => {
      const seen = await locks.inspect(name);
      expect(seen.nodes?.every(({ holder }) => holder === seen.holders[0]?.hash)).toBe(true);
      expect(seen.nodes?.[2]?.fence).toBeGreaterThan(lease.fence);
      expect(seen).toMatchObject({ lastFence: lease.fence, holders: [{ fence: lease.fence }] });
    }, 5000);
    await lease.release();
  });

  it("tokens can decrease if writeBack is false", async () => {
    const [first, second] = await twoFences(false);
    expect(second).toBeLessThan(first);
  });
});
