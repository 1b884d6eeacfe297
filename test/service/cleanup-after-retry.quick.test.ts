import { describe, expect, it } from "vitest";
import { sleep } from "../support/virtual-time/sleep.ts";
import { clientOf, dropRequest, healthyLink, type Instance, useVirtualService } from "./virtual-service.ts";

const { startInstance } = useVirtualService();
const [attemptId, owner] = ["attempt-of-mine", "owner-of-mine"];
/** Longer than the service's backoff between cancels, in virtual time. */
const CLEANUP_MS = 6000;

/** Each database executes the first command for the lock, and is unreachable from then on. */
function cutAfterFirstCommand(instance: Instance): void {
  const reachedNodes = new Set<number>();
  instance.link = async ({ node, body, deliver }) => {
    if (body.includes("{a}") && !reachedNodes.has(node)) {
      reachedNodes.add(node);
      await deliver();
    }
    return dropRequest();
  };
}

describe.each(["one database", "a quorum"] as const)("P4 the service's cleanup on %s", (store) => {
  const bodies = [{ attemptId }, { owner }, { attemptId, owner }].flatMap((identity) =>
    [0, 500].map((waitMs) => ({ ...identity, waitMs })),
  );

  it.each(bodies)("spares the lease that a retry of %j received", async (body) => {
    const [failing, healthy] = [await startInstance(store), await startInstance(store)];
    cutAfterFirstCommand(failing);
    expect(await failing.post("locks/a/acquire", body)).toMatchObject({ status: 503 });
    expect(await healthy.post("locks/a/acquire", body)).toMatchObject({ status: 200 });
    failing.link = healthyLink;
    await sleep(CLEANUP_MS);
    expect(await clientOf(healthy).tryAcquire("a")).toBeNull();
  });

  it("leaves a failed request's lease for its owner to withdraw", async () => {
    const service = await startInstance(store);
    const body = { attemptId, owner, waitMs: 0 };
    cutAfterFirstCommand(service);
    expect(await service.post("locks/a/acquire", body)).toMatchObject({ status: 503 });
    service.link = healthyLink;
    await sleep(CLEANUP_MS);
    expect(await service.post("locks/a/withdraw", body)).toMatchObject({ status: 204 });
    expect(await clientOf(service).tryAcquire("a")).not.toBeNull();
  });
});

describe("the service's cleanup for a caller that chose its owner", () => {
  const start = async () =>
    [await startInstance("one database"), await startInstance("one database")] as const;

  it("ends a reservation that was made as the wait timed out", async () => {
    const [slow, healthy] = await start();
    const holder = await clientOf(healthy).acquire("a");
    slow.link = ({ deliver }) => sleep(200).then(deliver);
    const body = { attemptId, owner, waitMs: 1000, claimMs: 10_000 };
    expect(await slow.post("locks/a/acquire", body)).toMatchObject({ status: 409 });
    await holder.release();
    expect(await clientOf(healthy).tryAcquire("a")).toBeNull();
    await sleep(1000);
    expect(await clientOf(healthy).tryAcquire("a")).not.toBeNull();
  });

  it("spares a retry's locks if a multi-lock wait fails in an outage", async () => {
    const [failing, healthy] = await start();
    const holder = await clientOf(healthy).acquire("b");
    let isDown = false;
    failing.link = ({ body, deliver }) => {
      isDown ||= body.includes("{b}") && body.includes('"wait"');
      return isDown ? dropRequest() : deliver();
    };
    const body = { names: ["a", "b"], attemptId, owner, waitMs: 1000 };
    expect(await failing.post("leases/acquire", body)).toMatchObject({ status: 503 });
    await holder.release();
    expect(await healthy.post("leases/acquire", body)).toMatchObject({ status: 200 });
    failing.link = healthyLink;
    await sleep(CLEANUP_MS);
    for (const name of body.names) expect(await clientOf(healthy).tryAcquire(name)).toBeNull();
  });

  it("has the client withdraw a lease that a late command acquired after `held`", async () => {
    const [service, healthy] = await start();
    const holder = await clientOf(healthy).acquire("a");
    let deliverLate: (() => Promise<Response>) | undefined;
    service.link = async ({ body, deliver }) => {
      if (!body.includes('"try"')) return deliver();
      if (!deliverLate) {
        deliverLate = deliver;
        return dropRequest();
      }
      const response = await deliver();
      await holder.release();
      await deliverLate();
      return response;
    };
    expect(await clientOf(service).tryAcquire("a")).toBeNull();
    await sleep(CLEANUP_MS);
    expect(await clientOf(healthy).tryAcquire("a")).not.toBeNull();
  });
});

it("closing a client that couldn't confirm its reservation spares a retry's lease", async () => {
  const service = await startInstance("one database");
  const holder = await clientOf(service).acquire("a");
  let canAcquire = true;
  const first = clientOf({
    fetch: (request) =>
      canAcquire || !request.url.endsWith("/acquire") ? service.fetch(request) : dropRequest(),
  });
  const firstCall = first.acquire("a", { attemptId }).catch(() => null);
  await sleep(1000);
  canAcquire = false;
  await holder.release();
  await sleep(100);
  await clientOf(service).acquire("a", { attemptId });
  await first.close();
  expect(await firstCall).toBeNull();
  expect(await clientOf(service).tryAcquire("a")).toBeNull();
});

it("releaseAll releases a short lease that came from a wake-up once it has been extended", async () => {
  const service = await startInstance("one database");
  const holder = await clientOf(service).acquire("a");
  const client = clientOf(service);
  const pendingLease = client.acquire("a", { attemptId, ttlMs: 2000 });
  await sleep(1000);
  await holder.release();
  await (await pendingLease).extend(30_000);
  // A withdrawal would spare the lease once it's adopted.
  await clientOf(service).acquire("a", { attemptId });
  await client.releaseAll();
  expect(await clientOf(service).tryAcquire("a")).not.toBeNull();
});
