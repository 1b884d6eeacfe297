import { Redis } from "@upstash/redis";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { createClient } from "../../../packages/sdk/client/index.ts";
import { toHoldfastError } from "../../../packages/sdk/client/transport/error-responses.ts";
import { createLocks, quorumStore, restStore } from "../../../packages/sdk/core/index.ts";
import { safeErrorMessage } from "../../../packages/sdk/core/store/redact-secrets.ts";
import { durableObjectStore } from "../../../packages/sdk/stores/durable-object/index.ts";
import type { Connection } from "../../../packages/sdk/stores/redis/store/client-connection.ts";
import { createTransportSend } from "../../../packages/sdk/stores/redis/store/send-commands.ts";
import { upstashStore } from "../../../packages/sdk/stores/upstash/index.ts";

const TOKEN = "the-callers-credential";
const options = { url: "https://locks.example.workers.dev", token: TOKEN, retry: { retries: 0 } };
const failureOf = (call: Promise<unknown>) =>
  call.then(
    () => expect.unreachable(),
    (error) => error,
  );
const storeOver = (fetch: typeof globalThis.fetch) => restStore({ ...options, fetch });
const CALLERS = {
  restStore: (fetch: typeof globalThis.fetch) => createLocks({ store: storeOver(fetch) }),
  createClient: (fetch: typeof globalThis.fetch) => createClient({ ...options, fetch }),
};
const SAME_ZONE =
  /Cloudflare error 1042.*service binding.*global_fetch_strictly_public.*target Worker is deployed/;

describe.each(Object.entries(CALLERS))("error messages from %s", (_, create) => {
  const failureWith = (fetch: typeof globalThis.fetch) => failureOf(create(fetch).inspect("invoice"));

  it.each([
    "error code: 1042",
    `<span class="cf-error-code">1042</span> ${TOKEN}`,
    `{"error_code":1042,"echo":"${TOKEN}"}`,
  ])("explain the fix without leaking the token if Cloudflare's error page is %s", async (page) => {
    const { code, message } = await failureWith(async () => new Response(page, { status: 404 }));
    expect(code).toBe("refused");
    expect(message).toMatch(SAME_ZONE);
    expect(message).not.toContain(TOKEN);
  });

  it.each([
    [429, 1027, "unavailable"],
    [500, 1101, "unavailable"],
    [403, 1020, "unauthorized"],
  ])("include Cloudflare's error code from an HTTP %i response", async (status, number, code) => {
    const error = await failureWith(async () => new Response(`error code: ${number}`, { status }));
    expect(error).toMatchObject({ code, message: expect.stringContaining(`Cloudflare error ${number}`) });
  });

  it("suggest checking the URL for a 404 that isn't a Cloudflare error page", async () => {
    const { message } = await failureWith(async () => new Response("Not found: 1042", { status: 404 }));
    expect(message).toContain("check that the URL");
  });

  it.each([
    [new TypeError("Unsupported cache mode: no-store"), "Unsupported cache mode: no-store"],
    [new Error("Network connection lost."), "failed: Network connection lost."],
    [new TypeError("fetch failed", { cause: new Error("other side closed") }), "failed: other side closed"],
  ])("include the underlying message if fetch rejects with %s", async (cause, expected) => {
    const error = await failureWith(() => Promise.reject(cause));
    expect(error).toMatchObject({ code: "unavailable", message: expect.stringContaining(expected), cause });
  });

  it("omit the fetch error's message and cause if it contains the token", async () => {
    const error = await failureWith(() => Promise.reject(new TypeError(`rejected ${TOKEN}`)));
    expect(error.message).not.toContain("rejected");
    expect(error.cause).toBeUndefined();
  });
});

it("createClient reports Cloudflare error 1042 as unavailable, with the fix, if it reached the service before", async () => {
  const problem = { type: "urn:holdfast:problem:unauthorized", title: "Unauthorized" };
  const responses = [Response.json(problem, { status: 401 })];
  const client = CALLERS.createClient(
    async () => responses.pop() ?? new Response("error code: 1042", { status: 404 }),
  );
  await failureOf(client.inspect("invoice"));
  expect(await failureOf(client.inspect("invoice"))).toMatchObject({
    code: "unavailable",
    message: expect.stringMatching(SAME_ZONE),
  });
});

it("upstashStore explains how to fix Cloudflare error 1042", async () => {
  vi.stubGlobal("fetch", async () => new Response("error code: 1042", { status: 404 }));
  onTestFinished(() => void vi.unstubAllGlobals());
  const store = upstashStore(new Redis({ url: options.url, token: TOKEN }), { retry: options.retry });
  await expect(createLocks({ store }).inspect("invoice")).rejects.toThrow(SAME_ZONE);
});

it("quorumStore includes a failed node's error message in its own error", async () => {
  const nodes = [1, 2, 3].map(() => storeOver(() => Promise.reject(new Error("Network connection lost."))));
  await expect(createLocks({ store: quorumStore(nodes) }).inspect("invoice")).rejects.toThrow(
    "Network connection lost",
  );
});

