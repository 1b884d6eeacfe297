import { setTimeout as sleep } from "node:timers/promises";
import { inspect } from "node:util";
import { Redis } from "@upstash/redis";
import { Redis as CloudflareRedis } from "@upstash/redis/cloudflare";
import { Redis as FastlyRedis } from "@upstash/redis/fastly";
import { afterEach, describe, expect, test, vi } from "vitest";
import type { FaultRequest } from "../../../packages/dev/gateway/index.ts";
import { createLocks, HoldfastError, type LockEvent, type Locks } from "../../../packages/sdk/core/index.ts";
import { upstashStore } from "../../../packages/sdk/stores/upstash/index.ts";
import { CLIENT_VARIANTS, testGateway } from "./gateway-fixture.ts";

// Tests behavior that depends on the client and its options. store-contract.test.ts covers the shared store contract.

const run = testGateway();
let names = 0;
const newName = () => `name-${++names}`;
afterEach(() => {
  vi.unstubAllGlobals();
  vi.restoreAllMocks();
});

/** Limits a fault to one lock so other tests' background requests don't consume it. */
const isAbout =
  (name: string) =>
  ({ commands }: FaultRequest): boolean =>
    commands.flat().includes(`holdfast:{${name}}`);
const SECRETS = { attemptId: "attempt-not-for-logs", metadata: "metadata-not-for-logs" };

/** Expects the acquire to fail without leaking request data in any error property. */
async function expectRefusal(locks: Locks, code: string, name = newName()): Promise<void> {
  const error = await locks.acquire(name, SECRETS).catch((error: unknown) => error);
  expect(error).toBeInstanceOf(HoldfastError);
  expect(error).toMatchObject({ code });
  const everything = inspect(error, { depth: 10, showHidden: true });
  for (const secret of [...Object.values(SECRETS), "secret", "EVALSHA", "redis.call"])
    expect(everything).not.toContain(secret);
}

describe.each(CLIENT_VARIANTS)("upstashStore using a client with %s", (_, options) => {
  test("P3 acquire succeeds after a lost response, and metadata is returned unchanged", async () => {
    const locks = run.locks(options);
    await (await locks.acquire(newName())).release();
    for (const metadata of [
      "1",
      1,
      "007",
      "null",
      null,
      true,
      "[1]",
      { a: "1", b: 1e21 },
      "T0s=",
      "OK",
      "🔑",
    ]) {
      const name = newName();
      const { injected } = run.gateway.faults;
      run.gateway.faults.inject({ action: "drop-reply", when: isAbout(name) });
      const lease = await locks.acquire(name, { metadata });
      expect(run.gateway.faults.injected).toBe(injected + 1);
      const { holders, lastFence } = await locks.inspect(name);
      expect([holders[0]?.metadata, lastFence]).toEqual([metadata, lease.fence]);
    }
  });

  test("P4 tryAcquire rejects with unavailable before the client's own timeout if the server never responds", async () => {
    const name = newName();
    run.gateway.faults.inject({ action: "hang", times: Number.POSITIVE_INFINITY, when: isAbout(name) });
    const failure = run.locks(options).tryAcquire(name, { ttlMs: 600 });
    // The client's first attempt alone takes 5 s. Timers fire in order, even on a slow machine.
    const clientTimeout = sleep(4500, "the client's timeout");
    await expect(Promise.race([failure, clientTimeout])).rejects.toMatchObject({ code: "unavailable" });
  });

  test("P10 an error contains no part of the request", async () => {
    const name = newName();
    await run.gateway.command("SADD", `holdfast:{${name}}`, "not a lock");
    await expectRefusal(run.locks(options), "kind-mismatch", name);
  });
});

describe("a failed request", () => {
  test("is retried after a 5xx response, even though the Upstash client hides the status code", async () => {
    const name = newName();
    const events: LockEvent[] = [];
    const locks = run.locks({}, {}, (event) => events.push(event));
    run.gateway.faults.inject({ action: "status", status: 503, when: isAbout(name) });
    await locks.acquire(name);
    expect(events).toContainEqual(
      expect.objectContaining({ type: "retried", during: "acquire", attempt: 1 }),
    );
  });

  test("isn't retried if the token is wrong", async () => {
    const redis = new Redis({ url: run.gateway.url, token: "wrong", enableTelemetry: false });
    const { requests } = await run.gateway.meter.read();
    await expectRefusal(createLocks({ store: upstashStore(redis) }), "unauthorized");
    expect((await run.gateway.meter.read()).requests - requests).toBeLessThanOrEqual(1);
  });

  test.each(["<html>502 EVALSHA secret</html>", "{}", '{"error":"Bad Gateway"}', "[]", '"text"', ""])(
    "rejects with unavailable if a proxy responds with the body %j",
    async (body) => {
      vi.stubGlobal("fetch", async () => new Response(body));
      await expectRefusal(run.locks({}, { retry: { retries: 1, minDelayMs: 1 } }), "unavailable");
    },
  );
});

test("lock commands bypass auto-pipelining but still go through the client's middleware", async () => {
  const redis = run.redis();
  const seen: unknown[] = [];
  redis.use(async (request, next) => {
    seen.push(request.body);
    return next(request);
  });
  const locks = createLocks({ store: upstashStore(redis) });
  await Promise.all([redis.set("a", 1), redis.incr("a"), locks.acquire("alone")]);
  expect(seen).toContainEqual(expect.arrayContaining([expect.stringMatching(/^EVAL/)]));
  expect(seen).toContainEqual([
    ["set", "a", 1],
    ["incr", "a"],
  ]);
});

