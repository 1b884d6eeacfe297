import { expect, it } from "vitest";
import { onEveryEngine } from "../support/fixture.ts";
import { expectUsageRejection } from "../support/invalid-argument-assertions.ts";

onEveryEngine("P12 leases", (f) => {
  it('duplicate release() calls all return "released", and share one request', async () => {
    const { locks, network } = await f.warmClient();
    const lease = await locks.acquire(f.name());
    network.clear();
    expect(await Promise.all([lease.release(), lease.release()])).toEqual(["released", "released"]);
    expect(await lease.release()).toBe("released");
    await lease[Symbol.asyncDispose]();
    expect(network.requests).toHaveLength(1);
  });

  it("extend() after release() rejects with invalid-argument without sending a request", async () => {
    const { locks, network } = f.client();
    const lease = await locks.acquire(f.name());
    await lease.release();
    network.clear();
    await expectUsageRejection(() => lease.extend(), /released; acquire again/);
    expect(network.requests).toEqual([]);
  });

  it('extend() on a lease known to be lost rejects with code "lost" without sending a request', async () => {
    const { locks, network } = f.client();
    const name = f.name();
    const lease = await locks.acquire(name);
    await f.client().locks.forceRelease(name);
    await expect(lease.extend()).rejects.toMatchObject({ code: "lost", reason: "taken" });
    network.clear();
    await expect(lease.extend()).rejects.toMatchObject({ code: "lost", reason: "taken" });
    expect(await lease.release()).toBe("lost");
    expect(network.requests).toEqual([]);
  });

  it("adopt() sends no request, and remainingMs() is 0 until the lease is extended", async () => {
    const names = [f.name(), f.name()];
    const lease = await f.client().locks.acquireAll(names, { metadata: { job: [1] } });
    const { locks, network } = f.client();
    // A newer version may add fields.
    const adopted = locks.adopt({ ...JSON.parse(JSON.stringify(lease.handOver())), region: "eu" });
    expect(network.requests).toEqual([]);
    expect(adopted.remainingMs()).toBe(0);
    expect(adopted).toMatchObject({ names: lease.names, fence: lease.fence, metadata: { job: [1] } });
    expect(adopted.handOver()).toMatchObject({ ...lease.handOver(), expiresAt: expect.any(Number) });
    expect(await adopted.extend()).toBeGreaterThan(0);
    expect(await adopted.release()).toBe("released");
    // All the locks are free again.
    await locks.acquireAll(names, { waitMs: 0 });
  });
});
