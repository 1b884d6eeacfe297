import { once } from "node:events";
import { readFileSync } from "node:fs";
import { request } from "node:http";
import { setTimeout as sleep } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import { Redis } from "ioredis";
import { afterAll, beforeAll, describe, expect, it, vi } from "vitest";
import { type Gateway, startGateway } from "../../packages/dev/gateway/index.ts";
import { freePort } from "../../packages/dev/testing/node/free-port.ts";
import { startRedisServer } from "../../packages/dev/testing/node/index.ts";
import { createLocks, restStore } from "../../packages/sdk/core/index.ts";
import { clearBeforeSecondTry } from "../support/clear-before-retry.ts";
import { TOKEN } from "../support/fixture.ts";
import { type CliProcess, commandLine } from "./cli.ts";

// Tests `holdfast serve`, which runs the lock service and dashboard on Node.

const KEY = "operator-key-for-tests";
const cli = commandLine();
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

clearBeforeSecondTry(() => gateway);

it("uses the database of UPSTASH_REDIS_URL if it has a key, and otherwise still starts in memory", async () => {
  const env = { UPSTASH_REDIS_URL: gateway.url, UPSTASH_REDIS_TOKEN: TOKEN };
  const [withKey, withoutKey] = [serve({ ...env, HOLDFAST_API_KEY: KEY }), serve(env)];
  await call(`${await ready(withKey)}/v1/locks/short-names/acquire`, KEY, {});
  expect(await createLocks({ env }).inspect("short-names")).toMatchObject({ held: true });
  await ready(withoutKey);
  expect(withoutKey.err()).toContain("Locks are stored in memory");
  for (const service of [withKey, withoutKey]) {
    service.child.kill("SIGTERM");
    await service.ended;
  }
});

it("without a database, it uses one in memory, creates a key, starts within two seconds, and leaves no process behind", async () => {
  const service = serve();
  const url = await ready(service);
  const engines = childrenOf(service.pid);
  // CPU time is independent of machine load.
  expect([service.pid, ...engines].map(processorMs).reduce((sum, ms) => sum + ms)).toBeLessThan(2000);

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

it("with a REST URL, it shares its locks with other clients of the database", async () => {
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

it("with redis://, it connects directly to the server, and the documented rights are sufficient", async () => {
  const page = readFileSync(new URL("../../docs/guides/service/README.md", import.meta.url), "utf8");
  const rules = /^ACL SETUSER service on >TOKEN (.+)$/m.exec(page)?.[1]?.split(" ") ?? [];
  const more = /`(\+\w[^`]*)`/.exec(page)?.[1]?.split(" ") ?? [];
  await using redis = await startRedisServer();
  const admin = new Redis(redis.url);
  await admin.call("ACL", "SETUSER", "service", "on", ">secret", ...rules, ...more);
  admin.disconnect();
  const service = serve({
    HOLDFAST_REDIS_URL: redis.url.replace("//", "//service:secret@"),
    HOLDFAST_API_KEY: KEY,
  });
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

it("warns at the start if the database does not answer, and runs nevertheless", async () => {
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

it("fits into a small container", async () => {
  // Containers run the built CLI. The other tests' bundle is unminified and uses 40 MB more.
  const program = fileURLToPath(new URL("../../dist/cli.js", import.meta.url));
  const service = cli.start(["serve", "--port", "0"], {
    env: { HOLDFAST_LOGS: "off", ...overRest() },
    through: ([node = "", , ...words]) => [node, program, ...words],
  });
  const url = await ready(service);
  const names = Array.from({ length: 50 }, (_, i) => `${url}/v1/locks/small:${i}/acquire`);
  for (let round = 0; round < 10; round++)
    await Promise.all(names.map((name) => call(name, KEY, { waitMs: 200 })));
  const [, kilobytes] = /^VmHWM:\s+(\d+)/m.exec(readFileSync(`/proc/${service.pid}/status`, "utf8")) ?? [];
  expect(Number(kilobytes)).toBeLessThan(160_000);
});

describe("a body of 10 MB over a slow connection gets a response instead of a reset connection", () => {
  it.each<[string, string, Record<string, string>, number]>([
    ["with its length", KEY, { "content-length": "10000000" }, 413],
    ["in chunks", KEY, {}, 413],
    ["without a valid key", "unknown", { "content-length": "10000000" }, 401],
  ])("%s", async (_, key, headers, status) => {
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

describe("reports invalid settings at the start", () => {
  const unused = async () => ({ HOLDFAST_REDIS_URL: `redis://127.0.0.1:${await freePort()}` });
  it.each<[string, () => Record<string, string> | Promise<Record<string, string>>, number, string]>([
    [
      "no key for a persistent database",
      () => ({ ...overRest(), HOLDFAST_API_KEY: "" }),
      78,
      "HOLDFAST_API_KEY",
    ],
    ["half a database", () => ({ UPSTASH_REDIS_REST_URL: gateway.url }), 78, "UPSTASH_REDIS_REST_TOKEN"],
    ["a setting", () => ({ HOLDFAST_HISTORY: "never" }), 78, "HOLDFAST_HISTORY must be on or off"],
    ["the variable PORT", () => ({ PORT: "eighty" }), 78, "PORT"],
    ["an unavailable Redis server", unused, 69, "database"],
    ["a port that is in use", () => ({ ...overRest(), PORT: `${gateway.port}` }), 69, "is in use"],
    ["another protocol", () => ({ HOLDFAST_REDIS_URL: gateway.url }), 78, "redis://"],
  ])("%s", async (_, env, code, text) => {
    const ended = await cli.run(["serve"], { env: await env() });
    expect(ended.err).toContain(text);
    expect(ended).toMatchObject({ code, out: "" });
    expect(ended.err).not.toContain(" at ");
  });
});

function childrenOf(pid: number): number[] {
  const list = readFileSync(`/proc/${pid}/task/${pid}/children`, "utf8").trim();
  return list === "" ? [] : list.split(" ").map(Number);
}

/** Returns a process's CPU time in milliseconds. Fields 14 and 15 in proc(5) are in hundredths of a second. */
function processorMs(pid: number): number {
  const fields = readFileSync(`/proc/${pid}/stat`, "utf8").split(") ")[1]?.split(" ") ?? [];
  return (Number(fields[11]) + Number(fields[12])) * 10;
}
