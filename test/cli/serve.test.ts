import { once } from "node:events";
import { readFileSync } from "node:fs";
import { request } from "node:http";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { Redis } from "ioredis";
import { afterAll, beforeAll, describe, expect, it, vi } from "vitest";
import { type Gateway, startGateway } from "../../packages/dev/gateway/index.ts";
import { freePort } from "../../packages/dev/testing/node/free-port.ts";
import { startRedisCluster, startRedisServer } from "../../packages/dev/testing/node/index.ts";
import { createLocks, restStore } from "../../packages/sdk/core/index.ts";
import { TOKEN } from "../support/fixture.ts";
import { clearBeforeRetry } from "../support/flush-database-before-retry.ts";
import { TRUST_ENV } from "../support/loopback-certificate.ts";
import { startSingleAddressCluster } from "../support/single-address-cluster.ts";
import { startTlsFront } from "../support/tls-front.ts";
import { type CliProcess, setupCli } from "./cli.ts";
import { cpuTimeMs, listDescendants, memoryKilobytes } from "./process-usage.ts";

// Tests `holdfast serve`, which runs the lock service and dashboard on Node.

const KEY = "operator-key-for-tests";
const cli = setupCli();
/** Startup can be slow on a busy machine. CPU time is tested separately. */
const PATIENCE = { timeout: 60_000, interval: 20 };
vi.setConfig({ testTimeout: 120_000 });

let gateway: Gateway;
beforeAll(async () => {
  gateway = await startGateway({ port: 0, tokens: TOKEN });
});
afterAll(() => gateway.close());

const overRest = () => ({
  UPSTASH_REDIS_REST_URL: gateway.url,
  UPSTASH_REDIS_REST_TOKEN: TOKEN,
  HOLDFAST_API_KEY: KEY,
});

async function ready(service: CliProcess): Promise<string> {
  await vi.waitFor(() => expect(service.err()).toMatch(/dashboard are at http/), PATIENCE);
  return /at (http\S+)/.exec(service.err())?.[1] ?? "";
}

function serve(env: Record<string, string> = {}, args: readonly string[] = []) {
  return cli.start(["serve", "--port", "0", ...args], { env: { HOLDFAST_LOGS: "off", ...env } });
}

const call = (url: string, key: string, body?: object) =>
  fetch(url, {
    headers: { authorization: `Bearer ${key}`, "content-type": "application/json" },
    ...(body && { method: "POST", body: JSON.stringify(body) }),
  });

