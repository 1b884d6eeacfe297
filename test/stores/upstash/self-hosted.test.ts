import { text } from "node:stream/consumers";
import { Redis, type Requester } from "@upstash/redis";
import { Redis as OldestRedis } from "upstash-redis-oldest";
import { describe, expect, test, vi } from "vitest";
import { createScript } from "../../../packages/dev/testing/contract/client-fixtures.ts";
import { OutageError } from "../../../packages/sdk/core/errors.ts";
import { createLocks, type LockEvent, restStore, type Store } from "../../../packages/sdk/core/index.ts";
import { NoStreamsError } from "../../../packages/sdk/core/store/subscribe.ts";
import { upstashStore } from "../../../packages/sdk/stores/upstash/index.ts";
import { serve } from "../../support/http-server.ts";
import { useMockRestServer } from "../../support/mock-serverless-redis-http.ts";

// Tests how the REST stores handle the failures of a self-hosted server.

const srh = useMockRestServer();
const SOON = { timeout: 10_000 };
const FAST = { retry: { minDelayMs: 1, maxDelayMs: 10 } };
/** The first attempt and the default three retries. */
const FEW_TRIES = 4;

type Address = { readonly url: string; readonly token: string };
const STORES: [string, (address: Address) => Store][] = [
  ["restStore", ({ url, token }) => restStore({ url, token, ...FAST })],
  ["upstashStore", ({ url, token }) => upstashStore(new Redis({ url, token }), FAST)],
  ["upstashStore 1.34.5", ({ url, token }) => upstashStore(new OldestRedis({ url, token }) as never, FAST)],
];

const isScript = ([name]: readonly unknown[]) => String(name).startsWith("EVAL");
const scriptsSent = () => srh().received.filter(isScript).length;

