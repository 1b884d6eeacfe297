import { describe, expect, it, vi } from "vitest";
import { realRedis } from "../../packages/dev/testing/node/index.ts";
import { createGuard, type Locks } from "../../packages/sdk/core/index.ts";
import { startChaosFixture } from "./support/redis-gateway-proxy-fixture.ts";
import { startClientProcess } from "./support/start-client-process.ts";

const PATIENCE = { timeout: 15_000, interval: 20 };
const WAIT_MS = 60_000;
/** Lets a live waiter confirm its reservation on a busy machine. */
const CLAIM_MS = 1000;
/** Maximum poll delay on a busy machine. */
const LATE_MS = 2000;

function untilWaiting(locks: Locks, name: string, count: number): Promise<void> {
  return vi.waitFor(async () => expect((await locks.inspect(name)).waiting).toBe(count), PATIENCE);
}

/** Fencing tokens are acquisition timestamps in microseconds, by the server's clock. */
function msBetween(earlier: number, later: number): number {
  return (later - earlier) / 1000;
}

describe.skipIf(!realRedis())("a client process is frozen (SIGSTOP)", () => {
  it("P5 a holder that resumes after its lease expired sees the loss immediately, and a guard rejects its write", async () => {
    await using scene = await startChaosFixture();
    await using sleeper = await startClientProcess(scene.url);
    await sleeper.call("acquire", "frozen", { ttlMs: 2000, renew: true });
    await sleeper.freeze();

    const next = await scene.client().locks.acquire("frozen", { waitMs: WAIT_MS });
    await createGuard({ store: scene.store() }).set("data", "next", { fence: next.fence });
    // The frozen process handles these requests after resuming.
    const [look, write] = [sleeper.call("look"), sleeper.call("write", "data", "late")];
    sleeper.thaw();

    expect(await look).toEqual({ aborted: true, remainingMs: 0 });
    expect(await write).toBe("stale");
    expect(await sleeper.call("release")).toBe("expired");
    expect(await next.release()).toBe("released");
  });

  it("P7 a frozen waiter delays the next waiter by claimMs, and rejoins the queue when it resumes", async () => {
    await using scene = await startChaosFixture();
    await using sleeper = await startClientProcess(scene.url);
    const { locks } = scene.client();
    const lease = await locks.acquire("frozen");
    const turn = sleeper.call("acquire", "frozen", { waitMs: WAIT_MS, claimMs: CLAIM_MS });
    await vi.waitFor(async () => expect(await scene.redis.pubsub("CHANNELS")).toHaveLength(1), PATIENCE);
    const behind = scene.client().locks.acquire("frozen", { waitMs: WAIT_MS });
    await untilWaiting(locks, "frozen", 2);

    await sleeper.freeze();
    await lease.release();
    const { lastFence: reserved } = await locks.inspect("frozen");
    const next = await behind;
    expect(msBetween(reserved, next.fence)).toBeGreaterThanOrEqual(CLAIM_MS - 1);
    expect(msBetween(reserved, next.fence)).toBeLessThan(CLAIM_MS + LATE_MS);

    sleeper.thaw();
    await untilWaiting(locks, "frozen", 1);
    await next.release();
    expect((await turn).fence).toBeGreaterThan(next.fence);
  });
});

describe.skipIf(!realRedis())("a client process is killed (SIGKILL)", () => {
  it("a lease acquired after waiting keeps its full ttlMs after the process dies", async () => {
    await using scene = await startChaosFixture();
    await using client = await startClientProcess(scene.url);
    const { locks } = scene.client();
    const lease = await locks.acquire("migrate");
    const turn = client.call("acquire", "migrate", { ttlMs: 600_000, waitMs: WAIT_MS });
    await untilWaiting(locks, "migrate", 1);
    await lease.release();
    await turn;
    await client.kill();

    const [holder] = (await locks.inspect("migrate")).holders;
    expect((holder?.expiresAt ?? 0) - Date.now()).toBeGreaterThan(500_000);
  });

  it("P7 a dead holder and 50 dead waiters delay the next client by about the TTL plus twice claimMs at most", async () => {
    await using scene = await startChaosFixture();
    await using crowd = await startClientProcess(scene.url);
    const { locks } = scene.client();
    await crowd.call("acquire", "deserted", { ttlMs: 3000, renew: true });
    for (let i = 0; i < 50; i++)
      void crowd.call("acquire", "deserted", { waitMs: WAIT_MS, claimMs: CLAIM_MS });
    await untilWaiting(locks, "deserted", 50);
    const turn = scene.client().locks.acquire("deserted", { waitMs: WAIT_MS, claimMs: CLAIM_MS });
    await untilWaiting(locks, "deserted", 51);
    await crowd.kill();
    const [dead] = (await locks.inspect("deserted")).holders;

    const lateMs = (await turn).fence / 1000 - (dead?.expiresAt ?? 0);
    expect(lateMs).toBeLessThan(2 * CLAIM_MS + LATE_MS);
  });

  it("P4 a lock whose acquire reply never reached the client is free again after its TTL", async () => {
    const ttlMs = 3000;
    await using scene = await startChaosFixture();
    await using client = await startClientProcess(scene.url);
    await client.call("acquire", "loads the script", {});
    scene.gatewayProxy.stall("down");
    void client.call("acquire", "unheard", { ttlMs });
    await vi.waitFor(async () => expect(await scene.redis.exists("holdfast:{unheard}")).toBe(1), PATIENCE);
    await client.kill();
    const killedAt = Date.now();
    scene.gatewayProxy.resume();

    const lease = await scene.client().locks.acquire("unheard", { waitMs: WAIT_MS });
    expect(lease.fence / 1000 - killedAt).toBeLessThan(ttlMs + LATE_MS);
  });
});
