import { afterEach, beforeEach, expect, test, vi } from "vitest";
import type { AuditEntry, CreatedKey } from "../../protocol/index.ts";
import { jsonLogs } from "../options/service-events.ts";
import {
  createTestLockApp,
  OPERATOR_KEY,
  recordingClient,
  sendAndWait,
  testService,
} from "../test-service.ts";

const service = testService();
beforeEach(() => void vi.useFakeTimers({ toFake: ["Date"] }));
afterEach(() => void vi.useRealTimers().restoreAllMocks());

test.each([
  ["the ID of a wrong API key", "hf_000000000000_", "000000000000"],
  ["nothing from any other token", "", "unknown"],
])("the audit entry for a 401 has %s, and omits the path", async (_, start, actor) => {
  const caller = recordingClient(service.options());
  const secret = "s3cret-0".repeat(4);
  await caller.call("GET", `/v1/locks/${secret}`, { token: start + secret });
  expect(await caller.audit()).toMatchObject([{ action: "refused", actor }]);
  caller.expectNoLeaks("s3cret");
});

test("the audit log records one denial per second for each tenant, without its query, and counts the rest", async () => {
  const caller = recordingClient(service.options());
  const [acme, other] = [await caller.newKey({ tenant: "acme" }), await caller.newKey({ tenant: "other" })];
  const denialsIn = async (tenant: string) =>
    (await caller.audit({ headers: { "holdfast-tenant": tenant } })).slice(1);
  for (const { key } of [acme, acme, acme, other])
    await caller.call("GET", "/v1/keys?a=s3cret", { token: key });
  vi.advanceTimersByTime(1000);
  // This attempt belongs in the caller's log, and not in the log of the tenant that it asked for.
  await caller.call("GET", "/v1/me", { token: acme.key, headers: { "holdfast-tenant": "other" } });
  expect(await denialsIn("acme")).toMatchObject([
    { actor: acme.id, target: "GET /v1/keys" },
    { actor: acme.id, target: "GET /v1/me", reason: expect.stringContaining("(2 earlier") },
  ]);
  expect(await denialsIn("other")).toMatchObject([{ actor: other.id }]);
  expect(await caller.audit()).toEqual([]);
});

test("a caller limited to prefixes sees its own audit entries, but not key IDs or routes that match a prefix", async () => {
  const caller = recordingClient(service.options());
  const other = await caller.newKey();
  await caller.call("GET", "/v1/keys", { token: other.key });
  const permissions = { scopes: ["locks:admin" as const], prefixes: [other.id, "GET"] };
  const admin = await caller.newKey(permissions);
  const own = await caller.newKey(permissions, admin.key);
  expect(await caller.audit()).toHaveLength(4);
  expect(await caller.audit({ token: admin.key })).toMatchObject([{ actor: admin.id, target: own.id }]);
});

test("the operator's changes to a tenant's keys are kept in that tenant's audit log for 90 days", async () => {
  const options = service.options();
  const caller = recordingClient(options);
  await caller.call("DELETE", `/v1/keys/${(await caller.newKey({ tenant: "acme" })).id}`);
  const entries = await caller.audit({ headers: { "holdfast-tenant": "acme" } });
  expect(entries.map(({ action }) => action)).toEqual(["key-created", "key-revoked"]);
  const ttlSeconds = await service.gateway.command("TTL", `${options.namespace}.acme:svc:audit`);
  expect(Number(ttlSeconds) / 86_400).toBeCloseTo(90);
});

function addEntries(logKey: string, count: number, entry: object) {
  const fill = "for _ = 1, tonumber(ARGV[1]) do redis.call('XADD', KEYS[1], '*', 'entry', ARGV[2]) end";
  return service.gateway.command("EVAL", fill, "1", logKey, String(count), JSON.stringify(entry));
}

test("the audit log keeps about 10,000 actions and 1,000 denials, and truncates long text", async () => {
  const options = service.options();
  const caller = recordingClient(options);
  const logKey = `${options.namespace}:svc:audit`;
  await addEntries(logKey, 11_000, {});
  await addEntries(`${logKey}-refusals`, 2000, {});
  const { key: token } = await caller.newKey({ prefixes: ["web:"] });
  await caller.call("GET", `/v1/locks/${"a".repeat(500)}`, { token });
  expect((await caller.audit()).at(-1)?.target).toHaveLength(512);
  expect(await service.gateway.command("XLEN", logKey)).toBeCloseTo(10_000, -3);
  expect(await service.gateway.command("XLEN", `${logKey}-refusals`)).toBeCloseTo(1000, -3);
});

