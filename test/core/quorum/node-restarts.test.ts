import { Redis } from "ioredis";
import { afterAll, beforeAll, describe, expect, it, vi } from "vitest";
import { type RedisServer, startRedisServer } from "../../../packages/dev/testing/node/index.ts";
import {
  createLocks,
  foundQuorum,
  type QuorumOptions,
  quorumStore,
  restStore,
} from "../../../packages/sdk/core/index.ts";
import { ioredisStore } from "../../../packages/sdk/stores/redis/index.ts";
import { TOKEN } from "../../support/fixture.ts";
import { describeQuorum } from "./support/quorum-fixture.ts";

/** Long enough to observe a recovering node, and short enough to wait for its recovery. */
const maxTtlMs = 1500;
const patient = { timeout: 20_000, interval: 50 };

describeQuorum("a quorum node that lost its data", 3, (f) => {
  it("votes again for a lease that's being renewed, so the lease survives a rolling restart", async () => {
    // The lease must survive each restart, even on a busy machine.
    const ttlMs = 3000;
    const { locks, store, networks } = f.client({ maxTtlMs: ttlMs });
    // The last node always responds after the others have decided.
    networks[2]?.fail({ action: "delay-reply", delayMs: 30, times: Number.POSITIVE_INFINITY });
    const name = f.name();
    const metadata = { host: "a 1" };
    const lease = await locks.acquire(name, { ttlMs, renew: true, metadata });
    for (const [i, node] of f.nodes.entries()) {
      await node.restart();
      await vi.waitFor(async () => {
        const { nodes = [], holders } = await locks.inspect(name);
        expect(nodes[i]).toMatchObject({ state: "voting", holder: holders[0]?.hash });
      }, patient);
    }
    expect((await store.health()).map(({ state }) => state)).toEqual(["voting", "voting", "voting"]);
    expect((await locks.inspect(name)).holders).toMatchObject([{ metadata }]);
    expect(lease.signal.aborted).toBe(false);
    expect(await f.client({ maxTtlMs }).locks.tryAcquire(name, { ttlMs: 1000 })).toBeNull();
    expect(await lease.release()).toBe("released");
    const next = await locks.acquire(name, { ttlMs: 1000 });
    expect(next.fence).toBeGreaterThan(lease.fence);
    await next.release();
  });

  it("doesn't count toward a majority at first, and the error says when it can vote again", async () => {
    const { locks, networks } = f.client({ maxTtlMs: 60_000 });
    await f.nodes[0]?.restart();
    networks[1]?.fail({ action: "drop-request", times: Number.POSITIVE_INFINITY });
    await expect(locks.tryAcquire(f.name())).rejects.toMatchObject({
      code: "unavailable",
      message: expect.stringMatching(/node-1: new or restarted.*for at least 60 s.*; node-2: no response/),
    });
    await expect(foundQuorum(f.client().stores)).rejects.toThrow("node-1 can't vote yet");
    await (await f.client().locks.acquire(f.name())).release();
  });

  it("votes again after maxTtlMs without a foundQuorum call, even if all nodes are empty", async () => {
    const namespace = f.name();
    const { locks } = f.client({ namespace, maxTtlMs });
    const started = performance.now();
    await expect(locks.tryAcquire("a", { ttlMs: 1000 })).rejects.toThrow("foundQuorum");
    await vi.waitFor(async () => {
      const lease = await locks.tryAcquire("a", { ttlMs: 1000 });
      await lease?.release();
    }, patient);
    expect(performance.now() - started).toBeGreaterThan(maxTtlMs);
  });

  it("needs only one foundQuorum call for all namespaces that share a membership", async () => {
    const { locks, stores } = f.client({ namespace: "tenant-1", membership: "tenants" });
    await foundQuorum(stores, { namespace: "tenants" });
    await (await locks.acquire("a")).release();
    const other = f.client({ namespace: "tenant-2", membership: "tenants" });
    await (await other.locks.acquire("a")).release();
    expect((await other.store.health("tenant-3")).map(({ state }) => state)).toEqual([
      "voting",
      "voting",
      "voting",
    ]);
  });

  it("foundQuorum and tryAcquire reject if two nodes are the same database", async () => {
    const stores = [0, 1, 1].map((i) => restStore({ url: f.nodes[i]?.gateway.url ?? "", token: TOKEN }));
    await expect(foundQuorum(stores, { namespace: "doubled" })).rejects.toThrow(
      "node-2 and node-3 are the same database",
    );
    // The third node is unreachable, so the two entries for the same database would form a majority.
    const away = () => Promise.reject(new TypeError("fetch failed"));
    const third = restStore({ url: "https://store.invalid", token: TOKEN, fetch: away });
    const nodes = [third, ...stores.slice(1)];
    const locks = createLocks({ store: quorumStore(nodes) });
    await expect(locks.tryAcquire(f.name())).rejects.toMatchObject({
      code: "invalid-argument",
      message: expect.stringContaining(
        "node-2 and node-3 are the same database; each quorum node needs its own.",
      ),
    });
  });
});

describe("a quorum node whose redis-server restarted with its data intact", () => {
  const servers: RedisServer[] = [];
  const clients: Redis[] = [];
  beforeAll(async () => {
    // Data survives the restart, so only the `restarts` option determines whether it's trusted.
    const args = ["--appendonly", "yes", "--appendfsync", "always"];
    for (let i = 0; i < 3; i++) servers.push(await startRedisServer({ args }));
    for (const { url } of servers) {
      const client = new Redis(url, { maxRetriesPerRequest: null });
      client.on("error", () => {}); // ioredis reconnects automatically
      clients.push(client);
    }
  });
  afterAll(async () => {
    for (const client of clients) client.disconnect();
    for (const server of servers) await server.stop();
  });
  const store = (options: QuorumOptions) =>
    quorumStore(
      clients.map((client) => ioredisStore(client)),
      options,
    );
  const restart = async (server: RedisServer | undefined) => {
    await server?.kill();
    await server?.restart();
  };

  it("is barred from voting at first if restarts is 'lossy' (the default), but not if it's 'durable'", async () => {
    for (const [restarts, state] of [
      ["lossy", "barred"],
      ["durable", "voting"],
    ] as const) {
      const quorum = store(restarts === "lossy" ? {} : { restarts });
      const locks = createLocks({ store: quorum, namespace: restarts });
      await foundQuorum(
        clients.map((client) => ioredisStore(client)),
        { namespace: restarts, restarts },
      );
      const lease = await locks.acquire("a");
      await restart(servers[0]);
      await vi.waitFor(async () => {
        const [first] = await quorum.health(restarts);
        expect(first).toMatchObject({ node: "node-1", state });
      }, patient);
      expect(await lease.extend()).toBeGreaterThan(0);
      await lease.release();
    }
  });
});
