import { afterAll, beforeAll, expect, it, vi } from "vitest";
import { type Client, isHeldBy } from "../../packages/sdk/client/index.ts";
import type { Lease } from "../../packages/sdk/core/index.ts";
import { ISSUER, signToken } from "../client/sign-jwt.ts";
import { KEY, type RunningService, startService } from "../client/start-lock-service.ts";

// Tests losing the database's contents while the service keeps running.

const SOON = { timeout: 10_000, interval: 20 };

let service: RunningService;
let server: Client;
beforeAll(async () => {
  service = await startService({ jwt: [ISSUER], history: {} });
  server = service.client().client;
});
afterAll(() => service[Symbol.asyncDispose]());

const clientOf = (user: string) => service.client({ getToken: () => signToken(user) }).client;
const keysLike = async (pattern: string) => (await service.gateway.command("KEYS", pattern)) as string[];
const isHolder = (user: string, { name, fence }: Lease) => isHeldBy(server, name, { user, fence });

async function call(token: string, path: string, body?: object): Promise<unknown> {
  const headers = { authorization: `Bearer ${token}`, "content-type": "application/json" };
  const init = body && { method: "POST", body: JSON.stringify(body) };
  return (await fetch(`${service.url}/v1/${path}`, { headers, ...init })).json();
}

const isRecorded = (name: string, type: string) =>
  vi.waitFor(async () => {
    const [key = "none"] = await keysLike("*:svc:events");
    const entries = JSON.stringify(await service.gateway.command("XRANGE", key, "-", "+")).split("],[");
    expect(entries.filter((entry) => entry.includes(name) && entry.includes(type))).toHaveLength(1);
  }, SOON);

function leaseIn(answer: unknown): Lease {
  expect(answer).toMatchObject({ lease: {} });
  return (answer as { lease: Lease }).lease;
}

it("the service identifies a waiter's user if it gets the lock after the database is flushed", async () => {
  const { name } = await clientOf("ann").acquire(service.name());
  const inQueue = { channel: `wake:${"w".repeat(22)}`, nonce: "nonce-of-bob", forMs: 0 };
  const attempt = { attemptId: "attempt-of-bob", owner: "owner-token-of-bob", inQueue };
  const ask = async () => call(await signToken("bob"), `locks/${name}/acquire`, attempt);
  expect(await ask()).toMatchObject({ queued: { position: 1 } });
  await service.gateway.command("FLUSHALL");
  expect(await isHolder("bob", leaseIn(await ask()))).toBe(true);
});

it("the service identifies a waiter's user if the caller records are deleted during its request", async () => {
  const lease = await clientOf("ann").acquire(service.name());
  const turn = call(await signToken("bob"), `locks/${lease.name}/acquire`, { waitMs: 20_000 });
  await vi.waitFor(
    async () => expect(await call(KEY, `locks/${lease.name}`)).toMatchObject({ waiters: [{ user: "bob" }] }),
    SOON,
  );
  await service.gateway.command("DEL", ...(await keysLike("*:svc:caller:*")));
  await lease.release();
  expect(await isHolder("bob", leaseIn(await turn))).toBe(true);
});

it("the next renewal restores a holder's deleted user record, including for watchers", async () => {
  const lease = await clientOf("ann").acquire(service.name());
  const watched = () => call(KEY, "watch/once", { names: [lease.name] });
  await service.gateway.command("DEL", ...(await keysLike("*:svc:caller:*")));
  expect(JSON.stringify(await watched())).not.toContain('"user"');
  await lease.extend();
  await vi.waitFor(async () => expect(await isHolder("ann", lease)).toBe(true), SOON);
  expect(await watched()).toMatchObject({ states: [{ holders: [{ user: "ann" }] }] });
});

it("a holder's user record outlives a long lease, even after an extension with a shorter TTL", async () => {
  await service.gateway.command("FLUSHALL");
  const client = service.client({ getToken: () => signToken("ann", { seconds: 7200 }) }).client;
  const lease = await client.acquire(service.name(), { ttlMs: 3_600_000 });
  const [key = ""] = await keysLike("*:svc:caller:*");
  await service.gateway.command("PEXPIRE", key, "1000");
  await lease.extend(1000);
  await vi.waitFor(
    async () => expect(await service.gateway.command("PTTL", key)).toBeGreaterThan(lease.remainingMs()),
    SOON,
  );
});

it.each(["*", "*:svc:events", "*:svc:counters", "*:svc:locks"])(
  "after keys matching %s are deleted, the service records and lists new locks and sets a TTL on its keys",
  async (pattern) => {
    const [before, after] = [service.name(), service.name()];
    await server.acquire(before);
    await isRecorded(before, "acquired");
    await service.gateway.command("DEL", ...(await keysLike(pattern)));
    await server.acquire(after);
    await isRecorded(after, "acquired");
    await vi.waitFor(async () => {
      for (const key of await keysLike("*:svc:*"))
        expect(await service.gateway.command("PTTL", key), key).not.toBe(-1);
    }, SOON);
    expect(await call(KEY, `locks?sort=name&prefix=${after}`)).toMatchObject({ locks: [{ name: after }] });
  },
);
