import { setTimeout as sleep } from "node:timers/promises";
import type { FaultRequest } from "@holdfast/dev/gateway";
import { expect, onTestFinished, test, vi } from "vitest";
import {
  expectProblem,
  newLock,
  newToken,
  OPERATOR_REQUEST_INIT,
  sendAndWait,
  type TestResponse,
  testApp,
  WAIT_OPTIONS,
} from "../test-service.ts";

const service = testApp({ history: false });
const { post } = service;
const look = (path: string): Promise<TestResponse> => service.call("GET", path);

/** A request body for a client that waits without keeping a request open. */
const own = (more: object = {}) => ({
  attemptId: newToken(),
  owner: newToken(),
  inQueue: { channel: `wake:${"c".repeat(22)}`, nonce: newToken(), forMs: 10_000 },
  ...more,
});

test("an acquire with waitMs: 0 returns a lease or 409 `held` without polling the store", async () => {
  const { name, path } = newLock();
  await look(path);
  const before = await service.gateway.meter.read();
  const asked = Date.now();
  const { json, status } = await post(`${path}/acquire`, { waitMs: 0, ttlMs: 5000 });
  expect(status).toBe(200);
  expect(json.lease).toMatchObject({ name, mode: "exclusive", ttlMs: 5000, remainingMs: 5000, waitedMs: 0 });
  expect(json.lease.storeTime).toBeGreaterThanOrEqual(asked - 1);
  expect(json.lease.storeTime).toBeLessThanOrEqual(Date.now() + 1);
  const held = await post(`${path}/acquire`, { waitMs: 0 });
  expectProblem(held, 409, "held");
  expect(held.headers.get("retry-after")).toMatch(/^[1-5]$/);
  expect(held.json).toMatchObject({
    freeInMs: expect.any(Number),
    position: 0,
    storeTime: expect.any(Number),
  });
  expect((await service.gateway.meter.read()).requests - before.requests).toBeLessThanOrEqual(3);
});

test("a retried acquire gets the full TTL if the lock was granted while it was queued", async () => {
  const { path } = newLock();
  const first = (await post(`${path}/acquire`, { waitMs: 0 })).json.lease;
  const ask = own();
  expect((await post(`${path}/acquire`, ask)).status).toBe(202);
  await post(`${path}/release`, { owner: first.owner });
  const { attemptId } = ask;
  const { lease } = (await post(`${path}/acquire`, { attemptId, waitMs: 0, ttlMs: 20_000 })).json;
  expect(lease).toMatchObject({ owner: ask.owner, remainingMs: 20_000 });
});

test("a duplicate acquire with waitMs resets the lease's TTL, and the service does not keep renewing it", async () => {
  const { path } = newLock();
  const body = { attemptId: newToken(), waitMs: 1000, ttlMs: 1500 };
  const first = (await post(`${path}/acquire`, body)).json.lease;
  await sleep(300);
  // Waits for all of the request's background work.
  const { lease } = (await sendAndWait(service.app, "POST", `${path}/acquire`, { body })).json;
  expect(lease).toMatchObject({ owner: first.owner, fence: first.fence });
  expect(lease.remainingMs).toBeGreaterThan(1250);
  const { holders } = (await look(path)).json;
  expect(holders[0].expiresAt).toBeLessThan(lease.expiresAt + 200);
});

test("POST /v1/wake-ups returns 503 if the database is down, and 422 for an invalid latch channel", async () => {
  service.gateway.faults.inject({ action: "status", status: 503, times: 100 });
  const channel = `wake:${"d".repeat(22)}`;
  expectProblem(await post("/v1/wake-ups", { channel }), 503, "unavailable");
  service.gateway.faults.clear();
  expectProblem(await post("/v1/wake-ups", { channel: "latch:_zzzz" }), 422, "invalid-argument");
});

async function listen(channel: string, signal?: AbortSignal) {
  const headers = { ...OPERATOR_REQUEST_INIT.headers, "content-type": "application/json" };
  const request = { method: "POST", headers, body: JSON.stringify({ channel }), ...(signal && { signal }) };
  const response = await service.app.request("/v1/wake-ups", request);
  const name = `${service.options().namespace}:${channel}`;
  const subscribers = async () => (await service.gateway.command("PUBSUB", "NUMSUB", name)) as unknown;
  return { body: response.body as ReadableStream<Uint8Array>, subscribers };
}

