import type { Redis } from "ioredis-6";
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, test, vi } from "vitest";
import { type RedisServer, realRedis, startRedisServer } from "../../../packages/dev/testing/node/index.ts";
import { createLocks, type LockEvent, type Locks, type Store } from "../../../packages/sdk/core/index.ts";
import { ioredisStore, nodeRedisStore } from "../../../packages/sdk/stores/redis/index.ts";
import { type TestClients, testClients } from "./client-factories.ts";

// Tests how holders and waiters handle frozen servers, crashes, and dropped connections.

const makers: Record<string, (clients: TestClients, server: RedisServer) => Promise<Store>> = {
  // This option makes ioredis queue commands until the server is back.
  ioredis: async (clients, server) => ioredisStore(clients.ioredis(server, { maxRetriesPerRequest: null })),
  "node-redis": async (clients, server) => nodeRedisStore(await clients.nodeRedis(server)),
};

describe.each(Object.entries(makers))("server and connection failures with %s", (_, make) => {
  if (!realRedis()) return;
  const clients = testClients();
  let server: RedisServer;
  let locks: Locks;
  const events: LockEvent[] = [];
  const another = async () => createLocks({ store: await make(clients, server) });
  beforeEach(async () => {
    events.length = 0;
    server = await startRedisServer({ args: ["--appendonly", "yes", "--appendfsync", "always"] });
    locks = createLocks({ store: await make(clients, server), onEvent: (event) => events.push(event) });
    await (await locks.acquire("warm")).release();
  });
  afterEach(() => server.stop());
  const kill = async (type: "normal" | "pubsub") => {
    const admin = clients.ioredis(server);
    await admin.call("CLIENT", "KILL", "TYPE", type, "SKIPME", "yes");
    admin.disconnect();
  };

  test("P4 an acquire on a frozen server rejects promptly and leaves no lease once the server resumes", async () => {
    await server.kill("SIGSTOP");
    const started = performance.now();
    await expect(locks.tryAcquire("frozen", { ttlMs: 600 })).rejects.toMatchObject({
      code: "unavailable",
      message: expect.stringContaining(`127.0.0.1:${server.port}`),
    });
    expect(performance.now() - started).toBeLessThan(1500);
    const caller = new AbortController();
    const waiting = locks.acquire("frozen", { ttlMs: 60_000, waitMs: 60_000, signal: caller.signal });
    setTimeout(() => caller.abort("enough"), 50);
    await expect(waiting).rejects.toBe("enough");
    await server.kill("SIGCONT");
    const watch = await another();
    await vi.waitFor(
      async () => expect(await watch.inspect("frozen")).toMatchObject({ held: false, waiting: 0 }),
      5000,
    );
    expect(await watch.tryAcquire("frozen")).not.toBeNull();
  });

  test("P4 failed acquires that the client queued during an outage leave no lease after the server restarts", async () => {
    await server.kill();
    const started = performance.now();
    const acquiring = ["a", "b", "c"].map((name) => locks.acquire(name, { ttlMs: 60_000, waitMs: 700 }));
    for (const outcome of await Promise.allSettled(acquiring))
      expect(outcome).toMatchObject({ status: "rejected", reason: { code: "unavailable" } });
    // Even a short wait allows 5.5 seconds for the first response.
    expect(performance.now() - started).toBeLessThan(5500 + 1800);
    await server.restart();
    const watch = await another();
    for (const name of ["a", "b", "c"])
      await vi.waitFor(async () => {
        const lease = await watch.tryAcquire(name, { ttlMs: 500 });
        expect(lease).not.toBeNull();
      }, 8000);
    // Delayed acquires leave no lease behind.
    await vi.waitFor(async () => {
      for (const name of ["a", "b", "c"])
        expect(await watch.inspect(name)).toMatchObject({ held: false, waiting: 0 });
    }, 8000);
  });

  test("the holder keeps its lease and the waiter stays queued after their connections drop", async () => {
    const lease = await locks.acquire("cut", { ttlMs: 3000, renew: true });
    const theirs = await another();
    const waiting = theirs.acquire("cut", { waitMs: 20_000 });
    await vi.waitFor(async () => expect((await locks.inspect("cut")).waiting).toBe(1), 5000);
    for (const type of ["normal", "pubsub", "normal"] as const) {
      await kill(type);
      await vi.waitFor(async () => expect(await lease.extend()).toBeGreaterThan(0), 3000);
    }
    expect((await locks.inspect("cut")).waiting).toBe(1);
    expect(await lease.release()).toBe("released");
    const next = await waiting;
    expect(next.fence).toBeGreaterThan(lease.fence);
    expect(events.filter(({ type }) => type === "lost")).toEqual([]);
  });
});