/** Creates the Redis user that the settings reference describes, and returns the settings to connect as that user. */
async function withDocumentedAcl(redisUrl: string): Promise<Record<string, string>> {
  const page = readFileSync(new URL("../../docs/reference/settings.md", import.meta.url), "utf8");
  const rules = /^ACL SETUSER service on >TOKEN (.+)$/m.exec(page)?.[1]?.split(" ") ?? [];
  const more = /`(\+command[^`]*)`/.exec(page)?.[1]?.split(" ") ?? [];
  const admin = new Redis(redisUrl);
  await admin.call("ACL", "SETUSER", "service", "on", ">secret", ...rules, ...more);
  admin.disconnect();
  return {
    HOLDFAST_REDIS_URL: redisUrl.replace("//", "//service:secret@"),
    HOLDFAST_API_KEY: KEY,
  };
}

clearBeforeRetry(() => gateway);

it("holdfast serve uses UPSTASH_REDIS_URL and UPSTASH_REDIS_TOKEN", async () => {
  const env = { UPSTASH_REDIS_URL: gateway.url, UPSTASH_REDIS_TOKEN: TOKEN };
  const service = serve({ ...env, HOLDFAST_API_KEY: KEY });
  await call(`${await ready(service)}/v1/locks/short-names/acquire`, KEY, {});
  expect(await createLocks({ env }).inspect("short-names")).toMatchObject({ held: true });
  service.child.kill("SIGTERM");
  await service.ended;
});

it("holdfast serve --memory generates an API key, starts in under 2 s of CPU time, and leaves no processes behind", async () => {
  const service = serve({}, ["--memory"]);
  const url = await ready(service);
  const engines = listDescendants(service.pid);
  // CPU time is independent of machine load.
  expect([service.pid, ...engines].map(cpuTimeMs).reduce((sum, ms) => sum + ms)).toBeLessThan(2000);

  const key = /not set; using (\S+) for this run/.exec(service.err())?.[1] ?? "";
  expect((await call(`${url}/v1/locks/a/acquire`, key, {})).status).toBe(200);
  expect((await call(`${url}/v1/locks/a`, "local-token")).status).toBe(401);
  expect(await (await fetch(`${url}/healthz`)).json()).toMatchObject({ status: "ok" });
  for (const page of ["/", "/docs"])
    expect((await fetch(`${url}${page}`)).headers.get("content-type")).toBe("text/html; charset=utf-8");

  // CORS only allows local development origins.
  const allowed = async (origin: string) =>
    (await fetch(`${url}/healthz`, { headers: { origin } })).headers.get("access-control-allow-origin");
  expect(await allowed("http://localhost:5173")).toBe("http://localhost:5173");
  expect(await allowed("https://app.example")).toBeNull();

  service.child.kill("SIGTERM");
  expect(await service.ended).toMatchObject({ code: 0, out: "" });
  expect(engines.length).toBeGreaterThan(0);
  await vi.waitFor(() => {
    for (const pid of engines) expect(() => process.kill(pid, 0)).toThrow();
  }, PATIENCE);
});

it("holdfast serve with a REST URL shares its locks with other clients of the database", async () => {
  const service = serve(overRest(), ["--namespace", "serve-test"]);
  const url = await ready(service);
  const { lease } = await (await call(`${url}/v1/locks/shared/acquire`, KEY, {})).json();
  const store = restStore({ url: gateway.url, token: TOKEN });
  expect(await createLocks({ store, namespace: "serve-test" }).inspect("shared")).toMatchObject({
    held: true,
    lastFence: lease.fence,
  });
  expect(service.err()).not.toContain(KEY);
});

it("holdfast serve works with a redis:// URL and the documented ACL permissions", async () => {
  await using redis = await startRedisServer();
  const service = serve(await withDocumentedAcl(redis.url));
  const url = await ready(service);
  expect((await call(`${url}/v1/locks/a/acquire`, KEY, {})).status).toBe(200);
  const look = await cli.run(["inspect", "a", "--json"], { env: { HOLDFAST_REDIS_URL: redis.url } });
  expect(JSON.parse(look.out)).toMatchObject({ held: true });
  for (const path of ["/healthz", "/v1/locks", "/v1/history", "/v1/jobs", "/metrics"])
    expect((await call(`${url}${path}`, KEY)).status, path).toBe(200);
  const events = await call(`${url}/v1/events`, KEY);
  expect(events.status).toBe(200);
  await events.body?.cancel();
});

it("holdfast serve logs a warning but still starts if the database does not respond", async () => {
  const broken = `http://127.0.0.1:${await freePort()}`;
  const service = serve({ ...overRest(), UPSTASH_REDIS_REST_URL: broken });
  const url = await ready(service);
  await vi.waitFor(
    () => expect(service.err()).toMatch(/warning: requests will fail .* didn't respond/),
    PATIENCE,
  );
  expect((await fetch(`${url}/livez`)).status).toBe(200);
  expect((await fetch(`${url}/healthz`)).status).toBe(503);
});

describe("holdfast serve's cluster warning", () => {
  async function expectOneWarning(service: CliProcess): Promise<void> {
    await vi.waitFor(() => expect(service.err()).toMatch(/warning: .*Redis Cluster.*unclustered/), PATIENCE);
    service.child.kill("SIGTERM");
    expect(await service.ended).toMatchObject({ code: 0 });
    expect(service.err().match(/warning:/g)).toHaveLength(1);
  }

  it("appears once on a cluster behind one address, where single locks still work", async () => {
    await using redis = await startSingleAddressCluster();
    const service = serve(await withDocumentedAcl(redis.url));
    expect((await call(`${await ready(service)}/v1/locks/a/acquire`, KEY, {})).status).toBe(200);
    await expectOneWarning(service);
  });

  it("appears once on each node of a cluster with several addresses", async () => {
    await using cluster = await startRedisCluster();
    for (const { url } of cluster.masters) await expectOneWarning(serve(await withDocumentedAcl(url)));
  });
});

it("holdfast serve uses less than 160 MB of memory under load", async () => {
  // Containers run the built CLI. The other tests' bundle is unminified and uses 40 MB more.
  const program = join(import.meta.dirname, "../../dist/cli.js");
  const service = cli.start(["serve", "--port", "0"], {
    env: { HOLDFAST_LOGS: "off", ...overRest() },
    wrapCommand: ([node = "", , ...words]) => [node, program, ...words],
  });
  const url = await ready(service);
  const names = Array.from({ length: 50 }, (_, i) => `${url}/v1/locks/small:${i}/acquire`);
  for (let round = 0; round < 10; round++)
    await Promise.all(names.map((name) => call(name, KEY, { waitMs: 200 })));
  expect(memoryKilobytes(service.pid)).toBeLessThan(160_000);
});

