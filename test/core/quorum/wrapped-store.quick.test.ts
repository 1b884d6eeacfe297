import { describe, expect, it } from "vitest";
import type { FetchFault } from "../../../packages/dev/testing/index.ts";
import { createLocks, type Store } from "../../../packages/sdk/core/index.ts";
import { withAttemptId } from "../../support/multi-lock-attempt-id.ts";
import { sleep } from "../../support/virtual-time/sleep.ts";
import { DOWN, MAX_TTL_MS, useVirtualQuorum } from "./support/virtual-quorum.ts";

// A wrapper that has only `run` hides the quorum's commands, so every argument and reply is translated separately.

const { connect, singleNode } = useVirtualQuorum();

describe.each<[string, (store: Store) => Store]>([
  ["a quorum store", (store) => store],
  ["a quorum store behind a wrapper that has only run()", ({ run }) => ({ run })],
])("%s", (_, wrap) => {
  const client = (faultByNode?: Record<number, FetchFault>) =>
    createLocks({ store: wrap(connect(faultByNode).store) });

  it("holds every lock for its TTL and lock delay", async () => {
    const options = { ttlMs: 5000, lockDelayMs: 3000 };
    const leases = [await client().acquire("a", options), await client().acquireAll(["b", "c"], options)];
    for (const lease of leases) expect(lease.remainingMs()).toBeLessThan(5000);
    await sleep(7500);
    for (const name of ["a", "b", "c"]) expect(await client().tryAcquire(name)).toBeNull();
    await expect(client().acquireAll(["c", "d"], { waitMs: 0 })).rejects.toMatchObject({ code: "timeout" });
    await sleep(1000);
    for (const name of ["a", "b", "c"]) expect(await client().tryAcquire(name)).not.toBeNull();
  });

  it("rejects a lease that would outlast maxTtlMs, counting its lock delay", async () => {
    const acquire = (lockDelayMs: number) => client().acquire("a", { ttlMs: MAX_TTL_MS - 1000, lockDelayMs });
    await expect(acquire(1001)).rejects.toThrow("maxTtlMs");
    await acquire(1000);
  });

  it.each([{}, { 2: DOWN }])("grants multiple locks after a wait (faults: %j)", async (faultByNode) => {
    await client().acquire("b", { ttlMs: 2000 });
    const lease = await client(faultByNode).acquireAll(["a", "b"]);
    expect(await lease.extend()).toBeGreaterThan(0);
  });

  it("extends every lock of a lease", async () => {
    await (await client().acquireAll(["a", "b"], { ttlMs: 1000 })).extend(10_000);
    await sleep(9000);
    for (const name of ["a", "b"]) expect(await client().tryAcquire(name)).toBeNull();
  });

  it("force-releases a lease only if it has the given fencing token, and then reports it as lost", async () => {
    const first = await client().acquire("a");
    await first.release();
    const second = await client().acquire("a");
    expect(await client().forceRelease("a", { fence: first.fence })).toBe(false);
    expect(await client().forceRelease("a", { fence: second.fence })).toBe(true);
    expect(await second.release()).toBe("lost");
  });

  it("doesn't grant locks again to an attempt that has released them", async () => {
    const options = { attemptId: "order-42" };
    for (const acquire of [
      () => client().acquire("a", options),
      () => client().acquireAll(["b", "c"], withAttemptId(options.attemptId)),
    ]) {
      await (await acquire()).release();
      await expect(acquire()).rejects.toMatchObject({ code: "attempt-ended" });
    }
  });

  it("withdraws a vote whose reply never arrived, whether the lock was busy or the call was aborted", async () => {
    const noReply: FetchFault = { action: "hang", afterExecuting: true };
    await client().acquire("loads-the-vote-script");
    await client({ 2: DOWN }).acquire("a");
    expect(await client({ 2: noReply }).tryAcquire("a")).toBeNull();
    const controller = new AbortController();
    const acquiring = client({ 1: noReply, 2: noReply }).acquireAll(["b", "c"], {
      signal: controller.signal,
    });
    await sleep(100);
    expect(await singleNode(2).inspect("b")).toMatchObject({ held: true });
    controller.abort(new Error("enough"));
    await expect(acquiring).rejects.toThrow("enough");
    await sleep(3000);
    for (const name of ["a", "b", "c"])
      expect(await singleNode(2).inspect(name)).toMatchObject({ name, held: false });
  });
});
