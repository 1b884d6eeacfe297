import { replayResponse, type StoredResponse } from "@holdfast/sdk/internal";
import { afterEach, expect, test, vi } from "vitest";
import { expectProblem, type RecordingClient, recordingClient, testService } from "./test-service.ts";

// Tests data written by a newer service version that was rolled back or is running concurrently.

const service = testService();
afterEach(() => vi.restoreAllMocks());

function start(): { readonly caller: RecordingClient; readonly namespace: string } {
  const options = service.options();
  return { caller: recordingClient({ ...options, keyCacheMs: 0 }), namespace: options.namespace };
}

async function rewrite(namespace: string, id: string, change: object): Promise<string> {
  const stored = String(await service.gateway.command("HGET", `${namespace}:svc:keys`, id));
  const text = JSON.stringify({ ...JSON.parse(stored), ...change });
  await service.gateway.command("HSET", `${namespace}:svc:keys`, id, text);
  return text;
}

test("an API key with fields and scopes from a newer version grants only the scopes this version knows", async () => {
  const { caller, namespace } = start();
  const { id, key } = await caller.newKey({ scopes: ["locks:read"] });
  const text = await rewrite(namespace, id, {
    scopes: ["locks:read", "jobs:run"],
    maxTtlMs: 10 ** 12,
    rateLimit: { requests: 5, windowMs: 60_000, burst: 10 },
    note: { secret: "of-a-later-version" },
  });
  expect((await caller.call("GET", "/v1/me", { token: key })).status).toBe(200);
  expect((await caller.call("GET", "/v1/locks/a", { token: key })).status).toBe(200);
  const acquire = await caller.call("POST", "/v1/locks/a/acquire", { token: key, body: {} });
  expectProblem(acquire, 403, "forbidden");
  const { keys } = (await caller.call("GET", "/v1/keys")).json;
  expect(keys).toMatchObject([{ id, scopes: ["locks:read", "jobs:run"] }]);
  caller.expectNoLeaks("of-a-later-version");

  // A key without the new scope can't manage this key.
  const admin = await caller.newKey({ scopes: ["locks:read", "locks:admin"] });
  const revoked = await caller.call("DELETE", `/v1/keys/${id}`, { token: admin.key });
  expectProblem(revoked, 404, "not-found");
  expect(await service.gateway.command("HGET", `${namespace}:svc:keys`, id)).toBe(text);
});

test("an API key stored in a newer format gets 503, is left unchanged, and does not break the key list", async () => {
  const { caller, namespace } = start();
  const { id, key } = await caller.newKey();
  const known = await caller.newKey();
  const text = await rewrite(namespace, id, { version: 2 });
  // Exceeds the lookup limit for unknown keys.
  for (let tries = 0; tries < 60; tries++) {
    const answer = await caller.call("GET", "/v1/me", { token: key });
    expectProblem(answer, 503, "newer-format");
    expect(answer.headers.get("retry-after")).toBe("1");
  }
  expectProblem(await caller.call("DELETE", `/v1/keys/${id}`), 503, "newer-format");
  expect((await caller.call("GET", "/v1/keys")).json.keys).toMatchObject([{ id: known.id }]);
  expect(await service.gateway.command("HGET", `${namespace}:svc:keys`, id)).toBe(text);
});

test.each([
  ["history", "events", "e", { type: "acquired", name: "a", actor: "x", at: 1 }],
  ["audit", "audit", "entry", { action: "lock-broken", actor: "x" }],
])(
  "GET /v1/%s returns the entries from a newer version that it can parse, and skips the rest",
  async (path, key, field, entry) => {
    const { caller, namespace } = start();
    const add = (...fields: string[]) =>
      service.gateway.command("XADD", `${namespace}:svc:${key}`, "*", ...fields);
    await add(field, JSON.stringify({ ...entry, id: "its own", extra: 1 }));
    await add("more", "{}", field, JSON.stringify({ ...entry, type: "renewed", action: "tenant-made" }));
    await add(field, JSON.stringify({ ...entry, version: 2 }));
    await add(field, JSON.stringify({ at: 1, about: "a job" }));
    await add(field, "42");
    await add(field, "{broken");
    await add("renamed", JSON.stringify(entry));
    const answer = await caller.call("GET", `/v1/${path}`);
    const [[, rows]] = Object.entries(answer.json) as [[string, { id: string }[]]];
    expect(rows).toMatchObject([
      { ...entry, id: expect.stringMatching(/^\d+-\d+$/), extra: 1 },
      { actor: "x", ...(path === "audit" ? { action: "tenant-made" } : { type: "renewed" }) },
    ]);
  },
);

test("replayResponse ignores unknown fields in a response stored by a newer version", async () => {
  const kept = { status: 201, headers: [["content-type", "text/plain"]], text: "done", trailers: [] };
  const response = await replayResponse(kept as unknown as StoredResponse, new Request("http://app"));
  expect([response.status, await response.text()]).toEqual([201, "done"]);
});

test.each([
  [{ version: 2, status: 201, headers: [], brotli: "iw==" }, /newer version/],
  [{ status: 200, notKept: "encrypted" }, /status 200. The response was not stored/],
])(
  "replay rejects with answer-not-kept if only a newer version can read the stored response",
  async (kept, message) => {
    const refused = expect.objectContaining({
      code: "answer-not-kept",
      status: 409,
      message: expect.stringMatching(message),
    });
    await expect(
      replayResponse(kept as unknown as StoredResponse, new Request("http://app")),
    ).rejects.toEqual(refused);
  },
);
