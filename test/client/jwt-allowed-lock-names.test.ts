import { afterAll, beforeAll, expect, it, vi } from "vitest";
import { ISSUER, signToken, type TokenPermissions } from "./sign-jwt.ts";
import { type RunningService, startService } from "./start-lock-service.ts";

// Tests the `holdfast_names` claim. Someone else holds each of these locks.

const HELD = ["document:4", "document:42", "document:7", "document:team:1", "invoice:1"];
const scope = "locks:acquire locks:read locks:take-over locks:admin";

let service: RunningService;
beforeAll(async () => {
  service = await startService({ jwt: [{ ...ISSUER, prefixes: ["document:"] }], history: {} });
  for (const name of HELD) await service.client().client.acquire(name, { ttlMs: 600_000 });
});
afterAll(() => service[Symbol.asyncDispose]());

async function call(rights: TokenPermissions, path: string, body?: object): Promise<Response> {
  const token = await signToken("ann", { scope, ...rights });
  const headers = { authorization: `Bearer ${token}`, "content-type": "application/json" };
  const init = body && { method: "POST", body: JSON.stringify(body) };
  return fetch(`${service.url}/v1/${path}`, { headers, ...init });
}

it.each<[TokenPermissions, string[]]>([
  [{ names: ["document:4"] }, ["document:4"]],
  [{ names: ["document:4", "document:7"], prefixes: [] }, ["document:4", "document:7"]],
  [{ names: ["document:4"], prefixes: ["document:team:"] }, ["document:4", "document:team:1"]],
  [{ names: ["document:4", "invoice:1"] }, ["document:4"]],
  [{ names: [] }, []],
  [{ prefixes: ["document:4"] }, ["document:4", "document:42"]],
])("a token with the permissions %j can take over and read only %j", async (rights, allowed) => {
  for (const name of HELD) {
    const { status } = await call(rights, `locks/${name}/acquire`, { steal: true, ttlMs: 60_000 });
    expect([name, status]).toEqual([name, allowed.includes(name) ? 200 : 403]);
  }
  const seenIn = async (path: string, body?: object) => {
    const response = await call(rights, path, body);
    expect(response.status).toBe(200);
    const text = await response.text();
    return HELD.filter((name) => text.includes(`"${name}"`));
  };
  expect(await seenIn("watch/once", { names: HELD })).toEqual(allowed);
  for (const path of ["locks", "locks?prefix=document:", "locks?sort=name", "history"])
    await vi.waitFor(async () => expect(await seenIn(path), path).toEqual(allowed), 10_000);
});

it("a token limited to an exact lock name can't create an API key with that name as a prefix", async () => {
  const key = { label: "mine", scopes: ["locks:acquire"], prefixes: ["document:4"] };
  expect((await call({ names: ["document:4"] }, "keys", key)).status).toBe(403);
  expect((await call({ prefixes: ["document:4"] }, "keys", key)).status).toBe(201);
});

it("GET /v1/me returns the lock names that the token is limited to", async () => {
  const response = await call({ names: ["document:4"] }, "me");
  expect(await response.json()).toMatchObject({ prefixes: [], names: ["document:4"] });
});

it("a malformed holdfast_names claim gets a 403 response that names the claim", async () => {
  for (const names of [null, "document:4", [4], [""], Array(101).fill("document:4")]) {
    const response = await call({ names: names as never }, "me");
    expect([response.status, await response.text()]).toEqual([
      403,
      expect.stringContaining("holdfast_names"),
    ]);
  }
});
