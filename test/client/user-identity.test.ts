import { afterAll, beforeAll, describe, expect, it, vi } from "vitest";
import { isHeldBy } from "../../packages/sdk/client/index.ts";
import type { Lease } from "../../packages/sdk/core/index.ts";
import { ISSUER, signToken, type TokenPermissions } from "./sign-jwt.ts";
import { KEY, type RunningService, startService } from "./start-lock-service.ts";

// Tests user identities and token permissions. Neither needs history, so it's disabled.

/** Two issuers in a separate tenant. Only the second sets a TTL limit. */
const STAFF = "https://staff.example";
const GUESTS = "https://guests.example";
const SHOP_ISSUERS = [
  { ...ISSUER, issuer: STAFF, tenant: "shop" },
  { ...ISSUER, issuer: GUESTS, tenant: "shop", maxTtlMs: 3_600_000 },
];

let service: RunningService;
beforeAll(async () => {
  service = await startService({ jwt: [ISSUER, ...SHOP_ISSUERS] });
});
afterAll(() => service[Symbol.asyncDispose]());

const clientOf = (user: string, rights?: TokenPermissions) =>
  service.client({ getToken: () => signToken(user, rights) }).client;

function call(token: string, method: string, path: string, body?: object): Promise<Response> {
  const headers = { authorization: `Bearer ${token}`, "content-type": "application/json" };
  return fetch(`${service.url}/v1/${path}`, { method, headers, body: body ? JSON.stringify(body) : null });
}

describe("isHeldBy", () => {
  it("returns true only if the user and fencing token match the current holder", async () => {
    const name = service.name();
    const server = service.client().client;
    const lease = await clientOf("ann").acquire(name, { metadata: { user: "bob" } });
    const { fence } = lease;
    expect(await isHeldBy(server, name, { user: "ann", fence })).toBe(true);
    expect(await isHeldBy(server, name, { user: "bob", fence })).toBe(false);
    expect(await isHeldBy(server, name, { user: "ann", fence: fence - 1 })).toBe(false);
    await lease.release();
    expect(await isHeldBy(server, name, { user: "ann", fence })).toBe(false);
  });

  it("returns true for a write lease, but false for a read lease or a semaphore permit", async () => {
    const server = service.client().client;
    const ann = clientOf("ann");
    const isHeld = ({ name, fence }: Lease) => isHeldBy(server, name, { user: "ann", fence });
    expect(await isHeld(await ann.readWrite(service.name()).read.acquire())).toBe(false);
    expect(await isHeld(await ann.semaphore(service.name(), { permits: 2 }).acquire())).toBe(false);
    expect(await isHeld(await ann.readWrite(service.name()).write.acquire())).toBe(true);
  });

  it("distinguishes users by issuer, and requires the issuer option if there are multiple issuers", async () => {
    const name = service.name();
    const server = service.client({ tenant: "shop" }).client;
    const { fence } = await clientOf("ann", { issuer: STAFF }).acquire(name);
    await expect(isHeldBy(server, name, { user: "ann", fence })).rejects.toThrow("multiple issuers");
    expect(await isHeldBy(server, name, { user: "ann", fence, issuer: STAFF })).toBe(true);
    expect(await isHeldBy(server, name, { user: "ann", fence, issuer: GUESTS })).toBe(false);
  });

  it("rejects if user is missing or fence isn't a number", async () => {
    const name = service.name();
    const server = service.client().client;
    const { fence } = await server.acquire(name);
    await expect(isHeldBy(server, name, { user: undefined as never, fence })).rejects.toThrow("user must be");
    await expect(isHeldBy(server, name, { user: "ann", fence: `${fence}` as never })).rejects.toThrow(
      "fence must be",
    );
  });

  it("extending a lease also extends the stored record of its user", async () => {
    const before = new Set(await callerKeys());
    const lease = await clientOf("ann", { seconds: 3600 }).acquire(service.name(), { ttlMs: 10_000 });
    const [key = ""] = (await callerKeys()).filter((key) => !before.has(key));
    expect(await service.gateway.command("PTTL", key)).toBeLessThan(700_000);
    await lease.extend(3_600_000);
    await vi.waitFor(
      async () => expect(await service.gateway.command("PTTL", key)).toBeGreaterThan(3_600_000),
      10_000,
    );
  });

  const callerKeys = async () => (await service.gateway.command("KEYS", "*:svc:caller:*")) as string[];
});

it("inspecting a lock identifies its holder and waiters by user or API key label", async () => {
  const name = service.name();
  const created = await call(KEY, "POST", "keys", {
    label: "importer",
    scopes: ["locks:acquire"],
    prefixes: [""],
  });
  const { key } = (await created.json()) as { key: string };
  await clientOf("ann").acquire(name);
  for (const client of [clientOf("bob"), service.client({ token: key }).client])
    await new Promise((onPlace) => client.acquire(name, { waitMs: 30_000, onPlace }).catch(() => {}));
  expect(await (await call(KEY, "GET", `locks/${name}`)).json()).toMatchObject({
    holders: [{ user: "ann", actor: "app.example|ann" }],
    waiters: [{ user: "bob", actor: "app.example|bob" }, { actor: "importer" }],
  });
});