it.each([200, 400])("upstashStore redacts its token if an error with status %i echoes it", async (status) => {
  vi.stubGlobal("fetch", async () => Response.json({ error: "ERR echo hunter2" }, { status }));
  onTestFinished(() => void vi.unstubAllGlobals());
  const store = upstashStore(new Redis({ url: options.url, token: "hunter2" }), { retry: options.retry });
  await expect(createLocks({ store }).inspect("invoice")).rejects.toThrow("ERR echo …");
});

it("quorumStore redacts credentials in an error that a node passes through", async () => {
  const errors = [
    new Error("wrong password hunter2"),
    new TypeError("fetch failed"),
    new TypeError("fetch failed"),
  ];
  const nodes = errors.map((error) => storeOver(() => Promise.reject(error)));
  const { message } = await failureOf(createLocks({ store: quorumStore(nodes) }).inspect("invoice"));
  expect(message).toContain("wrong password …");
  expect(message).not.toContain("hunter2");
});

it("the error that React hooks and watchers report has credentials redacted from its message", () => {
  expect(toHoldfastError(new Error("wrong password hunter2")).message).toMatch(/wrong password …\.$/);
});

it("a TCP store reports the Redis client's error message with command arguments redacted", async () => {
  const send = createTransportSend({
    send: () => Promise.reject(new Error("Connection is closed. Dropped hunter2")),
  } as unknown as Connection);
  expect(await send([["SET", "a", "hunter2"]], () => new AbortController().signal)).toEqual([
    { retry: "network", text: "the connection failed: Connection is closed. Dropped …" },
  ]);
});

describe("durableObjectStore", () => {
  const locksOver = (fetch: (url: string, init: RequestInit) => Promise<Response>) =>
    createLocks({ store: durableObjectStore({ idFromName: String, get: () => ({ fetch }) }) });
  const overloaded = (message: string) => Object.assign(new Error(message), { overloaded: true });

  it.each([
    overloaded("Durable Object storage operation exceeded timeout which caused object to be reset"),
    new Error("Handler does not export a fetch() function"),
  ])(
    "includes the original message in the errors of consecutive calls if fetch rejects with %s",
    async (error) => {
      const locks = locksOver(() => Promise.reject(error));
      await expect(locks.inspect("invoice")).rejects.toThrow(error.message);
      await expect(locks.inspect("invoice")).rejects.toThrow(error.message);
    },
  );

  it("includes the body of the development server's 503 response in the error", async () => {
    const locks = locksOver(async () => new Response('Worker "shop-locks" not found.', { status: 503 }));
    await expect(locks.inspect("invoice")).rejects.toThrow('Worker "shop-locks" not found');
  });

  it("redacts the request if a 503 response echoes it", async () => {
    const locks = locksOver(async () => new Response("no route for invoice", { status: 503 }));
    await expect(locks.inspect("invoice")).rejects.toThrow("no route for …");
  });

  it.each([(message: string) => new Error(message), overloaded])(
    "redacts the request body if an error message echoes it (case %#)",
    async (make) => {
      vi.useFakeTimers();
      onTestFinished(() => void vi.useRealTimers());
      const locks = locksOver((_url, { body }) => Promise.reject(make(`Unexpected input ${body}`)));
      const failure = failureOf(locks.tryAcquire("invoice"));
      await vi.advanceTimersByTimeAsync(60_000);
      const { message, cause } = await failure;
      expect(message).toContain("Unexpected input …");
      expect(message).not.toMatch(/[\w-]{22}/);
      expect(cause).toBeUndefined();
    },
  );
});

it.each([
  [
    "error sending request for url (https://db.example/a-path): dns error",
    "error sending request for url … dns error",
  ],
  ["connect to 10.0.0.5:443 or ::1 failed", "connect to … or … failed"],
  ["proxy ann:hunter2@gate refused", "proxy … refused"],
  ["wrong password hunter2 for ann", "wrong password …"],
  ["invalid header Authorization: Basic YTpi", "invalid header Authorization: …"],
  ["rejected x-api-key:\nhunter2", "rejected x-api-key: …"],
  ["rejected pin=1234", "rejected …"],
  [`rejected ${btoa("a long encoded credential")}`, "rejected …"],
  ["80:error:0A00010B:SSL routines:tls_get_more_records:wrong version number:../ssl/record.c:354:", ""],
  ["lookup of redis-main failed", "lookup of … failed"],
])("safeErrorMessage redacts addresses and credentials in %j", (message, expected) => {
  expect(safeErrorMessage(message, ["http://redis-main/"])).toBe(expected);
});

it("the first call rejects with the required wrangler version if performance.now() is missing", async () => {
  vi.stubGlobal("performance", undefined);
  onTestFinished(() => void vi.unstubAllGlobals());
  const failure = failureOf(CALLERS.restStore(vi.fn()).tryAcquire("invoice"));
  const error = await failure.finally(() => vi.unstubAllGlobals());
  expect(error).toMatchObject({
    code: "invalid-argument",
    message: expect.stringContaining("wrangler 3.66"),
  });
});
