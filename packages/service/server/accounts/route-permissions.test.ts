import { readFileSync } from "node:fs";
import { restStore } from "@holdfast/sdk";
import { latchChannel } from "@holdfast/sdk/commands";
import { createCron } from "@holdfast/sdk/cron";
import { beforeAll, describe, expect, test } from "vitest";
import { type CreateKeyRequest, routes, scopeOf } from "../../protocol/index.ts";
import { SCOPES } from "../../protocol/shared-types.ts";
import {
  OPERATOR_KEY,
  type RecordingClient,
  recordingClient,
  type TestOptions,
  testService,
} from "../test-service.ts";

// Tests every route with every kind of restricted key, against the table in docs/guides/service/accounts.md.

const page = readFileSync(new URL("../../../../docs/guides/service/accounts.md", import.meta.url), "utf8");
const TABLE = [
  ...page.matchAll(/^\| (`(?:GET|POST|DELETE) .+) \| (\S+) \| (checked|filtered|–) \|$/gm),
].flatMap(([, listed = "", scope = "", names]) =>
  [...listed.matchAll(/`([^`]+)`/g)].map(([, route = ""]) => ({
    route,
    scope: SCOPES.find((one) => scope.includes(one)),
    names,
  })),
);

/** Appears in the name of everything that restricted keys must not see. */
const SECRET = "secret";
const lease = { owner: "owner-token", attemptId: "attempt-id" };
const task = { job: SECRET, occurrence: "first" };
const run = {
  task,
  fence: 1,
  round: 1,
  lockAtMostForMs: 60_000,
  keepForMs: 86_400_000,
  host: null,
  metadata: null,
};
const BODIES: Readonly<Record<string, object>> = {
  "POST /v1/locks/{name}/acquire": { waitMs: 0, ttlMs: 60_000 },
  "POST /v1/locks/{name}/extend": { ...lease, ttlMs: 60_000 },
  "POST /v1/locks/{name}/release": lease,
  "POST /v1/locks/{name}/withdraw": lease,
  "POST /v1/locks/{name}/convert": { ...lease, fence: 1, mode: "shared" },
  "POST /v1/locks/{name}/resize": { permits: 2 },
  "DELETE /v1/locks/{name}": { fence: 1 },
  "POST /v1/leases/acquire": { names: ["mine:1", SECRET], waitMs: 0, ttlMs: 60_000 },
  "POST /v1/leases/extend": { leases: [{ name: SECRET, ...lease, ttlMs: 60_000 }] },
  "POST /v1/leases/release": { ...lease, leases: [{ name: SECRET, fence: 1 }] },
  "POST /v1/leases/withdraw": { ...lease, names: ["mine:1", SECRET] },
  "POST /v1/latches/{name}/count-down": { count: 1, keepMs: 3_600_000 },
  "POST /v1/wake-ups": { channel: latchChannel(SECRET) },
  "POST /v1/watch": { names: ["mine:1", SECRET] },
  "POST /v1/watch/once": { names: ["mine:1", SECRET] },
  "POST /v1/tasks/begin": {
    ...run,
    ...{ lock: "task", attempts: 0, lockAtLeastForMs: 0, scheduledAt: null, schedule: null, timeZone: null },
    ...{ fingerprint: "", id: "id-of-the-call", held: true, ends: { running: true, busy: true } },
  },
  "POST /v1/tasks/finish": { ...run, state: "failed", result: null, remembered: false, error: "x" },
  "POST /v1/tasks/forget": { once: SECRET, id: "id-of-the-call" },
  "POST /v1/once/forget": { once: SECRET, id: "id-of-the-call" },
  "POST /v1/tasks/look": { tasks: [task] },
  "POST /v1/jobs/{job}/again": { occurrence: "first" },
  "POST /v1/tasks/again": { runs: [task] },
  "POST /v1/keys": { label: "new", scopes: ["locks:read"], prefixes: [SECRET] },
};

const service = testService();
let options: TestOptions;
let caller: RecordingClient;
let keyId: string;
const newKey = async (rights: Partial<CreateKeyRequest> = {}) =>
  caller.newKey({ scopes: [...SCOPES], ...rights });

beforeAll(async () => {
  options = service.options();
  caller = recordingClient(options);
  keyId = (await newKey({ label: SECRET })).id;
  const body = { ttlMs: 600_000, metadata: { host: "hidden-host" } };
  for (const headers of [{}, { "holdfast-tenant": `${SECRET}-tenant` }]) {
    for (const name of [SECRET, `${SECRET}-broken`])
      await caller.call("POST", `/v1/locks/${name}/acquire`, { body, headers });
    await caller.call("DELETE", `/v1/locks/${SECRET}-broken`, { body: {}, headers });
  }
  const cron = createCron({
    store: restStore(options.redis),
    namespace: options.namespace,
    host: "hidden-host",
  });
  await cron.run({ ...task, throwOnFailure: false }, () => Promise.reject(new Error(SECRET)));
});

/** Calls a route. For streams, reads the events sent so far. */
async function walk(route: string, token: string, { app } = caller) {
  const [method = "", template = ""] = route.split(" ");
  const path = template.replace(/\{(name|job)\}/, SECRET).replace("{id}", keyId);
  const headers = {
    authorization: `Bearer ${token}`,
    "content-type": "application/json",
    "last-event-id": "0-0",
    ...(route === "POST /v1/keys/withdraw" && { "idempotency-key": "id-of-the-call" }),
  };
  const body = BODIES[route] ? JSON.stringify(BODIES[route]) : null;
  const response = await app.request(path, { method, headers, body, signal: AbortSignal.timeout(1500) });
  return { status: response.status, text: await response.text() };
}

test("the table in accounts.md lists every authenticated route with its required scope", () => {
  const signed = Object.values(routes).filter(({ security }) => security.length > 0);
  expect(TABLE.map(({ route, scope }) => `${route} ${scope}`).sort()).toEqual(
    signed.map((route) => `${route.method.toUpperCase()} ${route.path} ${scopeOf(route)}`).sort(),
  );
});

describe.each(TABLE)("$route", ({ route, scope, names }) => {
  test(scope ? `needs ${scope}` : "needs no scope", async () => {
    const { key } = await newKey({ scopes: scope ? SCOPES.filter((one) => one !== scope) : ["locks:read"] });
    expect((await walk(route, key)).status).toBe(scope ? 403 : 200);
  });

  test("rejects or hides names outside the API key's prefixes", async () => {
    const { status, text } = await walk(route, (await newKey({ prefixes: ["mine:"] })).key);
    if (names === "checked") expect(status, text).toBe(403);
    else if (route === "POST /v1/keys/withdraw") expect(status, text).toBe(204);
    else expect(status, text).toBe(route.startsWith("DELETE") ? 404 : 200);
    expect(text).not.toMatch(/secret|hidden-host/);
    // Counters would also leak activity on other locks.
    expect(text).not.toMatch(/"grants":[1-9]|holdfast_lock_events_total/);
  });

  test("does not expose data from outside the API key's tenant", async () => {
    const tenant = `t${TABLE.findIndex((row) => row.route === route)}`;
    const { status, text } = await walk(route, (await newKey({ tenant })).key);
    expect([200, 201, 204, 404, 409], text).toContain(status);
    // The response echoes the requested names.
    const isAskedFor = names === "checked" || route.startsWith("POST /v1/watch");
    expect(text).not.toMatch(isAskedFor ? /hidden-host/ : /secret|hidden-host|tenant=""/);
  });

  test("rejects a revoked API key with 401", async () => {
    const { key, id } = await newKey();
    await caller.call("DELETE", `/v1/keys/${id}`);
    expect((await walk(route, key)).status).toBe(401);
  });

  test("returns 429 if the API key is over its rate limit", async () => {
    const { key } = await newKey({ rateLimit: { requests: 1, windowMs: 3_600_000 } });
    await walk("GET /v1/me", key);
    expect((await walk(route, key)).status).toBe(429);
  });

  if (JSON.stringify(BODIES[route] ?? {}).includes("ttlMs"))
    test("rejects a ttlMs above the API key's maxTtlMs", async () => {
      expect((await walk(route, (await newKey({ maxTtlMs: 1000 })).key)).status).toBe(422);
    });
});

describe("a non-operator API key with no tenant", () => {
  test("cannot see other tenants in /metrics", async () => {
    expect((await walk("GET /metrics", OPERATOR_KEY)).text).toContain(`${SECRET}-tenant`);
    expect((await walk("GET /metrics", (await newKey()).key)).text).not.toContain(`${SECRET}-tenant`);
  });
});

describe("API key management routes", () => {
  test.each([
    { expiresAt: Date.UTC(2100, 0, 1) },
    { rateLimit: { requests: 100, windowMs: 1000 } },
    { maxTtlMs: 60_000 },
  ])("a key limited by %j cannot list or revoke a key without that limit", async (limit) => {
    const { key } = await newKey(limit);
    expect((await walk("GET /v1/keys", key)).text).not.toContain(keyId);
    expect((await walk("DELETE /v1/keys/{id}", key)).status).toBe(404);
  });

  test.each(["POST /v1/keys", "POST /v1/keys/withdraw", "DELETE /v1/keys/{id}"])(
    "%s rejects a revoked key even if the instance still has it cached",
    async (route) => {
      const other = recordingClient({ ...options, keyCacheMs: 600_000 });
      const { key, id } = await newKey();
      await walk("GET /v1/me", key, other);
      await caller.call("DELETE", `/v1/keys/${id}`);
      expect((await walk("GET /v1/me", key, other)).status).toBe(200);
      expect((await walk(route, key, other)).status).toBe(401);
    },
  );
});