test("a denial doesn't evict an action from a full audit log", async () => {
  const options = service.options();
  const caller = recordingClient(options);
  const logKey = `${options.namespace}:svc:audit`;
  await addEntries(logKey, 11_000, { action: "lock-broken", actor: "operator" });
  await caller.call("GET", "/v1/me", { token: "wrong" });
  expect((await caller.audit()).at(-1)).toMatchObject({ action: "refused" });
  expect(await service.gateway.command("XLEN", logKey)).toBe(11_000);
});

test("actions and denials that an earlier release stored together can be listed separately", async () => {
  const options = service.options();
  const caller = recordingClient(options);
  const logKey = `${options.namespace}:svc:audit`;
  await addEntries(logKey, 3, { action: "lock-broken", actor: "operator" });
  // The actions lie on both sides of the end of a read.
  await addEntries(logKey, 1999, { action: "refused", actor: "unknown" });
  const listActions = async (kind: string) =>
    (await caller.call("GET", `/v1/audit?kind=${kind}`)).json.entries.map(({ action }: AuditEntry) => action);
  expect(await listActions("actions")).toEqual(Array(3).fill("lock-broken"));
  expect(await listActions("refusals")).toEqual(Array(200).fill("refused"));
});

test.each([
  ["revoked", "The API key was revoked."],
  ["expired", "The API key has expired."],
])("a denial names a key that's %s, but only if the secret is right", async (state, reason) => {
  const caller = recordingClient(service.options());
  const { id, key } = await caller.newKey({ label: "checkout", expiresAt: Date.now() + 1000 });
  if (state === "revoked") await caller.call("DELETE", `/v1/keys/${id}`);
  for (const token of [key, `hf_${id}_${"x".repeat(32)}`]) {
    vi.advanceTimersByTime(1000);
    await caller.call("GET", "/v1/me", { token });
  }
  const [genuine, forged] = (await caller.audit()).slice(-2);
  expect(genuine).toMatchObject({ action: "refused", actor: id, actorLabel: "checkout", reason });
  expect([forged?.actor, forged?.actorLabel]).toEqual([id, undefined]);
});

test("a tenant's revoked key is named only in that tenant's audit log", async () => {
  const caller = recordingClient(service.options());
  const { id, key } = await caller.newKey({ label: "checkout", tenant: "acme" });
  await caller.call("DELETE", `/v1/keys/${id}`);
  await caller.call("GET", "/v1/me", { token: key });
  const tenantEntries = await caller.audit({ headers: { "holdfast-tenant": "acme" } });
  expect(tenantEntries.at(-1)).toMatchObject({ action: "refused", actor: id, actorLabel: "checkout" });
  expect((await caller.audit()).map(({ actor, actorLabel }) => [actor, actorLabel])).toEqual([
    [id, undefined],
  ]);
});

test.each(["an API key", "the operator key"])(
  "the audit log and request log omit %s that's sent in a URL",
  async (kind) => {
    const logLines: string[] = [];
    const { app, call } = createTestLockApp({
      ...service.options(),
      onEvent: jsonLogs((line) => logLines.push(line)),
    });
    const permissions = { label: "web", scopes: ["locks:read"], prefixes: ["web:"] };
    const { id, key: token } = await call<CreatedKey>("POST", "/v1/keys", permissions);
    const [key, redacted] = kind === "an API key" ? [token, `hf_${id}_…`] : [OPERATOR_KEY, "…"];
    await sendAndWait(app, "DELETE", `/v1/keys/${key}`, { token });
    // The last name is truncated in the middle of the key.
    for (const path of [
      key,
      `locks/${key}`,
      `locks/-?name=${key}`,
      `jobs/${key}`,
      `locks/${"a".repeat(513 - key.length)}${key}`,
    ])
      for (const request of [{ token }, { token: "wrong" }, {}]) {
        vi.advanceTimersByTime(1000);
        await sendAndWait(app, "GET", `/v1/${path}`, request);
      }
    const auditLog = JSON.stringify(await call("GET", "/v1/audit"));
    expect(auditLog + logLines.join()).not.toContain(key.slice(0, -1));
    expect(auditLog).toContain(`DELETE /v1/keys/${redacted}`);
    expect(logLines.join()).toContain(`"name":"${redacted}"`);
  },
);