describe("holdfast serve receiving a slow 10 MB upload", () => {
  it.each<[string, string, Record<string, string>, number]>([
    ["413 if Content-Length is set", KEY, { "content-length": "10000000" }, 413],
    ["413 if the body is chunked", KEY, {}, 413],
    ["401 if the API key is invalid", "unknown", { "content-length": "10000000" }, 401],
  ])("keeps the connection open and responds with %s", async (_, key, headers, status) => {
    const url = await ready(serve(overRest()));
    const sending = request(`${url}/v1/locks/a/acquire`, {
      method: "POST",
      headers: { authorization: `Bearer ${key}`, ...headers },
    });
    const answered = once(sending, "response");
    answered.catch(() => {});
    const part = Buffer.alloc(500_000);
    for (let parts = 0; parts < 20; parts++) {
      await new Promise<void>((resolve, reject) =>
        sending.write(part, (error) => (error ? reject(error) : resolve())),
      );
      // Simulate a slow connection. Most clients don't read the response while sending.
      await sleep(60);
    }
    sending.end();
    const [answer] = await answered;
    expect(answer.statusCode).toBe(status);
    answer.resume();
  });
});

describe("holdfast serve with invalid settings", () => {
  const unused = async () => ({ HOLDFAST_REDIS_URL: `redis://127.0.0.1:${await freePort()}` });
  it.each<[string, () => Record<string, string> | Promise<Record<string, string>>, number, string]>([
    ["no database is set", () => ({}), 78, "pass --memory"],
    [
      "the database's variables are misspelled",
      () => ({ UPSTASH_REST_URL: gateway.url, UPSTASH_REST_TOKEN: TOKEN, HOLDFAST_API_KEY: KEY }),
      78,
      "No database is configured",
    ],
    [
      "UPSTASH_REDIS_URL is set without HOLDFAST_API_KEY",
      () => ({ UPSTASH_REDIS_URL: gateway.url, UPSTASH_REDIS_TOKEN: TOKEN }),
      78,
      "HOLDFAST_API_KEY",
    ],
    [
      "a persistent database is set without HOLDFAST_API_KEY",
      () => ({ ...overRest(), HOLDFAST_API_KEY: "" }),
      78,
      "HOLDFAST_API_KEY",
    ],
    [
      "the database URL is set without a token",
      () => ({ UPSTASH_REDIS_REST_URL: gateway.url }),
      78,
      "UPSTASH_REDIS_REST_TOKEN",
    ],
    [
      "HOLDFAST_HISTORY has an invalid value",
      () => ({ ...overRest(), HOLDFAST_HISTORY: "never" }),
      78,
      "HOLDFAST_HISTORY must be on or off",
    ],
    ["PORT is not a number", () => ({ PORT: "eighty" }), 78, "PORT"],
    ["the Redis server is unreachable", unused, 69, "database"],
    ["the port is in use", () => ({ ...overRest(), PORT: `${gateway.port}` }), 69, "is in use"],
    ["HOLDFAST_REDIS_URL is not a redis:// URL", () => ({ HOLDFAST_REDIS_URL: gateway.url }), 78, "redis://"],
  ])("exits with an error message and no stack trace if %s", async (_, env, code, text) => {
    const ended = await cli.run(["serve"], { env: await env() });
    expect(ended.err).toContain(text);
    expect(ended).toMatchObject({ code, out: "" });
    expect(ended.err).not.toContain(" at ");
  });

  it.each<[string, () => Record<string, string>]>([
    ["UPSTASH_REDIS_REST_URL", overRest],
    ["KV_REST_API_URL", () => ({ KV_REST_API_URL: gateway.url, KV_REST_API_TOKEN: TOKEN })],
    ["HOLDFAST_REDIS_URL", () => ({ HOLDFAST_REDIS_URL: `redis://:${TOKEN}@127.0.0.1:${gateway.port}` })],
    ["HOLDFAST_NODES", () => ({ HOLDFAST_NODES: JSON.stringify([{ url: gateway.url, token: TOKEN }]) })],
  ])("exits with code 78 if --memory is combined with %s", async (variable, env) => {
    const ended = await cli.run(["serve", "--memory", "--port", "0"], { env: env() });
    expect(ended).toMatchObject({ code: 78, out: "" });
    expect(ended.err).toContain(`--memory can't be used with a database, but ${variable} is set`);
    expect(ended.err).not.toContain(TOKEN);
  });
});

it("P15 holdfast serve looks up an API key after its HTTP/2 connection to the database goes silent", async () => {
  await using front = await startTlsFront(gateway.url);
  const url = await ready(serve({ ...overRest(), ...TRUST_ENV, UPSTASH_REDIS_REST_URL: front.url }));
  const response = await call(`${url}/v1/keys`, KEY, {
    label: "app",
    scopes: ["locks:read"],
    prefixes: [""],
  });
  const { key } = (await response.json()) as { key: string };
  expect(front.requests[0]?.httpVersion).toBe("2.0");
  front.network.silence();
  await expect.poll(async () => (await call(`${url}/v1/me`, key)).status, { timeout: 20_000 }).toBe(200);
});
