import { Hono } from "hono";
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from "vitest";
import { cronCommands } from "../../packages/sdk/client/cron/index.ts";
import type { Client, ClientOptions } from "../../packages/sdk/client/index.ts";
import { createCronOver, step } from "../../packages/sdk/cron/index.ts";
import { idempotency, lockRoute } from "../../packages/sdk/http/hono/index.ts";
import { createOnceOver } from "../../packages/sdk/once/index.ts";
import { ISSUER, signToken } from "./sign-jwt.ts";
import { type RunningService, startService } from "./start-lock-service.ts";

// Tests a client whose token has a `maxTtlMs` below the default TTL.

const LIMIT_MS = 10_000;
/** Makes the first renewal due after two seconds. */
const SHORT_LIMIT_MS = 6000;
const SOON = { timeout: 20_000 };
const REJECTED = { code: "invalid-argument", message: expect.stringContaining(`at most ${LIMIT_MS}`) };

let service: RunningService;
beforeAll(async () => {
  service = await startService({ jwt: [{ ...ISSUER, maxTtlMs: LIMIT_MS }] });
});
afterAll(() => service[Symbol.asyncDispose]());

function connect(maxTtlMs = LIMIT_MS, options: Partial<ClientOptions> = {}) {
  const connection = service.client({ getToken: () => service.createKey({ maxTtlMs }), ...options });
  onTestFinished(() => connection.client.releaseAll());
  return connection;
}

const cronOver = (locks: Client) => createCronOver({ commands: cronCommands(locks), locks });

/** Each call returns how long it believes that its lease lasts. */
const CALLS: Record<string, (client: Client, name: string, options: { ttlMs?: number }) => Promise<unknown>> =
  {
    acquire: async (client, name, options) => (await client.acquire(name, options)).remainingMs(),
    tryAcquire: async (client, name, options) => (await client.tryAcquire(name, options))?.remainingMs(),
    request: (client, name, options) => client.request(name, options, (lease) => lease.remainingMs()),
    acquireAll: async (client, name, options) =>
      (await client.acquireAll([name, `${name}-b`], options)).remainingMs(),
    "a semaphore": async (client, name, options) =>
      (await client.semaphore(name, { permits: 2 }).acquire(options)).remainingMs(),
    "a read lock": async (client, name, options) =>
      (await client.readWrite(name).read.acquire(options)).remainingMs(),
    campaign: async (client, name, options) => (await client.election(name).campaign(options)).remainingMs(),
    async once(locks, name, options) {
      const once = createOnceOver({ commands: cronCommands(locks), locks });
      return (await once(name, ({ lease }) => lease.remainingMs(), options)).result;
    },
    async "a job"(client, job, options) {
      const run = { job, occurrence: "1", ...options };
      const outcome = await cronOver(client).run(run, ({ lease }) => lease.remainingMs());
      return "result" in outcome && outcome.result;
    },
  };

const isWithinLimit = (remainingMs: number) => remainingMs > LIMIT_MS / 2 && remainingMs <= LIMIT_MS;

describe.each(Object.entries(CALLS))("%s", (_, call) => {
  it("gets a lease as long as the limit if it chose no TTL", async () => {
    expect(await call(connect().client, service.name(), {})).toSatisfy(isWithinLimit);
  });

  it("is rejected if it chose a TTL over the limit", async () => {
    const { client } = connect();
    await expect(call(client, service.name(), { ttlMs: 30_000 })).rejects.toMatchObject(REJECTED);
    expect(await call(client, service.name(), { ttlMs: LIMIT_MS })).toSatisfy(isWithinLimit);
  });
});

it("gives a lease as long as the issuer's limit to a client with a JWT", async () => {
  const { client } = service.client({ getToken: () => signToken("ann") });
  expect(await client.request(service.name(), (lease) => lease.remainingMs())).toSatisfy(isWithinLimit);
});

it("rejects a call if the client's defaults chose a TTL over the limit", async () => {
  const { client } = connect(LIMIT_MS, { defaults: { ttlMs: 30_000 } });
  await expect(client.acquire(service.name())).rejects.toMatchObject(REJECTED);
  await expect(client.acquire(service.name(), { waitMs: 0 })).rejects.toMatchObject(REJECTED);
  expect((await client.acquire(service.name(), { ttlMs: LIMIT_MS })).remainingMs()).toSatisfy(isWithinLimit);
});

