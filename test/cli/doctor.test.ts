import { readFileSync } from "node:fs";
import { request as forward } from "node:http";
import { text } from "node:stream/consumers";
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from "vitest";
import { withBilledCount } from "../../packages/cli/doctor/checks/lock-latency-and-cost.ts";
import type { Report } from "../../packages/cli/doctor/report.ts";
import { type GatewayOptions, startGateway } from "../../packages/dev/gateway/index.ts";
import {
  redisServerPath,
  startRedisCluster,
  startRedisServer,
  startReplicatedRedis,
} from "../../packages/dev/testing/node/index.ts";
import { createLocks, restStore } from "../../packages/sdk/core/index.ts";
import { createCron } from "../../packages/sdk/cron/index.ts";
import { onRealEngine, TOKEN } from "../support/fixture.ts";
import { serve } from "../support/http-server.ts";
import { startSingleAddressCluster } from "../support/single-address-cluster.ts";
import { startTcpProxy } from "../support/tcp-proxy.ts";
import { setupCli } from "./cli.ts";

/** Empty variables are treated as unset. */
const NOTHING = { UPSTASH_REDIS_REST_URL: "", UPSTASH_REDIS_REST_TOKEN: "" };
const cli = setupCli();
const settings = readFileSync(new URL("../../docs/reference/settings.md", import.meta.url), "utf8");
const [, documented = ""] = /^ACL SETUSER locks on >TOKEN (.+)$/m.exec(settings) ?? [];

type Way = { readonly redis: string } | { readonly rest: string; readonly token?: string };

function envOf(way: Way): Record<string, string> {
  return "redis" in way
    ? { ...NOTHING, HOLDFAST_REDIS_URL: way.redis }
    : { UPSTASH_REDIS_REST_URL: way.rest, UPSTASH_REDIS_REST_TOKEN: way.token ?? TOKEN };
}

async function examine(way: Way, ...options: string[]) {
  const { code, out, err } = await cli.run(["doctor", "--json", ...options], { env: envOf(way) });
  expect(err).toBe("");
  const report = JSON.parse(out) as Report;
  expect(code).toBe(report.ok ? 0 : 1);
  const checks = Object.fromEntries(report.checks.map((finding) => [finding.check, finding]));
  const statuses = Object.fromEntries(report.checks.map(({ check, status }) => [check, status]));
  return { report, checks, statuses, out };
}

