import type { Hono } from "hono";
import { afterAll, beforeAll, expect, it, onTestFinished, vi } from "vitest";
import { startGateway } from "../../../../packages/dev/gateway/index.ts";
import { createClient } from "../../../../packages/sdk/client/index.ts";

// Runs the examples/one-editor server in-process so tests can delay a database response.

const SERVER = new URL("../../../../examples/one-editor/server/app.ts", import.meta.url).pathname;

const stack = new AsyncDisposableStack();
let app: Hono;
/** Runs once, after the database looks up the holder's user but before the server gets the response. */
let duringCheck: (() => Promise<void>) | undefined;

beforeAll(async () => {
  const gateway = stack.adopt(await startGateway({ port: 0, tokens: "redis-token" }), (it) => it.close());
  vi.stubEnv("UPSTASH_REDIS_REST_URL", gateway.url);
  vi.stubEnv("UPSTASH_REDIS_REST_TOKEN", "redis-token");
  vi.stubEnv("LOCK_OPERATOR_KEY", "operator-key-of-the-example-in-tests");
  vi.stubEnv("LOCK_TOKEN_SECRET", "what-the-example-signs-tokens-with-in-tests");
  const send = fetch;
  vi.stubGlobal("fetch", async (...request: Parameters<typeof fetch>) => {
    const response = await send(...request);
    const meanwhile = duringCheck;
    if (meanwhile && /mget.*:svc:caller:/i.test(String(request[1]?.body))) {
      duringCheck = undefined;
      await meanwhile();
    }
    return response;
  });
  ({ app } = await import(SERVER));
});
afterAll(() => stack.disposeAsync());

function userOf(user: string) {
  const call = async (method: string, path: string, body: object = {}) =>
    app.request(`/api/${path}`, { method, headers: { "x-demo-user": user }, body: JSON.stringify(body) });
  const locks = createClient({
    url: "http://localhost/locks",
    getToken: async () => (await call("POST", "lock-token")).text(),
    fetch: async (url, init) => app.fetch(new Request(url, init)),
  });
  onTestFinished(() => locks.close());
  const read = async (id: string) =>
    (await app.request(`/api/documents/${id}`, { headers: { "x-demo-user": user } })).text();
  return { locks, call, read };
}

it("the server rejects a save if another user takes over and opens the document after the lock check", async () => {
  const [ann, bob] = [userOf("Ann"), userOf("Bob")];
  const anns = await ann.locks.acquire("document:roadmap", { ttlMs: 60_000 });
  let bobsText = "";
  duringCheck = async () => {
    const { fence } = await bob.locks.acquire("document:roadmap", { steal: true });
    bobsText = await (await bob.call("POST", "documents/roadmap/open", { fence })).text();
  };
  // This is the version after Bob's open, so only the fencing token is outdated.
  const saved = await ann.call("PUT", "documents/roadmap", { text: "By Ann", version: 1, fence: anns.fence });
  expect(saved.status).toBe(409);
  expect(bobsText).toContain("First quarter");
});

it("the server rejects a slow save if a later save under the same lease finishes first", async () => {
  const ann = userOf("Ann");
  const { fence } = await ann.locks.acquire("document:onboarding", { ttlMs: 60_000 });
  const save = (text: string) => ann.call("PUT", "documents/onboarding", { text, version: 0, fence });
  duringCheck = async () => void (await save("Later"));
  expect((await save("Earlier")).status).toBe(409);
  expect(await ann.read("onboarding")).toBe("Later");
});

it("the server rejects a slow save if the document is reopened under the same lease", async () => {
  const ann = userOf("Ann");
  const { fence } = await ann.locks.acquire("document:price-list", { ttlMs: 60_000 });
  let version = 0;
  const open = async () => {
    version = Number(
      (await ann.call("POST", "documents/price-list/open", { fence })).headers.get("x-version"),
    );
  };
  const save = (text: string) => ann.call("PUT", "documents/price-list", { text, version, fence });
  await open();
  duringCheck = open;
  expect((await save("Discarded")).status).toBe(409);
  expect((await save("Typed afterward")).status).toBe(204);
  expect(await ann.read("price-list")).toBe("Typed afterward");
});

it("the server lets only the lock holder open a document, so others cannot raise its fencing token", async () => {
  const [ann, bob] = [userOf("Ann"), userOf("Bob")];
  const { fence } = await ann.locks.acquire("document:press-kit", { ttlMs: 60_000 });
  expect((await bob.call("POST", "documents/press-kit/open", { fence: fence + 1 })).status).toBe(409);
  expect((await ann.call("PUT", "documents/press-kit", { text: "By Ann", version: 0, fence })).status).toBe(
    204,
  );
});

it("the server lets users lock only the documents they have access to", async () => {
  const [ann, bob] = [userOf("Ann"), userOf("Bob")];
  await ann.locks.acquire("document:salaries");
  for (const name of ["document:salaries", "document:roadmap-2"])
    await expect(bob.locks.acquire(name, { steal: true })).rejects.toMatchObject({ code: "unauthorized" });
  expect((await bob.call("POST", "documents/salaries/open", { fence: 1 })).status).toBe(404);
});
