/** Tests the improvements over @upstash/lock 0.2.1 listed in docs/guides/migrating/upstash-lock.md. */

import { Redis } from "@upstash/redis";
import { expect, it, vi } from "vitest";
import { Lock, type LockSource } from "../../packages/sdk/compat/upstash-lock/index.ts";
import { createLocks, restStore } from "../../packages/sdk/core/index.ts";
import { upstashStore } from "../../packages/sdk/stores/upstash/index.ts";
import { onEveryEngine, TOKEN } from "../support/fixture.ts";
import { about } from "../support/keys.ts";

const once = { attempts: 1, delay: 1 };
const pause = (ms: number) => new Promise<void>((resolve) => setTimeout(resolve, ms));

onEveryEngine("improvements of the replacement for @upstash/lock", (f) => {
  const client = () => new Redis({ url: f.gateway.url, token: TOKEN, enableTelemetry: false });
  const lockOf = (id: string, config: { lease?: number; retry?: typeof once } = {}) =>
    new Lock({ id, redis: client(), ...config });
  const endOf = async (id: string) => (await f.client().locks.inspect(id)).holders[0]?.expiresAt ?? 0;

  it("P3 if the first reply is lost, the lock is acquired all the same, and can be released", async () => {
    const id = f.name();
    f.gateway.faults.inject({ action: "drop-reply", when: about(id) });
    const lock = lockOf(id);
    expect(await lock.acquire()).toBe(true);
    expect(await lock.release()).toBe(true);
    expect((await f.client().locks.inspect(id)).held).toBe(false);
  });

  it("if the database is down for as long as the original's client retries, acquire waits", async () => {
    const id = f.name();
    const lock = lockOf(id);
    const away = async (work: () => Promise<boolean>) => {
      f.gateway.faults.inject({ action: "drop-request", times: Number.POSITIVE_INFINITY, when: about(id) });
      const back = pause(2000).then(() => f.gateway.faults.clear());
      expect(await work()).toBe(true);
      await back;
    };
    await away(() => lock.acquire());
    await away(() => lock.extend(1000));
    await away(() => lock.release());
  });

  it("extends by any number of milliseconds, and once if the reply is lost", async () => {
    const id = f.name();
    const lock = lockOf(id);
    await lock.acquire();
    expect(await lock.extend(1500)).toBe(true);
    f.gateway.faults.inject({ action: "drop-reply", when: about(id) });
    expect(await lock.extend(20_000)).toBe(true);
    const leftMs = (await endOf(id)) - Date.now();
    expect(leftMs).toBeGreaterThan(30_000);
    expect(leftMs).toBeLessThanOrEqual(31_500);
    await lock.release();
  });

  it("an expired lock cannot be extended, by however little", async () => {
    const lock = lockOf(f.name(), { lease: 100 });
    await lock.acquire();
    await pause(100);
    expect(await lock.extend(1)).toBe(false);
  });

  it("a lock from the queue is extended from its requested lease", async () => {
    const id = f.name();
    const [first, second] = [lockOf(id), lockOf(id)];
    await first.acquire();
    const waiting = second.acquire({ retry: { attempts: 100, delay: 50 } });
    await vi.waitFor(async () => expect((await f.client().locks.inspect(id)).waiting).toBe(1));
    await first.release();
    await waiting;
    expect(await second.extend(5000)).toBe(true);
    expect((await endOf(id)) - Date.now()).toBeGreaterThan(13_000);
    await second.release();
  });

  it("one attempt is one request, without a pause after it", async () => {
    const id = f.name();
    await lockOf(id).acquire();
    const other = lockOf(id, { retry: { attempts: 1, delay: 5000 } });
    const started = performance.now();
    expect(await other.acquire()).toBe(false);
    expect(performance.now() - started).toBeLessThan(2500);
  });

  it("network time does not count as a try: a distant database is not treated as unavailable", async () => {
    const id = f.name();
    const [holder, other] = [lockOf(id), lockOf(id)];
    f.gateway.faults.latency({ requestMs: 105, replyMs: 105 });
    expect(await holder.acquire()).toBe(true);
    expect(await other.acquire()).toBe(false);
    expect(await holder.release()).toBe(true);
    expect(await other.acquire()).toBe(true);
  });

  it("an unavailable database throws, unlike a busy lock", async () => {
    const away = () => Promise.reject(new TypeError("fetch failed"));
    const lock = new Lock({
      id: "x",
      redis: restStore({ url: "https://store.invalid", token: "x", fetch: away }),
    });
    await expect(lock.acquire()).rejects.toMatchObject({ code: "unavailable" });
    expect(await lock.release()).toBe(false);
    expect(await lock.getStatus()).toBe("FREE");
  });

  it("a release without an answer can be repeated", async () => {
    const id = f.name();
    const lock = new Lock({
      id,
      redis: restStore({ url: f.gateway.url, token: TOKEN, retry: { retries: 0 } }),
    });
    await lock.acquire();
    f.gateway.faults.inject({ action: "drop-request", times: Number.POSITIVE_INFINITY, when: about(id) });
    await expect(lock.release()).rejects.toMatchObject({ code: "unavailable" });
    expect([await lock.getStatus(), await lock.extend(1000)]).toEqual(["FREE", false]);
    f.gateway.faults.clear();
    expect(await lock.release()).toBe(true);
  });

  it("accepts the client, its URL and token, a store or locks, and they exclude each other", async () => {
    const rest = { url: f.gateway.url, token: TOKEN };
    const sources: LockSource[] = [
      client(),
      rest,
      restStore(rest),
      upstashStore(client()),
      createLocks({ store: restStore(rest) }),
    ];
    const id = f.name();
    for (const redis of sources) {
      const lock = new Lock({ id, redis });
      expect(await lock.acquire()).toBe(true);
      for (const other of sources)
        expect(await new Lock({ id, redis: other, retry: once }).acquire()).toBe(false);
      expect(await lock.release()).toBe(true);
    }
  });
});

it.each([
  ["nothing", undefined],
  ["a URL for TCP", { url: "rediss://x.example" }, /ioredisStore/],
  ["an ioredis client", { evalsha() {}, pipeline() {}, status: "ready" }],
  ["a test's fake client", { set() {}, eval() {} }, /memoryStore\(\) from holdfast\/memory/],
  ["a client with a requester of its own", new Redis({ request: async () => ({}) as never })],
])("P12 %s is refused, and the error names what to pass", (_, redis, text = /upstashStore\(client\)/) => {
  expect(() => new Lock({ id: "x", redis: redis as never })).toThrow(
    expect.objectContaining({
      code: "invalid-argument",
      message: expect.stringMatching(text),
    }),
  );
});

it.each([
  { lease: 5 },
  { lease: 1.5 },
  { retry: { attempts: 0 } },
  { retry: { delay: -1 } },
  { retry: { tries: 1 } },
  { id: "" },
])("P12 config %j is refused at once", (config) => {
  const redis = { url: "http://127.0.0.1:1", token: "x" };
  expect(() => new Lock({ id: "x", redis, ...config } as never)).toThrow(
    expect.objectContaining({ code: "invalid-argument" }),
  );
});