onRealEngine("holdfast doctor over REST", (f) => {
  it("finds no problems in a healthy database, and leaves no keys behind", async () => {
    await f.gateway.command("FLUSHALL");
    const { report, checks } = await examine({ rest: f.gateway.url });
    expect(report.checks.filter(({ status }) => status !== "fine").map(({ check }) => check)).toEqual([
      "script-limit",
    ]);
    expect(report).toMatchObject({
      ok: true,
      keysLeft: 0,
      database: { over: "REST", host: "this machine" },
    });
    expect(checks.connection?.found).toMatch(/^(Redis|Valkey) \d+\.\d+\.\d+, [\d.]+ ms round trip$/);
    expect(checks["read-regions"]?.cure).toContain("upstashStore(redis)");
    const { freeRequests, handOverRequests } = checks["hand-over"]?.data ?? {};
    // On a busy machine, one round may need an extra request.
    expect([freeRequests, Math.round(Number(handOverRequests))]).toEqual([2, 3]);
    expect(checks.cost?.data?.freeCommands).toBeGreaterThan(5);
    expect(await f.gateway.command("DBSIZE")).toBe(0);
  });

  it("leaves the application's job list unchanged, even with a maximum-length namespace", async () => {
    const namespace = "n".repeat(64);
    const cron = createCron({ store: restStore({ url: f.gateway.url, token: TOKEN }), namespace });
    await cron.run({ job: f.name(), occurrence: "first" }, () => {});
    await cron.close();
    const list = () => f.gateway.command("ZRANGE", `${namespace}:jobs:{all}:names`, "0", "-1");
    const before = await list();
    expect(before).not.toEqual([]);
    expect((await examine({ rest: f.gateway.url }, "--namespace", namespace)).statuses.jobs).toBe("fine");
    expect(await list()).toEqual(before);
  });

  it("counts the same number of billed commands as the server", async () => {
    let counted = 0;
    const store = withBilledCount(restStore({ url: f.gateway.url, token: TOKEN }), (commands) => {
      counted += commands;
    });
    const use = async () => {
      const lease = await createLocks({ store }).acquire("billed");
      await lease.extend();
      await lease.release();
    };
    // Loads the scripts.
    await use();
    await f.gateway.meter.reset();
    counted = 0;
    await use();
    expect(counted).toBeGreaterThan(10);
    expect(counted).toBe((await f.gateway.meter.read()).billedCommands);
  });

  it("prints a table without the token or the address", async () => {
    const { code, out } = await cli.run(["doctor"], { env: envOf({ rest: f.gateway.url }) });
    expect(code).toBe(0);
    expect(out).toMatch(/^CHECK +RESULT +FOUND +WHAT TO DO$/m);
    expect(out).toMatch(/^connection +fine +/m);
    expect(out).toMatch(/\n\nLocks work with this database\.\n$/);
    for (const secret of [TOKEN, "127.0.0.1", String(f.gateway.port)]) expect(out).not.toContain(secret);
  });

  it("reports an error and recommends noeviction if Redis could evict locks", async () => {
    await f.gateway.command("CONFIG", "SET", "maxmemory", "200mb", "maxmemory-policy", "volatile-ttl");
    try {
      const { report, checks } = await examine({ rest: f.gateway.url });
      expect(report.ok).toBe(false);
      expect(checks.eviction).toMatchObject({
        status: "problem",
        severity: "error",
        cure: expect.stringContaining("noeviction"),
        data: { policy: "volatile-ttl" },
      });
      await f.gateway.command("CONFIG", "SET", "maxmemory", "0");
      expect((await examine({ rest: f.gateway.url })).report.ok).toBe(true);
    } finally {
      await f.gateway.command("CONFIG", "SET", "maxmemory", "0", "maxmemory-policy", "noeviction");
    }
  });

  it("deletes its keys and exits by the same signal on SIGINT", async () => {
    await f.gateway.command("FLUSHALL");
    const running = cli.start(["doctor", "--script-limit"], { env: envOf({ rest: f.gateway.url }) });
    await expect.poll(() => f.gateway.command("DBSIZE"), { timeout: 15_000, interval: 2 }).toBeGreaterThan(0);
    running.child.kill("SIGINT");
    expect(await running.ended).toMatchObject({ signal: "SIGINT", out: "" });
    expect(await f.gateway.command("DBSIZE")).toBe(0);
  });
});