describe("the locks:take-over scope", () => {
  const scope = "locks:acquire locks:take-over";

  it("is required to steal a lock, and the error names the missing scope", async () => {
    const name = service.name();
    const first = await clientOf("ann").acquire(name);
    await expect(clientOf("bob").acquire(name, { steal: true })).rejects.toThrow(
      "requires the locks:take-over scope",
    );
    const second = await clientOf("bob", { scope }).acquire(name, { steal: true });
    expect(second.fence).toBeGreaterThan(first.fence);
    await expect(first.extend()).rejects.toMatchObject({ reason: "taken" });
  });

  it("doesn't allow stealing outside the token's prefixes, forceRelease(), or creating API keys", async () => {
    const client = clientOf("bob", { scope, prefixes: ["mine:"] });
    await expect(client.acquire("theirs:1", { steal: true })).rejects.toThrow("cannot access this lock name");
    await expect(client.forceRelease("mine:1")).rejects.toThrow("requires the locks:admin scope");
    const wanted = { label: "mine", scopes: ["locks:acquire"], prefixes: [""] };
    expect((await call(await signToken("bob", { scope }), "POST", "keys", wanted)).status).toBe(403);
  });
});

describe("limits set by a JWT's expiry", () => {
  const scope = "locks:acquire locks:read locks:admin";

  it("an API key created with a JWT can't expire later than the JWT", async () => {
    const token = await signToken("ann", { scope, seconds: 60 });
    const wanted = { label: "mine", scopes: ["locks:admin"], prefixes: [""] };
    const { expiresAt } = (await (await call(token, "POST", "keys", wanted)).json()) as { expiresAt: number };
    expect(expiresAt).toBeLessThanOrEqual(Date.now() + 60_000);
    expect((await call(token, "POST", "keys", { ...wanted, expiresAt: expiresAt + 1 })).status).toBe(403);
  });

  it("a lease can't be acquired or extended to more than five minutes past the JWT's expiry", async () => {
    const client = clientOf("ann", { seconds: 30 });
    const ttlMs = 360_000;
    const tooLong = { code: "unauthorized", message: expect.stringContaining("outlast the auth token") };
    await expect(client.acquire(service.name(), { ttlMs })).rejects.toMatchObject(tooLong);
    await expect(client.acquire(service.name(), { lockDelayMs: ttlMs })).rejects.toMatchObject(tooLong);
    await expect(client.acquireAll([service.name(), service.name()], { ttlMs })).rejects.toMatchObject(
      tooLong,
    );
    const lease = await client.acquire(service.name(), { ttlMs: 300_000 });
    await expect(lease.extend(ttlMs)).rejects.toMatchObject(tooLong);
    const extension = { owner: lease.owner, ttlMs };
    const token = await signToken("ann", { seconds: 30 });
    expect((await call(token, "POST", `locks/${lease.name}/extend`, extension)).status).toBe(401);
    expect(await lease.release()).toBe("released");
  });

  it("the client fetches a new JWT to extend a lease beyond the current JWT's limit", async () => {
    const lifetimes = [60, 3600];
    const getToken = () => signToken("ann", { seconds: lifetimes.shift() ?? 0 });
    const lease = await service.client({ getToken }).client.acquire(service.name());
    await lease.extend(3_600_000);
    expect(lease.remainingMs()).toBeGreaterThan(3_000_000);
  });

  it("an API key created with a JWT can't acquire a lease that lasts far beyond the JWT", async () => {
    const token = await signToken("ann", { scope, seconds: 60 });
    const created = await call(token, "POST", "keys", {
      label: "mine",
      scopes: ["locks:acquire"],
      prefixes: [""],
    });
    const { key } = (await created.json()) as { key: string };
    const acquire = (ttlMs: number) => call(key, "POST", `locks/${service.name()}/acquire`, { ttlMs });
    expect((await acquire(3_600_000)).status).toBe(401);
    expect((await acquire(60_000)).status).toBe(200);
  });

  it("an issuer's maxTtlMs allows leases that expire after the JWT", async () => {
    const client = clientOf("ann", { issuer: GUESTS, seconds: 30 });
    const lease = await client.acquire(service.name(), { ttlMs: 3_600_000 });
    expect(lease.remainingMs()).toBeGreaterThan(3_000_000);
  });

  it("an admin JWT can still revoke an API key that never expires", async () => {
    const created = await call(KEY, "POST", "keys", { label: "old", scopes: ["locks:read"], prefixes: [""] });
    const { id } = (await created.json()) as { id: string };
    expect((await call(await signToken("ann", { scope }), "DELETE", `keys/${id}`)).status).toBe(204);
  });

  it("event, watch, and wake-up streams close when the JWT expires", async () => {
    const token = await signToken("ann", { seconds: 4 });
    const responses = await Promise.all([
      call(token, "GET", "events"),
      call(token, "POST", "watch", { names: ["document:1"] }),
      call(token, "POST", "wake-ups", { channel: `wake:${"w".repeat(22)}` }),
    ]);
    expect(responses.map(({ status }) => status)).toEqual([200, 200, 200]);
    // Without the token expiring, these streams would stay open for at least ten minutes.
    await Promise.all(responses.map((response) => response.text()));
  });
});

it("the client's error includes the service's reason for rejecting a token", async () => {
  const client = clientOf("ann", { scope: "openid" });
  await expect(client.acquire(service.name())).rejects.toThrow(
    "The token needs a scope that this service accepts",
  );
});