test("an idle wake-up stream sends a keep-alive every 15 s, and unsubscribes when the client disconnects", async () => {
  vi.useFakeTimers({ toFake: ["setInterval", "clearInterval"] });
  onTestFinished(() => void vi.useRealTimers());
  const { body, subscribers } = await listen(`wake:${"s".repeat(22)}`);
  const reader = body.getReader();
  await reader.read();
  vi.advanceTimersByTime(15_000);
  expect(new TextDecoder().decode((await reader.read()).value)).toBe(": alive\n\n");
  await reader.cancel();
  const early = await listen(`wake:${"l".repeat(22)}`, AbortSignal.abort());
  for (const count of [subscribers, early.subscribers])
    await vi.waitFor(async () => expect(await count()).toContain(0), WAIT_OPTIONS);
});

test("inQueue and withdraw require attemptId and owner, and Idempotency-Key must match attemptId", async () => {
  const acquire = `${newLock().path}/acquire`;
  const wrong = async (...request: Parameters<typeof post>) =>
    (await post(...request)).json.errors.map(({ field }: { field: string }) => field);
  const key = (text: string) => ({ "idempotency-key": text });
  const { attemptId, owner, ...neither } = own();
  expect(await wrong(acquire, { attemptId }, key("attempt-one"))).toEqual(["attemptId"]);
  expect(await wrong(acquire, {}, key("short"))).toEqual(["Idempotency-Key"]);
  expect(await wrong(acquire, neither)).toEqual(["attemptId", "owner"]);
  expect(await wrong(`${newLock().path}/withdraw`, { owner })).toEqual(["attemptId"]);
  expect(await wrong("/v1/leases/withdraw", { names: ["a"], attemptId })).toEqual(["owner"]);
});

test("an acquire returns its queue position on timeout, and `queue-full` if maxWaiters is reached", async () => {
  const { path } = newLock();
  await post(`${path}/acquire`, { waitMs: 0 });
  const recordEnd = await post(`${path}/acquire`, { waitMs: 100 });
  expectProblem(recordEnd, 409, "held");
  expect(recordEnd.json.position).toBe(1);
  await post(`${path}/acquire`, own());
  for (const more of [{ waitMs: 3000 }, own()])
    expectProblem(await post(`${path}/acquire`, { ...more, maxWaiters: 1 }), 409, "queue-full");
});

test("acquiring a held lock returns `held`, not `unavailable`, if waitMs is below the store's latency", async () => {
  const [free, held] = [newLock(), newLock()];
  await post(`${held.path}/acquire`, { waitMs: 0 });
  service.gateway.faults.latency({ requestMs: 15, replyMs: 15 });
  for (const waitMs of [0, 1, 4]) {
    expect((await post(`${free.path}/acquire`, { waitMs, ttlMs: 1000, steal: true })).status).toBe(200);
    expectProblem(await post(`${held.path}/acquire`, { waitMs }), 409, "held");
    const names = [newLock().name, held.name];
    expectProblem(await post("/v1/leases/acquire", { names, waitMs }), 409, "held");
  }
  expect((await post(`${newLock().path}/acquire`, { waitMs: 1 })).status).toBe(200);
  service.gateway.faults.clear();
});

test("an acquire returns `unavailable`, not `attempt-ended`, if its lease expires before the store replies", async () => {
  // Load the scripts first, since a script's first request is sent twice.
  await post(`${newLock().path}/acquire`, { waitMs: 0 });
  await post("/v1/leases/acquire", { names: [newLock().name, newLock().name], waitMs: 0 });
  for (const several of [false, true]) {
    const { name, path } = newLock();
    let tries = 0;
    const mine = ({ commands }: FaultRequest) => commands.flat().some((text) => text.includes(name));
    const again = (request: FaultRequest) => mine(request) && ++tries === 2;
    service.gateway.faults.inject({ action: "delay-request", delayMs: 300, when: again });
    service.gateway.faults.inject({ action: "drop-reply", when: mine });
    const answer = several
      ? post("/v1/leases/acquire", { names: [name, newLock().name], waitMs: 0, ttlMs: 50 })
      : post(`${path}/acquire`, { waitMs: 0, ttlMs: 50 });
    expectProblem(await answer, 503, "unavailable");
  }
});