describe("holdfast doctor with a misconfigured or limited database", () => {
  async function newGateway(options?: GatewayOptions) {
    const gateway = await startGateway({ port: 0, tokens: TOKEN, ...options });
    onTestFinished(() => gateway.close());
    return gateway;
  }

  it("reports a wrong token with advice, without printing the token", async () => {
    const gateway = await newGateway();
    const { report, checks, out } = await examine({ rest: gateway.url, token: "wrong-secret-token" });
    const cure = expect.stringContaining("token");
    expect(checks.connection).toMatchObject({ status: "not-allowed", severity: "error", cure });
    expect(report.checks).toHaveLength(19);
    expect(report.keysLeft).toBe(0);
    expect(out).not.toContain("wrong-secret");
  });

  it("reports a read-only token and a request size limit", async () => {
    const gateway = await newGateway({
      maxRequestBytes: 100_000,
      tokens: [
        { name: "reader", token: "reader-token", access: "read-only" },
        { name: "app", token: TOKEN, access: "full" },
      ],
    });
    expect((await examine({ rest: gateway.url, token: "reader-token" })).checks).toMatchObject({
      connection: { status: "fine" },
      scripts: { status: "not-allowed", cure: "Add +eval to the Redis user's ACL." },
    });
    expect((await examine({ rest: gateway.url })).checks["request-size"]).toMatchObject({
      status: "problem",
      data: { bytes: 64_000 },
    });
  });

  it("reports an exceeded plan limit as a plan problem, not a token problem", async () => {
    const error = "ERR This database has reached current Fixed plan limits.";
    await using stopped = await serve((_, answer) => answer.writeHead(403).end(JSON.stringify({ error })));
    const { checks, statuses } = await examine({ rest: stopped.url });
    expect(checks.connection).toMatchObject({ severity: "error", cure: expect.stringContaining("plan") });
    expect(Object.values(statuses)).not.toContain("not-allowed");
  });

  it("advises checking the URL if it returns a web page", async () => {
    await using page = await serve((_, answer) => answer.end("<!doctype html>"));
    const { checks } = await examine({ rest: page.url });
    const cure = expect.stringContaining("Check the URL");
    expect(checks.connection).toMatchObject({ status: "unknown", severity: "error", cure });
  });

  it.each([
    ["REST", (port: number) => ({ rest: `http://127.0.0.1:${port}` })],
    ["TCP", (port: number) => ({ redis: `redis://127.0.0.1:${port}` })],
  ])("reports within 20 seconds that the database does not respond over %s", async (_, way) => {
    await using silent = await startTcpProxy((await newGateway()).port);
    silent.stall("both");
    const began = performance.now();
    const { report, statuses } = await examine(way(silent.port));
    expect(performance.now() - began).toBeLessThan(20_000);
    expect(report.ok).toBe(false);
    expect(statuses).toMatchObject({ connection: "unknown", eviction: "unknown", "hand-over": "unknown" });
    expect(report.checks).toHaveLength(19);
  });

  it("finds no problems with strict key locking, and measures script run time with --script-limit", async () => {
    const gateway = await newGateway({ strictKeyLocking: true });
    const { report, checks } = await examine({ rest: gateway.url }, "--script-limit");
    expect(report.checks.filter(({ severity }) => severity !== "none")).toEqual([]);
    expect(checks["script-limit"]).toMatchObject({ status: "fine", data: { ranMs: expect.any(Number) } });
  });

  it("declares a key in the namespace for every script", async () => {
    const gateway = await newGateway();
    const scripts: string[][] = [];
    await using front = await serve(async (request, response) => {
      const sent = await text(request).catch(() => "");
      if (sent.startsWith('["EVAL')) scripts.push(JSON.parse(sent));
      if (sent.startsWith('[["EVAL')) scripts.push(...JSON.parse(sent));
      const headers = { authorization: `Bearer ${TOKEN}` };
      forward(gateway.url + request.url, { method: request.method, headers })
        .on("response", (reply) => reply.pipe(response.writeHead(Number(reply.statusCode), reply.headers)))
        .on("error", () => response.destroy())
        .end(sent);
    });
    const { report } = await examine({ rest: front.url }, "--script-limit", "--namespace", "shop");
    expect(report).toMatchObject({ ok: true, keysLeft: 0 });
    const keyless = scripts.filter(([, , keyCount, key]) => keyCount === "0" || !key?.startsWith("shop:"));
    expect(scripts).not.toEqual([]);
    expect(keyless.map(([, source]) => source)).toEqual([]);
  });

  it("passes with advice about latency if the round trip takes 300 ms", async () => {
    const gateway = await newGateway();
    await using far = await startTcpProxy(gateway.port);
    far.delayMs = 150;
    const { report, checks } = await examine({ rest: `http://127.0.0.1:${far.port}` });
    expect(checks["hand-over"]?.status).toBe("fine");
    expect(checks.connection?.cure).toMatch(
      /^Each lock needs two requests, which take \d+ ms from this machine.* region/,
    );
    expect(report.ok).toBe(true);
  });

  it("warns about the subscriber count, not a proxy, if messages arrive but PUBLISH returns 0", async () => {
    const gateway = await newGateway();
    await using front = await serve(async (request, response) => {
      const sent = await text(request).catch(() => "");
      const headers = { authorization: `Bearer ${TOKEN}` };
      forward(gateway.url + request.url, { method: request.method, headers })
        .on("response", (reply) => reply.pipe(response.writeHead(Number(reply.statusCode), reply.headers)))
        .on("error", () => response.destroy())
        .end(sent.replace("return redis.call('PUBLISH'", "return 0 * redis.call('PUBLISH'"));
    });
    const { report, checks } = await examine({ rest: front.url });
    expect(checks["wake-ups"]).toMatchObject({
      severity: "warning",
      found: expect.stringContaining("PUBLISH does not return the number of subscribers"),
      cure: expect.stringContaining("jump the queue"),
      data: { receiversCounted: false },
    });
    expect(report.ok).toBe(true);
  });

  it("reports wake-ups as unsupported but lock handover as working if /subscribe is unavailable", async () => {
    const gateway = await newGateway();
    await using front = await serve(async (request, answer) => {
      if (request.url?.startsWith("/subscribe"))
        return answer.writeHead(400).end('{"error":"ERR Command is not available"}');
      const chunks: Buffer[] = [];
      for await (const chunk of request) chunks.push(chunk as Buffer);
      const headers = { authorization: `Bearer ${TOKEN}` };
      const body = Buffer.concat(chunks);
      const reply = await fetch(gateway.url + request.url, { method: "POST", headers, body });
      answer.writeHead(reply.status).end(await reply.text());
    });
    const { statuses } = await examine({ rest: front.url });
    expect(statuses).toMatchObject({ "wake-ups": "not-supported", "hand-over": "fine" });
  });
});