it("rejects a call if its lockDelayMs is over the limit", async () => {
  const acquire = (lockDelayMs: number) => connect().client.acquire(service.name(), { lockDelayMs });
  await expect(acquire(LIMIT_MS + 1)).rejects.toMatchObject(REJECTED);
  expect((await acquire(LIMIT_MS)).remainingMs()).toSatisfy(isWithinLimit);
});

it("runs a job's step if the job chose no TTL", async () => {
  const job = { job: service.name(), occurrence: "1" };
  const outcome = await cronOver(connect().client).run(job, (run) =>
    step(run, "first", () => "done", { namespace: "app" }),
  );
  expect(outcome).toMatchObject({ outcome: "ran", result: "done" });
});

it("runs a handler under lockRoute if the route chose no TTL", async () => {
  const route = lockRoute(service.name(), { locks: connect().client }, (c) => c.text("done"));
  const response = await new Hono().post("/", route).request("/", { method: "POST" });
  expect(await response.text()).toBe("done");
});

it("runs an idempotent handler if its options chose no TTL", async () => {
  const { client } = connect();
  const once = createOnceOver({ commands: cronCommands(client), locks: client });
  const app = new Hono().post("/", idempotency({ once: () => once, scope: () => "ann" }), (c) =>
    c.text("done"),
  );
  const response = await app.request("/", {
    method: "POST",
    headers: { "idempotency-key": crypto.randomUUID() },
  });
  expect(await response.text()).toBe("done");
});

it("rejects a job if maxRequests needs a TTL over the limit", async () => {
  const run = (options: object) =>
    cronOver(connect().client).run({ job: service.name(), occurrence: "1", ...options }, () => {});
  await expect(run({ maxRequests: 50 })).rejects.toMatchObject(REJECTED);
  expect(await run({})).toMatchObject({ outcome: "ran" });
});

it.each([
  [30_000, 1],
  [LIMIT_MS, 2],
])("a token limited to %i ms acquires a free lock in %i request(s)", async (maxTtlMs, requestCount) => {
  const name = service.name();
  await connect(maxTtlMs).client.acquire(name);
  expect(service.requests.filter((request) => request.includes(`/${name}/`))).toHaveLength(requestCount);
});

it("gives a waiter a lease as long as the limit after a handover", async () => {
  const name = service.name();
  const holder = await service.directLocks.acquire(name);
  const waiting = connect().client.acquire(name, { waitMs: 60_000, attemptId: `attempt-${name}` });
  await vi.waitFor(async () => expect((await service.directLocks.inspect(name)).waiting).toBe(1), SOON);
  await holder.release();
  const lease = await waiting;
  expect(lease.remainingMs()).toSatisfy(isWithinLimit);
  expect(await lease.extend()).toSatisfy(isWithinLimit);
  await expect(lease.extend(LIMIT_MS + 1)).rejects.toMatchObject(REJECTED);
});

it("counts the rejected request toward waitMs", async () => {
  const name = service.name();
  await service.directLocks.acquire(name);
  const queueTimes: number[] = [];
  const { client } = connect(LIMIT_MS, {
    fetch(url, init) {
      if (String(url).endsWith("/acquire")) queueTimes.push(JSON.parse(String(init?.body)).inQueue.forMs);
      return fetch(url, init);
    },
    // The first request stalls until the wait has been running for a while.
    async getToken() {
      const startedAt = performance.now();
      await vi.waitUntil(() => performance.now() - startedAt > 100);
      return service.createKey({ maxTtlMs: LIMIT_MS });
    },
  });
  void client.acquire(name, { waitMs: 60_000 }).catch(() => {});
  await vi.waitUntil(() => queueTimes.length > 1, SOON);
  expect(queueTimes[1]).toBeLessThanOrEqual(59_901);
});

it("renews a lease that the limit shortened", async () => {
  const { client, events } = connect(SHORT_LIMIT_MS);
  await client.request(service.name(), () =>
    vi.waitUntil(() => events.some(({ type }) => type === "extended"), SOON),
  );
  expect(events.map(({ type }) => type)).toEqual(["acquired", "extended", "released"]);
});

it.each([false, true])("extends an adopted lease that the limit shortened, with renew: %s", async (renew) => {
  const token = await service.createKey({ maxTtlMs: LIMIT_MS });
  const connectWithKey = () => connect(LIMIT_MS, { getToken: () => token }).client;
  const handedOver = (await connectWithKey().acquire(service.name())).handOver();
  const lease = connectWithKey().adopt(handedOver, { renew });
  if (!renew) await lease.extend();
  await vi.waitFor(() => expect(lease.remainingMs()).toSatisfy(isWithinLimit), SOON);
});