describe.each(STORES)("%s with a self-hosted REST server", (_, makeStore) => {
  async function recoverAfterManyTries(): Promise<void> {
    const before = scriptsSent();
    await vi.waitFor(() => expect(scriptsSent()).toBeGreaterThan(before + 3 * FEW_TRIES), SOON);
    srh().isRedisDown = false;
  }

  test("keeps retrying an acquire while Redis is down, and succeeds once it's back", async () => {
    srh().isRedisDown = true;
    const locks = createLocks({ store: makeStore(srh()) });
    const [lease] = await Promise.all([locks.acquire(crypto.randomUUID()), recoverAfterManyTries()]);
    expect(await lease.release()).toBe("released");
  });

  test.each([
    [502, { error: "Bad Gateway" }],
    [503, { message: "no healthy upstream" }],
    [429, { error: "Slow down" }],
    [400, { error: "dial tcp 127.0.0.1:6379: connect: connection refused" }],
  ])("keeps retrying an acquire past the default retry limit after HTTP %i with %j", async (status, body) => {
    await using proxy = await serve((_, response) => response.writeHead(status).end(JSON.stringify(body)));
    const caller = new AbortController();
    const onEvent = (event: LockEvent) => {
      if (event.type === "retried" && event.attempt > 3 * FEW_TRIES) caller.abort("still retrying");
    };
    const locks = createLocks({ store: makeStore({ url: proxy.url, token: "a-token" }), onEvent });
    await expect(locks.acquire("a", { signal: caller.signal })).rejects.toBe("still retrying");
  });

  test.each(["10.1.2.3", "[::1]", "cache"])(
    "omits the Redis host and port from the error if the proxy can't reach %s",
    async (host) => {
      const body = JSON.stringify({ error: `dial tcp ${host}:6379: connect: connection refused` });
      await using proxy = await serve((_, response) => response.writeHead(400).end(body));
      const store = makeStore({ url: proxy.url, token: "a-token" });
      const error = await store
        .run(await createScript("return 1"), [], [], { patienceMs: 0 })
        .catch((e) => e);
      expect(error).toBeInstanceOf(OutageError);
      for (const part of [host, "6379"]) expect(error.message).not.toContain(part);
    },
  );

  test("rejects without retrying for the full patienceMs if the URL path is wrong or the script fails", async () => {
    const script = await createScript("return redis.error_reply('cannot connect the dots')");
    for (const url of [`${srh().url}/wrong`, srh().url]) {
      const onRetry = vi.fn();
      const running = makeStore({ ...srh(), url }).run(script, [], [], { patienceMs: 60_000, onRetry });
      await expect(running).rejects.toMatchObject({ name: "HoldfastError" });
      expect(onRetry.mock.calls.length).toBeLessThan(FEW_TRIES);
    }
  });

  test("acquires, updates, and lists as usual if a reply is QUEUED", async () => {
    const namespace = crypto.randomUUID();
    const locks = createLocks({ store: makeStore(srh()), namespace });
    const increment = () => locks.update(key, (count) => String(Number(count) + 1), { valueTtlMs: 60_000 });
    const key = `${namespace}:count`;
    // Load the scripts, so that the queued commands really run.
    await increment();
    await (await locks.acquire("queued")).release();

    srh().collideNext(isScript);
    const lease = await locks.acquire("queued");
    srh().collideNext(([name]) => name === "SCAN");
    expect((await locks.list()).locks).toContainEqual(
      expect.objectContaining({ name: "queued", lastFence: lease.fence }),
    );
    let scripts = 0;
    srh().collideNext((command) => isScript(command) && ++scripts === 2);
    await increment();
    expect(await new Redis({ url: srh().url, token: srh().token }).get(key)).toBe(2);
  });

  test("returns QUEUED unchanged if it's the actual script result or stored value", async () => {
    const store = makeStore(srh());
    const key = crypto.randomUUID();
    const script = await createScript("redis.call('INCR', KEYS[1]) return 'QUEUED'");
    expect(await store.run(script, [key], [])).toBe("QUEUED");
    const locks = createLocks({ store });
    const update = vi.fn((_: string | null) => "QUEUED");
    for (let i = 0; i < 2; i++) await locks.update(key, update, { valueTtlMs: 60_000 });
    expect(update.mock.calls.map(([value]) => value)).toEqual(["1", "QUEUED"]);
  });
});

test("restStore fails with unauthorized after one attempt if the token is wrong", async () => {
  const store = restStore({ url: srh().url, token: "wrong-token" });
  const running = store.run(await createScript("return 1"), [], [], { patienceMs: 60_000 });
  await expect(running).rejects.toMatchObject({ code: "unauthorized" });
  expect(scriptsSent()).toBe(1);
});

test.each([
  ["https://redis.example", true],
  ["https://some-name-123.upstash.io", false],
])("a 404 from %s/subscribe is treated as no support for event streams: %s", async (url, expected) => {
  const fetch = async () => Response.json({ error: "Not found" }, { status: 404 });
  const store = restStore({ url, token: "a-token", fetch });
  const error = await store.subscribe?.("a", () => {}, new AbortController().signal).catch((e) => e);
  expect([error.code, error instanceof NoStreamsError]).toEqual(["unavailable", expected]);
});