describe.skipIf(redisServerPath() === null && !process.env.CI)("holdfast doctor over TCP", () => {
  const stack = new AsyncDisposableStack();
  let port = 0;
  const USERS = {
    documented,
    channelless: "~* resetchannels +@all",
    elsewhere: "~other:* &* +@all",
    partly: "~* &* +@all -zadd -hset",
  };
  beforeAll(async () => {
    const users = Object.entries(USERS).flatMap(([name, rules]) => [
      "--user",
      ...`${name} on >a-secret-password ${rules}`.split(" "),
    ]);
    port = stack.use(await startRedisServer({ args: users })).port;
  });
  afterAll(() => stack.disposeAsync());
  const as = (user: string, password = "a-secret-password") =>
    examine({ redis: `redis://${user}:${password}@127.0.0.1:${port}` });

  it("passes with the documented ACL, even though optional permissions are missing", async () => {
    const { report, statuses, out } = await as("documented");
    expect(report).toMatchObject({ ok: true, keysLeft: 0, database: { over: "TCP" } });
    expect(statuses).toMatchObject({
      scripts: "fine",
      commands: "fine",
      lifetimes: "fine",
      "script-memory": "fine",
      sha1hex: "fine",
      channels: "fine",
      "wake-ups": "fine",
      "hand-over": "fine",
      "key-locking": "not-supported",
      eviction: "not-allowed",
      replicas: "not-allowed",
      list: "not-allowed",
      "script-errors": "fine",
      once: "fine",
      "is-first": "fine",
      jobs: "not-allowed",
    });
    expect(out).not.toMatch(/a-secret|documented|127\.0/);
  });

  it.each([
    [
      "channelless",
      {
        commands: { status: "fine" },
        channels: { severity: "warning", cure: expect.stringContaining('"&holdfast:*"') },
        "wake-ups": { cure: expect.stringContaining("poll") },
      },
    ],
    ["elsewhere", { commands: { status: "not-allowed", cure: expect.stringContaining('"~holdfast:*"') } }],
    ["partly", { commands: { status: "not-allowed", cure: "Add +hset +zadd to the Redis user's ACL." } }],
  ])("reports the missing ACL permissions of the Redis user named %s", async (user, found) => {
    expect((await as(user)).checks).toMatchObject(found);
  });

  it("reports a wrong password without printing the credentials", async () => {
    const { checks, report, out } = await as("partly", "wrong-password");
    expect(checks.connection).toMatchObject({ status: "not-allowed", severity: "error" });
    expect(report.keysLeft).toBe(0);
    expect(out).not.toMatch(/wrong-password|partly/);
  });

  it("reports a primary's replica count, and reports an error if connected to a replica", async () => {
    await using redis = await startReplicatedRedis({ replicas: 1 });
    const primary = await examine({ redis: redis.primary.url });
    expect(primary.checks.replicas).toMatchObject({ status: "fine", data: { replicas: 1 } });
    const replica = await examine({ redis: redis.replicas[0]?.url ?? "" });
    const cure = expect.stringContaining("primary");
    expect(replica.checks.replicas).toMatchObject({ status: "problem", severity: "error", cure });
  });

  it("passes on a cluster that serves all slots from one endpoint, as hosted clusters do", async () => {
    await using redis = await startSingleAddressCluster();
    const { report, checks } = await examine({ redis: redis.url });
    expect(checks.slots).toMatchObject({ status: "fine", data: { divided: true } });
    expect(checks.slots?.cure).toContain("For the lock service, use an unclustered database");
    expect(report.ok).toBe(true);
  });

  it("reports an error if connected to a single node of a multi-node cluster", async () => {
    await using cluster = await startRedisCluster();
    const { checks } = await examine({ redis: cluster.masters[0]?.url ?? "" });
    const cure = expect.stringMatching(/SDK.*new Cluster.*lock service and the CLI.*unclustered/);
    expect(checks.slots).toMatchObject({ status: "problem", severity: "error", cure });
  });
});