/** Counts the sockets that keep this process alive. */
const referencedSockets = () =>
  process.getActiveResourcesInfo().filter((kind) => kind === "TCPSocketWrap").length;

describe.each(Object.entries(makers))("the subscriber connection of %s", (_, make) => {
  if (!realRedis()) return;
  const clients = testClients();
  let server: RedisServer;
  let admin: Redis;
  let store: Store;
  beforeAll(async () => {
    server = await startRedisServer();
    admin = clients.ioredis(server);
    store = await make(clients, server);
  });
  afterAll(() => server?.stop());

  const untilSubscribers = (count: number) =>
    vi.waitFor(async () => {
      const list = String(await admin.call("CLIENT", "LIST", "TYPE", "pubsub"));
      expect(list.split("\n").filter(Boolean)).toHaveLength(count);
    }, 5000);
  const subscribe = (channel: string, heard: string[], stop: AbortController) =>
    store.subscribe?.(channel, (message) => heard.push(message), stop.signal) as Promise<{
      closed: Promise<void>;
    }>;

  test("is shared by all waiters and closed after the last one", async () => {
    const locks = createLocks({ store });
    const holder = await createLocks({ store: await make(clients, server) }).acquire("one");
    const waiting = Array.from({ length: 5 }, () => locks.request("one", () => {}));
    await vi.waitFor(async () => expect((await locks.inspect("one")).waiting).toBe(5), 5000);
    const latch = locks.latch("two", { count: 1, keepMs: 3_600_000 });
    const opening = latch.wait();
    await untilSubscribers(1);
    await holder.release();
    await Promise.all(waiting);
    await latch.countDown();
    await opening;
    await untilSubscribers(0);
  });

  test("delivers each message once to each subscription on its channel", async () => {
    const [first, second, other] = [[], [], []] as string[][];
    const stops = [new AbortController(), new AbortController(), new AbortController()] as const;
    await subscribe("a", first as string[], stops[0]);
    await subscribe("a", second as string[], stops[1]);
    await subscribe("b", other as string[], stops[2]);
    await admin.publish("a", "1");
    await admin.publish("b", "2");
    await vi.waitFor(() => expect([first, second, other]).toEqual([["1"], ["1"], ["2"]]), 5000);
    stops[0].abort();
    await admin.publish("a", "3");
    await vi.waitFor(() => expect([first, second]).toEqual([["1"], ["1", "3"]]), 5000);
    stops[1].abort();
    await vi.waitFor(async () => expect(await admin.publish("a", "nobody")).toBe(0), 5000);
    expect(await admin.publish("b", "4")).toBe(1);
    // Unsubscribing races with a new subscription to the same channel.
    const [third, fourth] = [new AbortController(), new AbortController()];
    await subscribe("a", [], third);
    third.abort();
    await subscribe("a", first as string[], fourth);
    await admin.publish("a", "5");
    await vi.waitFor(() => expect(first).toEqual(["1", "5"]), 5000);
    for (const stop of [fourth, stops[2]]) stop.abort();
    await untilSubscribers(0);
  });

  test("does not keep the process alive", async () => {
    const stop = new AbortController();
    const before = referencedSockets();
    await subscribe("quiet", [], stop);
    await untilSubscribers(1);
    expect(referencedSockets()).toBe(before);
    stop.abort();
    await untilSubscribers(0);
  });

  test("ends all subscriptions if it drops, and reconnects on the next subscribe", async () => {
    const stop = new AbortController();
    const heard: string[] = [];
    const [{ closed }, another] = await Promise.all([
      subscribe("cut", heard, stop),
      subscribe("cut too", [], stop),
    ]);
    await admin.call("CLIENT", "KILL", "TYPE", "pubsub");
    await Promise.all([closed, another.closed]);
    await admin.publish("cut", "missed");
    const again = new AbortController();
    await subscribe("cut", heard, again);
    await admin.publish("cut", "heard");
    await vi.waitFor(() => expect(heard).toEqual(["heard"]), 5000);
    again.abort();
    await untilSubscribers(0);
  });

  test("rejects and discards a subscription that's aborted while connecting", async () => {
    const stop = new AbortController();
    const opening = subscribe("early", [], stop);
    stop.abort();
    await expect(opening).rejects.toMatchObject({ code: "unavailable" });
    await subscribe("after", [], new AbortController());
    await vi.waitFor(async () => expect(await admin.pubsub("CHANNELS")).toEqual(["after"]), 5000);
  });
});
