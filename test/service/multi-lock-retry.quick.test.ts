import { describe, expect, it } from "vitest";
import { sleep } from "../support/virtual-time/sleep.ts";
import { expectLeaseToSurvive, IDENTITIES, OVERLAPS } from "./overlapping-requests.ts";
import { clientOf, dropRequest, healthyLink, type Instance, useVirtualService } from "./virtual-service.ts";

const { startInstance } = useVirtualService();
const names = ["a", "b"];
const [attemptId, owner] = ["attempt-of-mine", "owner-of-mine"];

async function isFree(service: Instance, name: string): Promise<boolean> {
  const lease = await clientOf(service).tryAcquire(name);
  await lease?.release();
  return lease !== null;
}

describe.each(["one database", "a cluster", "a quorum"] as const)("a multi-lock timeout on %s", (store) => {
  it.each(OVERLAPS)("P1 spares the lease that another request returned: %j", async (overlap) => {
    await expectLeaseToSurvive(await startInstance(store), await startInstance(store), overlap);
  });
});

describe.each(["one database", "a cluster"] as const)("a multi-lock request on %s", (store) => {
  it.each(IDENTITIES)("blocks its locks for two seconds at most after a timeout: %j", async (identity) => {
    const service = await startInstance(store);
    const holder = await clientOf(service).acquire("b");
    await clientOf(service).acquire("c");
    const body = { names: [...names, "c"], ...identity, waitMs: 10_000, ttlMs: 600_000, lockDelayMs: 60_000 };
    const response = service.post("leases/acquire", body);
    await sleep(9000);
    expect(await isFree(service, "a")).toBe(false);
    await holder.release();
    expect(await response).toMatchObject({ status: 409 });
    await sleep(2050);
    for (const name of names) expect(await isFree(service, name)).toBe(true);
  });

  it.each([{}, ...IDENTITIES])("survives an outage right after each grant: %j", async (identity) => {
    const service = await startInstance(store);
    const rival = clientOf(await startInstance(store));
    const holders = [await rival.acquire("b"), await rival.acquire("c")];
    const response = service.post("leases/acquire", { names: [...names, "c"], ...identity, waitMs: 20_000 });
    for (const holder of holders) {
      await sleep(400);
      service.link = dropRequest;
      await sleep(3000);
      service.link = healthyLink;
      await sleep(3000);
      await holder.release();
    }
    expect(await response).toMatchObject({ status: 200 });
  });

  it.each([{}, { owner }])("waits for a busy lock over a 1.1-second round trip: %j", async (identity) => {
    const service = await startInstance(store);
    const holder = await clientOf(await startInstance(store)).acquire("b");
    service.link = ({ deliver }) => sleep(1100).then(deliver);
    const response = service.post("leases/acquire", { names: [...names, "c"], ...identity, waitMs: 25_000 });
    await sleep(12_000);
    await holder.release();
    expect(await response).toMatchObject({ status: 200 });
  });

  it.each([1000, 20_000])("gets its full ttlMs of %i and its lock-delay after a wait", async (ttlMs) => {
    const service = await startInstance(store);
    const holder = await clientOf(service).acquire("b");
    const response = service.post("leases/acquire", { names, owner, ttlMs, lockDelayMs: 5000 });
    await sleep(8000);
    await holder.release();
    expect((await response).json.lease.remainingMs).toBeGreaterThan(ttlMs * 0.9);
    await sleep(ttlMs + 4500);
    for (const name of names) expect(await isFree(service, name)).toBe(false);
    await sleep(1000);
    for (const name of names) expect(await isFree(service, name)).toBe(true);
  });

  it.each([
    { retryOwner: owner, isFreed: true },
    { retryOwner: "another-owner", isFreed: false },
  ])("can be withdrawn unless another owner has its lease: %j", async ({ retryOwner, isFreed }) => {
    const service = await startInstance(store);
    const holder = await clientOf(service).acquire("b");
    const body = { names, attemptId, owner };
    await Promise.all([service.post("leases/acquire", body), sleep(500).then(() => holder.release())]);
    expect(await service.post("leases/acquire", { ...body, owner: retryOwner })).toMatchObject({
      status: 200,
    });
    expect(await service.post("leases/withdraw", body)).toMatchObject({ status: 204 });
    for (const name of names) expect(await isFree(service, name)).toBe(isFreed);
  });

  it("leaves nothing held if it comes from the client and finds a lock busy", async () => {
    const service = await startInstance(store);
    await clientOf(service).acquire("b");
    await expect(clientOf(service).acquireAll(names, { waitMs: 0 })).rejects.toMatchObject({
      code: "timeout",
    });
    await sleep(100);
    expect(await isFree(service, "a")).toBe(true);
  });
});

it.each([
  { lockCount: 32, latencyMs: 150, owner },
  { lockCount: 20, latencyMs: 400, owner },
  { lockCount: 8, latencyMs: 400, owner },
  { lockCount: 4, latencyMs: 600, owner },
  { lockCount: 2, latencyMs: 600, owner },
  { lockCount: 4, latencyMs: 1100, owner: undefined },
])("a multi-lock request that doesn't wait outlasts a slow cluster: %j", async (scenario) => {
  const { lockCount, latencyMs, owner } = scenario;
  const service = await startInstance("a cluster");
  service.link = ({ deliver }) => sleep(latencyMs).then(deliver);
  const body = { names: Array.from({ length: lockCount }, (_, i) => `n${i}`), owner, waitMs: 0 };
  expect(await service.post("leases/acquire", body)).toMatchObject({ status: 200 });
});
