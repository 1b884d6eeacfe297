import { expect, it } from "vitest";
import { storeConnection } from "../../../packages/sdk/core/commands/index.ts";
import { createLocks, quorumStore } from "../../../packages/sdk/core/index.ts";
import { HOUR_MS, LATCH, MINUTE_MS } from "./inputs.ts";
import { forEachFixture, skipTime } from "./open-fixture.ts";

forEachFixture("mutexes", "mutexes", (f) => {
  it("a held lock excludes others until its adopted lease is extended and released", async () => {
    const { held } = f.expected;
    expect(await f.locks.tryAcquire("held")).toBeNull();
    const { holders } = await f.locks.inspect("held");
    expect(holders).toMatchObject([{ fence: held.fence, metadata: { by: "ada lovelace" } }]);
    const lease = f.locks.adopt(held);
    expect(await lease.extend(2 * HOUR_MS)).toBeGreaterThan(HOUR_MS);
    expect(await lease.release()).toBe("released");
    expect((await f.locks.tryAcquire("held"))?.fence).toBeGreaterThan(held.fence);
  });

  it("an acquireAll lease holds each of its locks until it's released", async () => {
    for (const name of ["left", "right"]) expect(await f.locks.tryAcquire(name)).toBeNull();
    expect(await f.locks.adopt(f.expected.pair).release()).toBe("released");
    for (const name of ["left", "right"]) expect(await f.locks.tryAcquire(name)).not.toBeNull();
  });

  it("fencing tokens increase even if the clock has moved backward", async () => {
    skipTime(-HOUR_MS);
    expect((await f.locks.tryAcquire("released"))?.fence).toBeGreaterThan(f.expected.releasedFence);
  });

  it("an expired lease blocks its lock until its lock-delay ends", async () => {
    expect(await f.locks.tryAcquire("delayed")).toBeNull();
    skipTime(MINUTE_MS);
    expect(await f.locks.tryAcquire("delayed")).not.toBeNull();
  });
});

forEachFixture("renewedMutex", "a renewed lease", (f) => {
  it("inspect reports when it was renewed", async () => {
    const { holders } = await f.locks.inspect("held");
    expect(holders).toMatchObject([{ renewedAt: expect.closeTo(f.expected.renewedAt, -1) }]);
  });
});

forEachFixture("leaseMarks", "lease marks", (f) => {
  async function cancelFirstCalls(): Promise<void> {
    const { commands } = storeConnection(f.store, "holdfast");
    const terms = { ttlMs: 0, metadata: "", lockDelayMs: 0, claimMs: 0, placeMs: 0, nonce: "-" };
    for (const [name, owner] of Object.entries(f.expected.owners)) {
      const target = { name, kind: "mutex", capacity: 1, weight: 1, mode: "exclusive" } as const;
      await commands.takeBack([target], { attempt: "order-42", owner }, { ...terms, channel: undefined }, {});
    }
  }

  it("canceling an attempt ends its lease only if no other call has received it", async () => {
    await cancelFirstCalls();
    expect(await f.locks.tryAcquire("shared")).toBeNull();
    expect(await f.locks.tryAcquire("alone")).not.toBeNull();
  });

  it("a mark still counts after an earlier build has listed an ended attempt in front of it", async () => {
    const key = "holdfast:{shared}";
    const [front, back] = String(await f.command("GET", key)).split(" +");
    await f.command("SET", key, `${front} ended-attempt,+${back}`, "KEEPTTL");
    await cancelFirstCalls();
    expect(await f.locks.tryAcquire("shared")).toBeNull();
  });
});

forEachFixture("latch", "a latch", (f) => {
  it("keeps its count, and ignores an attempt that it has already counted", async () => {
    const latch = f.locks.latch("gate", LATCH);
    expect(await latch.countDown(1, { attemptId: "delivery-1" })).toBe(f.expected.remaining);
    expect(await latch.countDown(1, { attemptId: "delivery-2" })).toBe(f.expected.remaining - 1);
  });
});

forEachFixture("quorum", "a quorum", (f) => {
  it("its servers keep voting, and its lock stays held until the adopted lease is released", async () => {
    // These servers aren't the recorded processes, which would otherwise count as a restart that lost writes.
    const store = quorumStore(f.stores, { restarts: "durable" });
    const locks = createLocks({ store });
    expect((await store.health("holdfast")).map(({ state }) => state)).toEqual(Array(3).fill("voting"));
    expect(await locks.tryAcquire("held")).toBeNull();
    const lease = locks.adopt(f.expected.lease);
    expect(await lease.extend()).toBeGreaterThan(0);
    expect(await lease.release()).toBe("released");
    expect((await locks.acquire("held")).fence).toBeGreaterThan(f.expected.lease.fence);
  });
});

forEachFixture("raisedVotes", "a quorum's votes, after a write-back raised them", (f) => {
  const { lease, raisedFence } = f.expected;
  const connect = () => storeConnection(quorumStore(f.stores, { restarts: "durable" }), "holdfast").commands;

  it("are extended for the token that they were cast with, but not for a lower one", async () => {
    const extend = async (fence: number) =>
      (await connect().extend([{ ...lease, ttlMs: 30_000, fence }], {}))[0];
    expect(raisedFence).toBeGreaterThan(lease.fence);
    for (const store of f.stores)
      expect((await createLocks({ store }).inspect("held")).holders).toMatchObject([{ fence: raisedFence }]);
    expect(await extend(lease.fence)).toBeGreaterThan(0);
    // An extension adopts the votes, and adopted votes accept any lower token.
    await f.reload();
    expect(await extend(lease.fence - 1)).toBe(0);
  });
});