// A global database has replicas, which may lag behind or lack a script.
test.each([[{}], [{ oldest: true }]])(
  "each script request carries the previous response's sync token, even after a script cache miss (%o)",
  async (options) => {
    const locks = run.locks(options);
    await (await locks.acquire(newName())).release();
    const name = newName();
    const seen: { script: string; sent: string | null; answered: string | null }[] = [];
    const { fetch } = globalThis;
    vi.spyOn(globalThis, "fetch").mockImplementation(async (input, init) => {
      const response = await fetch(input, init);
      const sent = new Headers(init?.headers).get("upstash-sync-token");
      const [script, ...others] = JSON.parse(String(init?.body));
      const answered = response.ok ? response.headers.get("upstash-sync-token") : null;
      if (others.includes(`holdfast:{${name}}`)) seen.push({ script, sent, answered });
      return response;
    });
    run.gateway.faults.inject({ action: "flush-scripts", when: isAbout(name) });
    const lease = await locks.acquire(name);
    await lease.extend();
    expect(await lease.release()).toBe("released");
    expect(seen.slice(0, 2).map(({ script }) => script)).toEqual(["EVALSHA", "EVAL"]);
    const succeeded = seen.filter(({ answered }) => answered);
    expect(succeeded.length).toBeGreaterThan(2);
    expect(succeeded.slice(1).map(({ sent }) => sent)).toEqual(
      succeeded.slice(0, -1).map(({ answered }) => answered),
    );
  },
);

describe("a waiter", () => {
  test.each(CLIENT_VARIANTS.filter(([name]) => /^(defaults|responseEncoding|@upstash)/.test(name)))(
    "is notified through the event stream and confirms the lock in one request, using a client with %s",
    async (_, options) => {
      const name = newName();
      const [ours, theirs] = [run.locks(options), run.locks(options)];
      await (await ours.acquire(newName())).release();
      const seen: string[] = [];
      run.gateway.faults.inject({
        action: "delay-reply",
        when(request) {
          if (request.path !== "/" || isAbout(name)(request)) seen.push(request.path);
          return false;
        },
      });
      const lease = await ours.acquire(name);
      const waiting = theirs.acquire(name);
      // The waiter joins the queue, opens the stream, and checks once for a missed grant.
      const afterStream = () => {
        const stream = seen.findIndex((path) => path.startsWith("/subscribe/"));
        return stream < 0 ? [] : seen.slice(stream + 1);
      };
      // A heartbeat poll would look the same, and can come after 3,750 ms.
      await vi.waitFor(() => expect(afterStream()).toEqual(["/"]), 3000);
      await lease.release();
      await (await waiting).release();
      // The poll, the holder's release, the confirmation, the waiter's release.
      expect(afterStream()).toEqual(["/", "/", "/", "/"]);
    },
  );

  test("can't subscribe if the client has a custom requester, but tryAcquire still works", async () => {
    const { client } = run.redis() as unknown as { client: { request(request: unknown): unknown } };
    const store = upstashStore(
      new Redis({ request: (request: unknown) => client.request(request) } as never),
    );
    expect("subscribe" in store).toBe(false);
    expect(await createLocks({ store }).tryAcquire(newName())).not.toBeNull();
  });

  test("subscribe rejects with unavailable if the event stream doesn't open within timeoutMs", async () => {
    const isStream = ({ path }: FaultRequest) => path.startsWith("/subscribe/");
    run.gateway.faults.inject({ action: "hang", when: isStream });
    const store = upstashStore(run.redis(), { timeoutMs: 100 });
    const opening = store.subscribe?.("x", () => {}, new AbortController().signal);
    await expect(opening).rejects.toMatchObject({ code: "unavailable" });
  });
});

const config = { url: "http://127.0.0.1:1", token: "token" };

test.each([
  undefined,
  "https://db.upstash.io",
  config,
  { eval: () => {}, evalsha: () => {}, sendCommand: () => {}, status: "end" },
  new Redis(config).pipeline(),
])("upstashStore throws for the non-client argument %s, and the error says what to pass", (foreign) => {
  expect(() => upstashStore(foreign as never)).toThrow("new Redis({ url, token })");
});

test("upstashStore throws if the client would send its token to an Upstash host over plain HTTP", () => {
  expect(() => upstashStore(new Redis({ ...config, url: "http://eu1-db.upstash.io" }))).toThrow("https:");
});

test.each([{ timeoutMs: 0 }, { timeout: 1000 }, { retry: { retries: -1 } }])(
  "P12 upstashStore throws immediately for the invalid options %j",
  (options) => {
    expect(() => upstashStore(new Redis(config), options as never)).toThrow(
      expect.objectContaining({ code: "invalid-argument" }),
    );
  },
);

test("upstashStore accepts Node, Cloudflare, Fastly, and custom-requester clients", () => {
  upstashStore(new Redis(config));
  upstashStore(new CloudflareRedis(config));
  upstashStore(new FastlyRedis({ ...config, backend: "db" }));
  upstashStore(new Redis({ request: async () => ({ result: "PONG" as never }) }));
});
