import { describe, expect, it, vi } from "vitest";
import { realRedis } from "../../packages/dev/testing/node/index.ts";
import { EventOrder } from "../support/event-order.ts";
import { HoldRecorder, startLoad } from "./support/lock-load-generator.ts";
import { type ChaosFixture, startChaosFixture } from "./support/redis-gateway-proxy-fixture.ts";

type Strike = (scene: ChaosFixture) => unknown;

describe.skipIf(!realRedis())("the server or network stalls for longer than the lease TTL", () => {
  /** Long enough for two clients to join the queue on a busy machine. */
  const TTL_MS = 4000;
  const PATIENCE = { timeout: TTL_MS, interval: 20 };
  const goOn: Strike = ({ gatewayProxy: toGateway }) => toGateway.resume();

  // These mostly wait, so run them concurrently.
  it.concurrent.each<[string, Strike, Strike]>([
    [
      "redis-server is frozen (SIGSTOP)",
      ({ server }) => server.kill("SIGSTOP"),
      ({ server }) => server.kill("SIGCONT"),
    ],
    ["requests do not arrive", ({ gatewayProxy: toGateway }) => toGateway.stall("up"), goOn],
    ["replies do not arrive", ({ gatewayProxy: toGateway }) => toGateway.stall("down"), goOn],
  ])(
    "P1 P5 if %s, the holder is notified before expiry, holders never overlap, and waiters get the lock",
    async (_, stop, resume) => {
      await using scene = await startChaosFixture();
      const holder = scene.client();
      const holds = new HoldRecorder();
      const lease = await holder.locks.acquire("stopped", { ttlMs: TTL_MS });
      const asked = vi.fn(fetch);
      const turns: Promise<number>[] = [];
      for (const waiting of [1, 2]) {
        const { locks } = scene.client({ fetch: asked });
        const options = { ttlMs: 9000, waitMs: 15_000 };
        const turn = locks.request("stopped", options, (lease) =>
          holds.during(lease, async () => lease.fence),
        );
        // Failures are reported when this is awaited at the end.
        turn.catch(() => {});
        turns.push(turn);
        await vi.waitFor(
          async () => expect((await holder.locks.inspect("stopped")).waiting).toBe(waiting),
          PATIENCE,
        );
      }

      await stop(scene);
      asked.mockClear();
      const order = new EventOrder();
      lease.signal.addEventListener("abort", () => order.record("told"));
      // The fencing token is the server's acquisition timestamp, and all processes share one clock.
      const expiry = order.after(lease.fence / 1000 + TTL_MS - Date.now(), "true expiry");
      await holds.during(lease, () => expiry);
      expect(order.events).toEqual(["told", "true expiry"]);
      // Another client tries to acquire the lock meanwhile.
      await vi.waitFor(() => expect(asked).toHaveBeenCalled(), 5000);
      await resume(scene);

      const fences = [lease.fence, ...(await Promise.all(turns))];
      holds.expectExclusive();
      expect(fences).toEqual(fences.toSorted((a, b) => a - b));
      expect(await lease.release()).toBe("expired");
    },
  );
});

describe.skipIf(!realRedis())("connections break under load", () => {
  it.each<[string, Strike]>([
    ["redis-server drops command connections", ({ redis }) => redis.client("KILL", "TYPE", "normal")],
    ["redis-server drops pub/sub connections", ({ redis }) => redis.client("KILL", "TYPE", "pubsub")],
    ["clients are disconnected from the gateway", ({ gatewayProxy: toGateway }) => toGateway.cut()],
  ])("P1 P3 if %s, every client gets the lock and holders never overlap", async (_, strike) => {
    await using scene = await startChaosFixture();
    const clients = Array.from({ length: 5 }, () => scene.client());
    await using load = startLoad(clients, "broken");
    let broken = 0;
    for (let strikes = 0; strikes < 8; strikes++) {
      await load.more(6);
      broken += Number((await strike(scene)) ?? 1);
    }
    await load.more(10);
    await load.stop();
    expect(broken).toBeGreaterThanOrEqual(8);
    expect(load.failures).toEqual([]);
    load.holds.expectExclusive();
    for (const { events } of clients)
      expect(events.filter(({ type }) => type === "acquired")).not.toEqual([]);
  });
});

describe.skipIf(!realRedis())("redis-server crashes", () => {
  it("P1 with appendfsync always, holders never overlap even if Redis crashes during every third lease", async () => {
    await using scene = await startChaosFixture(["--appendonly", "yes", "--appendfsync", "always"]);
    const onlooker = scene.client();
    let grants = 0;
    const refused: boolean[] = [];
    const clients = Array.from({ length: 4 }, () => scene.client());
    await using load = startLoad(clients, "synced", async () => {
      if (++grants % 3 !== 0) return;
      await scene.server.kill();
      await scene.server.restart();
      // The other clients also poll, but only this response tells the test that the server is back.
      refused.push((await onlooker.locks.tryAcquire("synced")) === null);
    });
    await load.more(25);
    await load.stop();

    expect(refused.length).toBeGreaterThanOrEqual(8);
    expect(refused).not.toContain(false);
    load.holds.expectExclusive();
    // The outage may fail a wait with `unavailable`.
    expect(load.failures.filter((code) => code !== "unavailable")).toEqual([]);
  });
});