describe("the PING that upstashStore sends to diagnose an error", () => {
  const pingsSent = () => srh().received.filter(([name]) => name === "PING").length;
  const makeStore = ({ url, token }: Address) => upstashStore(new Redis({ url, token }), FAST);

  test("is sent once for a permanent error, and again if the same message recurs 11 seconds later", async () => {
    const pings: number[] = [];
    let status = 403;
    await using proxy = await serve(async (request, response) => {
      if ((await text(request)) === '["PING"]') pings.push(status);
      response.writeHead(status).end('{"message":"No"}');
    });
    const [store, script] = [makeStore({ url: proxy.url, token: "a-token" }), await createScript("return 1")];
    await expect(store.run(script, [], [])).rejects.toThrow();
    status = 503;
    const now = performance.now.bind(performance);
    using _later = vi.spyOn(performance, "now").mockImplementation(() => now() + 11_000);
    await expect(store.run(script, [], [])).rejects.toThrow("HTTP 503");
    expect(pings).toEqual([403, 503]);
  });

  test("is sent at most once per call in an outage, and not by later calls", async () => {
    const store = makeStore(srh());
    const script = await createScript("return 1");
    for (const callers of [20, 1]) {
      srh().isRedisDown = true;
      srh().received.length = 0;
      const onRetry = ({ attempt }: { attempt: number }) => {
        if (attempt > 3 * FEW_TRIES) srh().isRedisDown = false;
      };
      const run = () => store.run(script, [], [], { patienceMs: 60_000, onRetry });
      expect(await Promise.all(Array.from({ length: callers }, run))).toEqual(Array(callers).fill(1));
      expect(pingsSent()).toBeLessThanOrEqual(callers === 1 ? 0 : callers);
    }
  });

  test("isn't sent after an error from Redis", async () => {
    const script = await createScript("return redis.error_reply('ERR boom')");
    await expect(makeStore(srh()).run(script, [], [])).rejects.toThrow("ERR");
    expect(pingsSent()).toBe(0);
  });

  test.each([
    [401, "Account disabled"],
    [403, "Account disabled"],
    [503, "Something else"],
  ])(
    "doesn't replace the server's original error message if the PING gets HTTP %i with %j",
    async (status, error) => {
      await using proxy = await serve(async (request, response) => {
        const isPing = (await text(request)) === '["PING"]';
        response.writeHead(isPing ? status : 403);
        response.end(JSON.stringify({ error: isPing ? error : "Account disabled" }));
      });
      const store = makeStore({ url: proxy.url, token: "a-token" });
      await expect(store.run(await createScript("return 1"), [], [])).rejects.toThrow("Account disabled");
    },
  );
});

test("upstashStore keeps retrying if only requests that bypass the client's middleware are rejected", async () => {
  await using firewall = await serve((_, response) => response.writeHead(403).end('{"error":"Blocked"}'));
  const redis = new Redis({ url: firewall.url, token: "a-token" });
  const { client } = new Redis({ url: srh().url, token: srh().token }) as unknown as {
    client: { request(request: unknown): Promise<never> };
  };
  redis.use((request) => client.request(request));
  srh().isRedisDown = true;
  const onRetry = () => {
    srh().isRedisDown = false;
  };
  expect(await upstashStore(redis, FAST).run(await createScript("return 1"), [], [], { onRetry })).toBe(1);
});

test.each(["command was: EVALSHA", "pipeline of 20 commands: EVALSHA"])(
  'upstashStore sends no extra commands if the error for a 503 ends with "%s"',
  async (ending) => {
    await using proxy = await serve((_, response) => response.writeHead(503).end('{"error":"Down"}'));
    const redis = new Redis({ url: proxy.url, token: "a-token" });
    const client: Requester = Reflect.get(redis, "client");
    const send = client.request.bind(client);
    const request = vi.spyOn(client, "request").mockImplementation((sent) =>
      send(sent).catch((error) => {
        if (sent.path) error.message = error.message.replace(/command was: .*/s, ending);
        throw error;
      }),
    );
    const locks = createLocks({ store: upstashStore(redis, FAST) });
    const calls = Array.from({ length: 300 }, (_, i) => locks.tryAcquire(`lock:${i}`).catch((e) => e.code));
    expect(new Set(await Promise.all(calls))).toEqual(new Set(["unavailable"]));
    const counts = request.mock.calls.map(([{ path, body }]) => (path ? (body as unknown[]).length : 1));
    expect(Math.max(...counts)).toBeGreaterThan(1);
    expect(counts.reduce((sum, count) => sum + count)).toBeLessThan(calls.length * (FEW_TRIES + 1));
  },
);
