import { setTimeout as sleep } from "node:timers/promises";
import { expect, it, vi } from "vitest";
import type { Lease } from "../../../packages/sdk/core/index.ts";
import { onEveryEngine } from "../../support/fixture.ts";
import { ALWAYS } from "../fail-open/outage-and-outcome-helpers.ts";

onEveryEngine("the time that a lease reports", (f) => {
  it("has the same end in expiresAt, its JSON, and a nested lease, however late they're read", async () => {
    const { locks } = f.client();
    const lease = await locks.acquire(f.name(), { ttlMs: 5000 });
    const endsAt = Date.now() + lease.remainingMs();
    const nested = await locks.acquire(lease.name, { within: lease });
    await sleep(2000);
    for (const reported of [
      lease.expiresAt,
      lease.handOver().expiresAt,
      nested.expiresAt,
      Date.now() + nested.remainingMs(),
    ])
      expect(reported).toBeCloseTo(endsAt, -1);
  });

  it("doesn't grow if extend() fails", async () => {
    const { locks, network } = f.client();
    const lease = await locks.acquire(f.name(), { ttlMs: 5000 });
    const { expiresAt } = lease;
    network.fail({ action: "drop-request", ...ALWAYS });
    await expect(lease.extend(60_000)).rejects.toMatchObject({ code: "unavailable" });
    expect(lease.expiresAt).toBe(expiresAt);
  });

  it("is 0 as soon as release() is called, because the lock may be free before the reply arrives", async () => {
    const lease = await f.client().locks.acquire(f.name());
    const released = lease.release();
    expect(lease.remainingMs()).toBe(0);
    await released;
  });

  it("is 0 once update() has released the lock", async () => {
    const change = vi.fn((_value: string | null, _lease: Lease) => "new");
    await f.client().locks.update(f.name(), change);
    expect(change.mock.lastCall?.[1].remainingMs()).toBe(0);
  });

  it("runs out with an abort event, even if an adopted lease has less time left than its JSON suggested", async () => {
    const lease = await f.client().locks.acquire(f.name(), { ttlMs: 5000 });
    await sleep(4700);
    const adopted = f.client().locks.adopt(lease.handOver());
    const onAbort = vi.fn();
    adopted.signal.addEventListener("abort", onAbort);
    await adopted.extend(100);
    await sleep(300);
    expect(onAbort).toHaveBeenCalledOnce();
  });

  it("comes from the lease's own result if its renewal shares a request with a lease on multiple locks", async () => {
    const { locks, network } = await f.warmClient();
    const options = { ttlMs: 3000, renew: true };
    const kept = await locks.acquireAll([f.name(), f.name()], options);
    const taken = await locks.acquire(f.name(), options);
    await f.client().locks.forceRelease(taken.name);
    network.clear();
    await sleep(1200);
    expect(network.requests).toHaveLength(1);
    expect(taken.remainingMs()).toBe(0);
    expect(kept.remainingMs()).toBeGreaterThan(2500);
    await kept.release();
  });
});
