/** Tests the improvements over @upstash/lock 0.2.1 described in docs/guides/migrating/README.md and in `Lock`'s JSDoc. */

import { Redis } from "@upstash/redis";
import { expect, it, vi } from "vitest";
import { Lock, type LockSource } from "../../packages/sdk/compat/upstash-lock/index.ts";
import { createLocks, restStore } from "../../packages/sdk/core/index.ts";
import { upstashStore } from "../../packages/sdk/stores/upstash/index.ts";
import { onEveryEngine, TOKEN } from "../support/fixture.ts";
import { matchesLock } from "../support/match-requests-by-lock.ts";
import { sleep } from "../support/virtual-time/sleep.ts";

const once = { attempts: 1, delay: 1 };

onEveryEngine("improvements over the original @upstash/lock", (f) => {
  const client = () => new Redis({ url: f.gateway.url, token: TOKEN, enableTelemetry: false });
  const lockOf = (id: string, config: { lease?: number; retry?: typeof once } = {}) =>
    new Lock({ id, redis: client(), ...config });
  const endOf = async (id: string) => (await f.client().locks.inspect(id)).holders[0]?.expiresAt ?? 0;

  it("P3 acquire() succeeds if its first reply is lost, and the lock can be released", async () => {
    const id = f.name();
    f.gateway.faults.inject({ action: "drop-reply", when: matchesLock(id) });
    const lock = lockOf(id);
    expect(await lock.acquire()).toBe(true);
    expect(await lock.release()).toBe(true);
    expect((await f.client().locks.inspect(id)).held).toBe(false);
  });

  it("acquire(), extend(), and release() retry through a two-second outage", async () => {
    const id = f.name();
    const lock = lockOf(id);
    const away = async (work: () => Promise<boolean>) => {
      f.gateway.faults.inject({
        action: "drop-request",
        times: Number.POSITIVE_INFINITY,
        when: matchesLock(id),
      });
      const back = sleep(2000).then(() => f.gateway.faults.clear());
      expect(await work()).toBe(true);
      await back;
    };
    await away(() => lock.acquire());
    await away(() => lock.extend(1000));
    await away(() => lock.release());
  });

  it.each([
    ["unavailable", { retry: { attempts: 50, delay: 200 } }],
    ["invalid-argument", { lease: 0 }],
  ])(
    "a caller whose acquire() throws %s can't release the holder's lease on a shared instance",
    async (code, config) => {
      const id = f.name();
      const shared = lockOf(id, { lease: 60_000 });
      expect(await shared.acquire()).toBe(true);
      const failure = shared.acquire(config).catch((error: unknown) => error);
      if (code === "unavailable") {
        await vi.waitFor(async () => expect((await f.client().locks.inspect(id)).waiting).toBe(1));
        f.gateway.faults.inject({ action: "drop-request", times: Number.POSITIVE_INFINITY });
      }
      expect(await failure).toMatchObject({ code });
      f.gateway.faults.clear();
      expect(await shared.release()).toBe(false);
      expect(await lockOf(id).acquire()).toBe(false);
    },
  );

  it("extend() has millisecond precision, and applies only once if its reply is lost", async () => {
    const id = f.name();
    const lock = lockOf(id);
    await lock.acquire();
    expect(await lock.extend(1500)).toBe(true);
    f.gateway.faults.inject({ action: "drop-reply", when: matchesLock(id) });
    expect(await lock.extend(20_000)).toBe(true);
    const leftMs = (await endOf(id)) - Date.now();
    expect(leftMs).toBeGreaterThan(30_000);
    expect(leftMs).toBeLessThanOrEqual(31_500);
    await lock.release();
  });

  it("extend() returns false for an expired lock, even for 1 ms", async () => {
    const lock = lockOf(f.name(), { lease: 100 });
    await lock.acquire();
    await sleep(100);
    expect(await lock.extend(1)).toBe(false);
  });

  it("extend() adds to the full lease duration of a lock that was acquired after waiting", async () => {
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

  it("acquire() with one attempt returns false without waiting for the retry delay", async () => {
    const id = f.name();
    await lockOf(id).acquire();
    const other = lockOf(id, { retry: { attempts: 1, delay: 5000 } });
    const started = performance.now();
    expect(await other.acquire()).toBe(false);
    expect(performance.now() - started).toBeLessThan(2500);
  });

  it("acquires and releases with the default retry settings over a 210 ms round trip", async () => {
    const id = f.name();
    const [holder, other] = [lockOf(id), lockOf(id)];
    f.gateway.faults.latency({ requestMs: 105, replyMs: 105 });
    expect(await holder.acquire()).toBe(true);
    expect(await other.acquire()).toBe(false);
    expect(await holder.release()).toBe(true);
    expect(await other.acquire()).toBe(true);
  });

  it("acquire() rejects with unavailable instead of returning false if the database is unreachable", async () => {
    const away = () => Promise.reject(new TypeError("fetch failed"));
    const lock = new Lock({
      id: "x",
      redis: restStore({ url: "https://store.invalid", token: "x", fetch: away }),
    });
    await expect(lock.acquire()).rejects.toMatchObject({ code: "unavailable" });
    expect(await lock.release()).toBe(false);
    expect(await lock.getStatus()).toBe("FREE");
  });

  it("release() can be called again after it rejects with unavailable", async () => {
    const id = f.name();
    const lock = new Lock({
      id,
      redis: restStore({ url: f.gateway.url, token: TOKEN, retry: { retries: 0 } }),
    });
    await lock.acquire();
    f.gateway.faults.inject({
      action: "drop-request",
      times: Number.POSITIVE_INFINITY,
      when: matchesLock(id),
    });
    await expect(lock.release()).rejects.toMatchObject({ code: "unavailable" });
    expect([await lock.getStatus(), await lock.extend(1000)]).toEqual(["FREE", false]);
    f.gateway.faults.clear();
    expect(await lock.release()).toBe(true);
  });

  it("locks exclude each other whether redis is a client, a URL and token, a store, or a Locks object", async () => {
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
  ["undefined", undefined],
  ["a TCP URL", { url: "rediss://x.example" }, /ioredisStore/],
  ["an ioredis client", { evalsha() {}, pipeline() {}, status: "ready" }],
  ["a mock client", { set() {}, eval() {} }, /memoryStore\(\) from holdfast\/memory/],
  ["a client with a custom requester", new Redis({ request: async () => ({}) as never })],
])(
  "P12 the constructor throws and suggests an alternative if the redis option is %s",
  (_, redis, text = /upstashStore\(client\)/) => {
    expect(() => new Lock({ id: "x", redis: redis as never })).toThrow(
      expect.objectContaining({
        code: "invalid-argument",
        message: expect.stringMatching(text),
      }),
    );
  },
);

it.each([
  { lease: 5 },
  { lease: 1.5 },
  { retry: { attempts: 0 } },
  { retry: { delay: -1 } },
  { retry: { tries: 1 } },
  { id: "" },
])("P12 the constructor throws invalid-argument for the config %j", (config) => {
  const redis = { url: "http://127.0.0.1:1", token: "x" };
  expect(() => new Lock({ id: "x", redis, ...config } as never)).toThrow(
    expect.objectContaining({ code: "invalid-argument" }),
  );
});
