import { expect, it } from "vitest";
import { createClient } from "../../packages/sdk/client/create-client.ts";
import { extendCalls } from "../../packages/sdk/client/transport/build-requests.ts";
import { LIMITS } from "../../packages/service/protocol/index.ts";

const fine = { url: "https://locks.example/api", token: "key" };

it.each([
  [undefined, "{ url, token }"],
  [{ ...fine, tokens: "key" }, 'unknown createClient option "tokens"'],
  [{ url: fine.url }, "either a token or getToken"],
  [{ ...fine, getToken: () => "x" }, "either a token or getToken"],
  [{ ...fine, token: "" }, "API key or a JWT"],
  [{ ...fine, token: "a\nb" }, "API key or a JWT"],
  [{ ...fine, url: "locks.example" }, "http(s) URL"],
  [{ ...fine, url: "/locks?token=1" }, "must not contain credentials or a query"],
  [{ ...fine, url: "ftp://x" }, "http(s) URL"],
  [{ ...fine, url: "https://u:p@x" }, "must not contain credentials"],
  [{ ...fine, url: "https://x?token=1" }, "must not contain credentials or a query"],
  [{ ...fine, tenant: "Acme" }, "tenant must be"],
  [{ ...fine, fetch: 1 }, "fetch must be a function"],
  [{ ...fine, timeoutMs: 0 }, "timeoutMs"],
  [{ ...fine, retry: { retries: -1 } }, "retry.retries"],
  [{ ...fine, releaseOnPageHide: 1 }, "releaseOnPageHide"],
  [{ ...fine, releasePort: {} }, "releasePort"],
  [{ ...fine, defaults: { ttlMs: -1 } }, "ttlMs"],
  [{ ...fine, clock: {} }, "clock"],
])("P12 createClient throws invalid-argument for the options %j", (options, text) => {
  expect(() => createClient(options as never)).toThrow(
    expect.objectContaining({ code: "invalid-argument", message: expect.stringContaining(text) }),
  );
});

it("sends requests to the path that the service is mounted at", async () => {
  const seen: string[] = [];
  const fetch = async (input: RequestInfo | URL) => {
    seen.push(String(input));
    return Response.json({ broken: false });
  };
  for (const url of ["https://x.example/api", "https://x.example/api/", "https://x.example"])
    await createClient({ url, token: "t", fetch }).forceRelease("a/b", { fence: 42 });
  expect(seen).toEqual([
    "https://x.example/api/v1/locks/a%2Fb",
    "https://x.example/api/v1/locks/a%2Fb",
    "https://x.example/v1/locks/a%2Fb",
  ]);
});

it("P12 a client with a relative URL can be created while a page is prerendered, but not used", async () => {
  for (const url of ["/locks", "./locks/", "../locks"]) {
    const client = createClient({ url, token: "t" });
    await expect(client.acquire("a")).rejects.toMatchObject({
      code: "invalid-argument",
      message: expect.stringContaining('relative url "/locks/" only works in a page'),
    });
    await client.close();
  }
});

it("forceRelease() sends its fence, or else the limit that the service reports", async () => {
  const bodies: unknown[] = [];
  const fetch = async (url: RequestInfo | URL, init?: RequestInit) => {
    bodies.push([new URL(String(url)).search, JSON.parse(String(init?.body))]);
    return Response.json({ broken: true, maxFence: 42 });
  };
  const client = createClient({ ...fine, fetch });
  expect(await client.forceRelease("a", { fence: 1_795_256_582_079_548 })).toBe(true);
  await client.forceRelease("a");
  const attemptId = expect.any(String);
  expect(bodies).toEqual([
    ["", { attemptId, fence: 1_795_256_582_079_548 }],
    ["", { fence: 1 }],
    ["?maxFence=42", { attemptId }],
  ]);
});

it("batched extend requests stay within the service's limits on body size and lock count", () => {
  const row = (name: string) => ({ name, owner: "o".repeat(128), attemptId: "a".repeat(128), ttlMs: 1000 });
  const short = extendCalls(Array.from({ length: 250 }, (_, i) => row(`${i}`)));
  const long = extendCalls(Array.from({ length: 30 }, () => row("ü".repeat(512))));
  for (const { call, count } of [...short, ...long]) {
    expect(new TextEncoder().encode(JSON.stringify(call.body)).length).toBeLessThanOrEqual(LIMITS.bodyBytes);
    expect(count).toBeLessThanOrEqual(LIMITS.names.max);
  }
  expect(long.reduce((sum, { count }) => sum + count, 0)).toBe(30);
});
