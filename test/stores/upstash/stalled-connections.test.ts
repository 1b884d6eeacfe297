import { Redis as NewestRedis } from "upstash-redis-newest";
import { Redis as OldestRedis } from "upstash-redis-oldest";
import { afterEach, describe, expect, it, vi } from "vitest";
import { upstashStore } from "../../../packages/sdk/stores/upstash/index.ts";

const SCRIPT = { name: "acquire", source: "return 1", digest: "acquire", keyLockingDigest: "acquire" };
const OTHER_URL = "https://metrics.invalid/";

afterEach(() => void vi.unstubAllGlobals());

/** Replaces `fetch` with a runtime whose shared connections to the database are silent. */
function silenceSharedConnections() {
  const fetch = vi.fn(async (url: string, { keepalive, signal, body }: RequestInit) => {
    if (keepalive === false && String(body).includes("EVALSHA"))
      return Response.json({ error: "NOSCRIPT" }, { status: 400 });
    if (keepalive === false || url === OTHER_URL) return Response.json({ result: 1 });
    return new Promise<never>((_, reject) => signal?.addEventListener("abort", () => reject(signal.reason)));
  });
  vi.stubGlobal("fetch", fetch);
  return fetch;
}

describe.each([
  ["oldest", OldestRedis as unknown as typeof NewestRedis],
  ["newest", NewestRedis],
])("with the %s client and a silent connection", (_, Redis) => {
  const connect = () =>
    new Redis({ url: `https://${crypto.randomUUID()}.invalid`, token: "token", retry: false });

  it("loads and runs the script on another connection, and leaves the global fetch in place", async () => {
    const fetch = silenceSharedConnections();
    expect(await upstashStore(connect(), { timeoutMs: 600 }).run(SCRIPT, [], [])).toBe(1);
    expect(fetch.mock.calls.slice(-2).map(([, { keepalive }]) => keepalive)).toEqual([false, false]);
    expect(fetch.mock.calls.filter(([, { keepalive }]) => keepalive === false)).toHaveLength(2);
    expect(globalThis.fetch).toBe(fetch);
  });

  it("still runs the middleware, and leaves its requests to other hosts alone", async () => {
    const fetch = silenceSharedConnections();
    const redis = connect();
    redis.use((request, next) => {
      void globalThis.fetch(OTHER_URL, { keepalive: true });
      return next({ ...request, body: ["rewritten"] });
    });
    expect(await upstashStore(redis).run(SCRIPT, [], [])).toBe(1);
    expect(fetch.mock.calls.slice(-2)).toEqual([
      [OTHER_URL, { keepalive: true }],
      [expect.any(String), expect.objectContaining({ body: '["rewritten"]', keepalive: false })],
    ]);
  });
});
