import { expect, it } from "vitest";
import { sleep } from "../support/virtual-time/sleep.ts";
import { clientOf, dropRequest, useVirtualService } from "./virtual-service.ts";

const { startInstance, singleNode } = useVirtualService();

it("P1 a request that repeats a split vote keeps the votes of its retry's lease", async () => {
  const [slow, healthy] = [await startInstance("a quorum"), await startInstance("a quorum")];
  await singleNode(2).acquire("a");
  const startedAt = Date.now();
  slow.link = async ({ node, deliver }) => {
    const delayMs = node === 1 || Date.now() - startedAt > 500 ? 2000 : 150;
    const response = await deliver();
    await sleep(delayMs);
    return response;
  };
  const body = { attemptId: "attempt-of-mine", owner: "owner-of-mine", waitMs: 0 };
  const firstRequest = slow.post("locks/a/acquire", body);
  await sleep(50);
  expect(await healthy.post("locks/a/acquire", body)).toMatchObject({ status: 200 });
  await expect(clientOf(healthy).acquire("a", { waitMs: 8000 })).rejects.toMatchObject({ code: "timeout" });
  await firstRequest;
});

it("waiters get a free lock before their stale votes expire", async () => {
  const service = await startInstance("a quorum");
  const startedAt = Date.now();
  // For a second, each waiter wins one node, the third is unreachable, and withdrawals are lost.
  service.link = async ({ node, body, deliver }) => {
    if (Date.now() - startedAt > 1000) return deliver();
    if (node === 2 || body.includes(',"try",')) return dropRequest();
    if (body.includes(`waiter-${node}`)) await sleep(200);
    return deliver();
  };
  const wait = (metadata: string) => clientOf(service).request("a", { metadata }, () => "ran");
  expect(await Promise.all([wait("waiter-0"), wait("waiter-1")])).toEqual(["ran", "ran"]);
});

it("a released lock is free while one node is distant and another hasn't seen the release", async () => {
  const service = await startInstance("a quorum");
  service.link = async ({ node, body, deliver }) => {
    if (node === 2) await sleep(150);
    if (node === 1 && body.includes(',"final",')) await sleep(400);
    return deliver();
  };
  const client = clientOf(service);
  await client.request("a", () => sleep(1200));
  expect(await client.tryAcquire("a")).not.toBeNull();
});

it("a client can poll a held lock with one attempt ID while a node is down", async () => {
  const service = await startInstance("a quorum");
  service.link = ({ node, deliver }) => (node === 2 ? dropRequest() : deliver());
  const client = clientOf(service);
  const options = { attemptId: "attempt-of-mine" };
  await client.request("a", async () => {
    expect(await client.tryAcquire("a", options)).toBeNull();
    await sleep(1000);
  });
  expect(await client.tryAcquire("a", options)).not.toBeNull();
});

it("a waiter with a stale vote keeps its attempt while a rival holds the lock", async () => {
  const service = await startInstance("a quorum");
  service.link = ({ node, deliver }) => (node === 2 ? dropRequest() : deliver());
  const client = clientOf(service);
  await client.acquire("a", { ttlMs: 5000, renew: false });
  await sleep(1000);
  service.link = async ({ node, body, deliver }) => {
    if (body.includes(',"try",')) return dropRequest();
    if (node < 2) await sleep(20);
    return deliver();
  };
  expect(await client.request("a", { attemptId: "attempt-of-mine" }, () => "ran")).toBe("ran");
});
