import { Redis } from "@upstash/redis";
import { Redis as NewestRedis } from "upstash-redis-newest";
import { Redis as OldestRedis } from "upstash-redis-oldest";
import { afterEach, describe, expect, test, vi } from "vitest";
import { upstashStore } from "../../../packages/sdk/stores/upstash/index.ts";

const SCRIPT = { name: "slow", source: "return 1", digest: "digest", keyLockingDigest: "digest" };
const CONFIG = {
  url: "http://127.0.0.1:9",
  token: "token",
  enableTelemetry: false,
  retry: false,
} as const;
const CLIENTS = { oldest: OldestRedis, workspace: Redis, newest: NewestRedis } as unknown as Record<
  string,
  typeof Redis
>;

afterEach(() => void vi.unstubAllGlobals());

/** Replaces `fetch` with a server that numbers its responses and never answers a script. */
function startServer() {
  const reads: { sent: string | null; newest: string }[] = [];
  let onScript: (signal: AbortSignal) => void;
  const scriptSignal = new Promise<AbortSignal>((resolve) => {
    onScript = resolve;
  });
  let newestToken = 0;
  vi.stubGlobal("fetch", async (url: string, { method, body, headers, signal }: RequestInit) => {
    // An earlier test's unanswered script can cause a connection probe, which isn't a write.
    if (method === "OPTIONS") return new Response();
    if (String(body).includes("EVAL") && signal) {
      signal.throwIfAborted();
      onScript(signal);
      await new Promise((_, reject) => signal.addEventListener("abort", () => reject(signal.reason)));
    }
    const isRead = String(body).includes('"get"');
    if (isRead)
      reads.push({ sent: new Headers(headers).get("upstash-sync-token"), newest: String(newestToken) });
    else newestToken++;
    const reply = { result: null };
    return Response.json(url.endsWith("/pipeline") ? JSON.parse(String(body)).map(() => reply) : reply, {
      headers: { "upstash-sync-token": String(newestToken) },
    });
  });
  return { reads, scriptSignal };
}

const VARIANTS = Object.keys(CLIENTS).flatMap((version) =>
  [true, false].flatMap((enableAutoPipelining) =>
    [true, false].map((hasMiddleware) => ({ version, enableAutoPipelining, hasMiddleware })),
  ),
);

describe.each(VARIANTS)(
  "the $version client (auto-pipelining: $enableAutoPipelining, middleware: $hasMiddleware)",
  ({ version, enableAutoPipelining, hasMiddleware }) => {
    test.each([
      ["times out", "before"],
      ["is aborted", "before"],
      ["is aborted", "during"],
    ])("reads with its newest token if a request %s, after a write %s it", async (failure, writeTime) => {
      const { reads, scriptSignal } = startServer();
      const redis = new (CLIENTS[version] ?? Redis)({ ...CONFIG, enableAutoPipelining });
      if (hasMiddleware) redis.use(async (request, next) => next({ ...request }));
      const store = upstashStore(redis, {
        timeoutMs: failure === "times out" ? 50 : 30_000,
        retry: { retries: 0 },
      });
      await redis.set("balance", 1);

      const pendingReads: Promise<unknown>[] = [];
      /** Starts a read now, and after each of the next promise callbacks. */
      function readRepeatedly(): void {
        let tick = Promise.resolve();
        pendingReads.push(redis.get("balance"));
        for (let i = 0; i < 30; i++) {
          tick = tick.then(() => {});
          pendingReads.push(tick.then(() => redis.get("balance")));
        }
      }
      const controller = new AbortController();
      controller.signal.addEventListener("abort", readRepeatedly);
      const request = store.run(SCRIPT, [], [], { signal: controller.signal }).catch((error) => error);
      (await scriptSignal).addEventListener("abort", readRepeatedly);
      if (writeTime === "during") await redis.set("balance", 2);
      if (failure === "is aborted") controller.abort();
      expect(await request).toBeInstanceOf(Error);
      await redis.get("balance");
      await Promise.all(pendingReads);

      expect(reads).not.toEqual([]);
      expect(reads.map(({ sent }) => sent)).toEqual(reads.map(({ newest }) => newest));
      expect(redis.readYourWritesSyncToken).toBe(writeTime === "during" ? "2" : "1");
    });
  },
);

test.each(Object.entries(CLIENTS))(
  "the %s client sends no token with readYourWrites: false",
  async (_, Client) => {
    const { reads } = startServer();
    const redis = new Client({ ...CONFIG, readYourWrites: false });
    const store = upstashStore(redis, { timeoutMs: 50, retry: { retries: 0 } });
    redis.readYourWritesSyncToken = "from-a-cookie";
    await expect(store.run(SCRIPT, [], [])).rejects.toMatchObject({ code: "unavailable" });
    await redis.get("balance");
    expect(reads).toMatchObject([{ sent: null }]);
  },
);

test("a custom requester can still clear its token", () => {
  const requester = { readYourWrites: true, upstashSyncToken: "1", request: async () => ({}) };
  upstashStore(new Redis(requester));
  requester.upstashSyncToken = "";
  expect(requester.upstashSyncToken).toBe("");
});

test("the app can still replace its client's token", async () => {
  const { reads } = startServer();
  const redis = new Redis(CONFIG);
  upstashStore(redis);
  redis.readYourWritesSyncToken = "from-a-cookie";
  await redis.get("balance");
  expect(reads).toMatchObject([{ sent: "from-a-cookie" }]);
});
