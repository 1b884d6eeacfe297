import { once } from "node:events";
import { createServer, request } from "node:http";
import type { AddressInfo } from "node:net";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { freePort } from "../../packages/dev/testing/node/free-port.ts";
import {
  redisServerPath,
  startRedisCluster,
  startRedisServer,
} from "../../packages/dev/testing/node/index.ts";
import { onRealEngine, TOKEN } from "../support/fixture.ts";
import { startSingleAddressCluster } from "../support/single-address-cluster.ts";
import { setupCli } from "./cli.ts";

onRealEngine("CLI connection settings", (fixture) => {
  const cli = setupCli();
  const run = (env: Record<string, string>) =>
    cli.run(["lock", fixture.name(), "--", "echo", "ran"], { env });
  const vercel = () => ({ KV_REST_API_URL: fixture.gateway.url, KV_REST_API_TOKEN: TOKEN });

  it("connects using Vercel's KV_REST_API_URL and KV_REST_API_TOKEN", async () => {
    expect(await run(vercel())).toMatchObject({ code: 0, out: "ran\n" });
  });

  it("lock and doctor connect using UPSTASH_REDIS_URL and UPSTASH_REDIS_TOKEN", async () => {
    const env = { UPSTASH_REDIS_URL: fixture.gateway.url, UPSTASH_REDIS_TOKEN: TOKEN };
    expect(await run(env)).toMatchObject({ code: 0, out: "ran\n" });
    const { out } = await cli.run(["doctor", "--json"], { env });
    expect(JSON.parse(out)).toMatchObject({ ok: true, database: { over: "REST" } });
  });

  it.skipIf(redisServerPath() === null)(
    "connects to a redis:// URL in HOLDFAST_REDIS_URL, and reports authentication and connection errors",
    async () => {
      await using redis = await startRedisServer();
      const env = { HOLDFAST_REDIS_URL: redis.url };
      expect(await run(env)).toMatchObject({ code: 0, out: "ran\n", err: "" });
      expect((await cli.run(["ls"], { env })).out).toContain("mutex");
      expect(await run({ HOLDFAST_REDIS_URL: redis.url.replace("//", "//ann:secret@") })).toMatchObject({
        code: 77,
        err: "holdfast: HOLDFAST_REDIS_URL: check the username and password (WRONGPASS).\n",
      });
      await redis.stop();
      // Vercel's variables may belong to another database.
      expect(await run({ ...vercel(), ...env })).toMatchObject({
        code: 69,
        err: "holdfast: the Redis server at HOLDFAST_REDIS_URL cannot be reached (ECONNREFUSED).\n",
      });
    },
  );

  it.skipIf(redisServerPath() === null)("ls refuses to list one node of a Redis Cluster", async () => {
    await using cluster = await startRedisCluster();
    for (const { url } of cluster.masters)
      expect(await cli.run(["ls"], { env: { HOLDFAST_REDIS_URL: url } })).toMatchObject({
        code: 78,
        out: "",
        err: expect.stringContaining("one node of a Redis Cluster"),
      });
  });

  it.skipIf(redisServerPath() === null)(
    "ls lists a cluster that serves every slot from one address",
    async () => {
      await using redis = await startSingleAddressCluster();
      const env = { HOLDFAST_REDIS_URL: redis.url };
      await run(env);
      expect(await cli.run(["ls"], { env })).toMatchObject({
        code: 0,
        out: expect.stringContaining("mutex"),
      });
    },
  );

  it.each<[string, Record<string, string>, number, RegExp]>([
    ["no connection variables are set", {}, 78, /UPSTASH_REDIS_REST_URL and UPSTASH_REDIS_REST_TOKEN/],
    ["a URL is set without a token", { KV_REST_API_URL: "https://x" }, 78, /KV_REST_API_TOKEN is not/],
    [
      "UPSTASH_REDIS_TOKEN contains an invalid character",
      { UPSTASH_REDIS_URL: "http://127.0.0.1:1", UPSTASH_REDIS_TOKEN: "token;" },
      78,
      /^holdfast: UPSTASH_REDIS_TOKEN contains ";"/,
    ],
    [
      "HOLDFAST_NAMESPACE is set together with HOLDFAST_URL",
      { HOLDFAST_URL: "http://x", HOLDFAST_API_KEY: "key", HOLDFAST_NAMESPACE: "a" },
      64,
      /^holdfast: HOLDFAST_NAMESPACE and --namespace /,
    ],
    [
      "HOLDFAST_URL has no scheme",
      { HOLDFAST_URL: "localhost:8787", HOLDFAST_API_KEY: "key" },
      64,
      /HOLDFAST_URL must/,
    ],
    ["the token is wrong", { UPSTASH_REDIS_REST_TOKEN: "wrong-secret" }, 77, /^(?!.*wrong-secret)/],
    [
      "the REST URL starts with redis://",
      { UPSTASH_REDIS_REST_URL: "redis://localhost" },
      64,
      /^holdfast: UPSTASH_REDIS_REST_URL must start with https:\/\/\. For a TCP \(redis:\/\/\) URL, use HOLDFAST_REDIS_URL\.\n$/,
    ],
    [
      "the token has an unclosed quote",
      { UPSTASH_REDIS_REST_TOKEN: '"quoted' },
      64,
      /^holdfast: UPSTASH_REDIS_REST_TOKEN must be the value alone, without quotes/,
    ],
  ])("exits with a specific error if %s", async (_what, env, code, text) => {
    const rest = { UPSTASH_REDIS_REST_URL: fixture.gateway.url, UPSTASH_REDIS_REST_TOKEN: TOKEN };
    const others = Object.keys(env).some((name) => name in rest) ? rest : {};
    expect(await run({ ...others, ...env })).toMatchObject({
      code,
      out: "",
      err: expect.stringMatching(text),
    });
  });

  describe("behind a proxy", () => {
    /** Forwards everything to the gateway, whose hostname only this proxy can resolve. */
    const proxy = createServer((incoming, outgoing) => {
      const { method, headers, url = "" } = incoming;
      const forwarded = request(
        fixture.gateway.url + new URL(url).pathname,
        { method, headers },
        (response) => response.pipe(outgoing.writeHead(response.statusCode ?? 502, response.headers)),
      );
      incoming.pipe(forwarded).on("error", () => outgoing.destroy());
    });
    beforeAll(() => once(proxy.listen(0, "127.0.0.1"), "listening"));
    afterAll(() => void proxy.close());
    const inside = { UPSTASH_REDIS_REST_URL: "http://redis.invalid", UPSTASH_REDIS_REST_TOKEN: TOKEN };

    it.each(["http://", ""])("connects through HTTP_PROXY=%s127.0.0.1:PORT", async (scheme) => {
      const { port } = proxy.address() as AddressInfo;
      const env = { ...inside, HTTP_PROXY: `${scheme}127.0.0.1:${port}` };
      expect(await run(env)).toMatchObject({ code: 0, out: "ran\n", err: "" });
    });

    it.each([
      ["the proxy is unreachable", {}, "Requests go through the proxy set in HTTP_PROXY"],
      [
        "the Node version has no proxy support",
        {
          NODE_OPTIONS: `--import=data:text/javascript,${encodeURIComponent('import http from "node:http"; delete http.setGlobalProxyFromEnv;')}`,
        },
        "Holdfast needs Node 26 or later",
      ],
    ])("exits with code 69 and explains the cause if %s", async (_what, env, text) => {
      const unused = `http://127.0.0.1:${await freePort()}`;
      expect(await run({ ...inside, HTTP_PROXY: unused, ...env })).toMatchObject({
        code: 69,
        out: "",
        err: expect.stringContaining(text),
      });
    });
  });
});
