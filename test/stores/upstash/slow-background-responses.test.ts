import { Redis } from "@upstash/redis";
import { Redis as NewestRedis } from "upstash-redis-newest";
import { Redis as OldestRedis } from "upstash-redis-oldest";
import { afterEach, describe, expect, test, vi } from "vitest";
import { extendScript, releaseScript } from "../../../packages/sdk/core/commands/scripts.generated.ts";
import { upstashStore } from "../../../packages/sdk/stores/upstash/index.ts";

const CLIENTS = { oldest: OldestRedis, workspace: Redis, newest: NewestRedis } as unknown as Record<
  string,
  typeof Redis
>;
const ACQUIRE = { name: "acquire", source: "return 1", digest: "acquire", keyLockingDigest: "acquire" };

afterEach(() => void vi.unstubAllGlobals());

/** Replaces `fetch` with a server that numbers its responses and can delay the next script's. */
function startServer({ hasScripts = true } = {}) {
  const readTokens: (string | null)[] = [];
  let newestToken = 0;
  let holdResponse: (() => Promise<void>) | undefined;
  vi.stubGlobal("fetch", async (url: string, { body, headers }: RequestInit) => {
    const [name] = [JSON.parse(String(body))].flat(2);
    if (name === "EVALSHA" && !hasScripts) return Response.json({ error: "NOSCRIPT" }, { status: 400 });
    if (name === "get") readTokens.push(new Headers(headers).get("upstash-sync-token"));
    else newestToken++;
    const init = { headers: { "upstash-sync-token": String(newestToken) } };
    if (name.startsWith("EVAL")) await holdResponse?.();
    return Response.json(url.endsWith("/pipeline") ? [{ result: null }] : { result: null }, init);
  });
  /** Resolves when a script has run, with a function that delivers its response. */
  const holdNextScript = () =>
    new Promise<() => void>((onHeld) => {
      holdResponse = () => {
        holdResponse = undefined;
        return new Promise((deliver) => onHeld(deliver));
      };
    });
  return { readTokens, holdNextScript };
}

const VARIANTS = Object.keys(CLIENTS).flatMap((version) =>
  ["none", "added first", "added last"].map((middleware) => ({ version, middleware })),
);

describe.each(VARIANTS)("the $version client (middleware: $middleware)", ({ version, middleware }) => {
  function connect() {
    const redis = new (CLIENTS[version] ?? Redis)({
      url: "http://127.0.0.1:9",
      token: "token",
      retry: false,
    });
    const seenByMiddleware = vi.fn();
    const addMiddleware = () =>
      redis.use(async (request, next) => {
        seenByMiddleware();
        return next({ ...request });
      });
    if (middleware === "added first") addMiddleware();
    const store = upstashStore(redis);
    if (middleware === "added last") addMiddleware();
    return { redis, store, seenByMiddleware };
  }

  test.each([
    ["a renewal", "a write", extendScript, true],
    ["a renewal", "an acquisition", extendScript, true],
    ["a renewal that sends its source", "a write", extendScript, false],
    ["a release", "a write", releaseScript, true],
  ])("a slow response to %s doesn't replace the token from %s", async (_, overtaker, script, hasScripts) => {
    const { readTokens, holdNextScript } = startServer({ hasScripts });
    const { redis, store } = connect();
    const held = holdNextScript();
    const slowRequest = store.run(script, [], []);
    const deliver = await held;
    await (overtaker === "a write" ? redis.set("balance", 50) : store.run(ACQUIRE, [], []));
    deliver();
    await slowRequest;
    await redis.get("balance");
    expect(readTokens).toEqual(["2"]);
  });

  test("adopts the token from a release that nothing overtook, and sends it through middleware", async () => {
    const { readTokens } = startServer();
    const { redis, store, seenByMiddleware } = connect();
    await redis.set("balance", 50);
    await store.run(releaseScript, [], []);
    await redis.get("balance");
    expect(readTokens).toEqual(["2"]);
    expect(seenByMiddleware).toHaveBeenCalledTimes(middleware === "none" ? 0 : 3);
  });
});
