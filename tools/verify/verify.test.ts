/** @module-tag nightly */

import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempDisposableSync, readFileSync, writeFileSync } from "node:fs";
import { request } from "node:http";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { text as readText } from "node:stream/consumers";
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { type Gateway, startGateway } from "../../packages/dev/gateway/index.ts";
import { serve } from "../../test/support/http-server.ts";
import { startMockRestServer } from "../../test/support/mock-serverless-redis-http.ts";
import { MAX_COMMANDS } from "./redis-command-budget.ts";

const TOKEN = "token-of-the-test";
/** The user's existing keys. One has a name that a test might also use. */
const OWN_KEYS = ["holdfast:{invoice:42}", "secretKey"];
const STOPPED_AFTER_ONE_FAILURE = /Tests +1 failed \| \d+ passed \| \d{2,} skipped/;

let gateway: Gateway;
beforeEach(async () => {
  gateway = await startGateway({ port: 0, tokens: TOKEN, faults: true });
  for (const key of OWN_KEYS) await gateway.command("SET", key, "mine");
});
afterEach(() => gateway.close());

function verify(...args: string[]) {
  return verifyAt({ url: gateway.url, token: TOKEN }, ...args);
}

function verifyAt({ url, token }: { readonly url: string; readonly token: string }, ...args: string[]) {
  const child = spawn(process.execPath, ["tools/verify/run.ts", ...args], {
    env: {
      PATH: process.env.PATH,
      NO_COLOR: "1",
      UPSTASH_REDIS_REST_URL: url,
      UPSTASH_REDIS_REST_TOKEN: token,
    },
  });
  let output = "";
  for (const stream of [child.stdout, child.stderr]) stream.on("data", (text) => (output += text));
  return { child, ended: once(child, "close").then(([code]) => ({ code, output })) };
}

const keys = async () => ((await gateway.command("KEYS", "*")) as unknown[]).map(String).sort();
const billed = async () => (await gateway.meter.read()).billedCommands;
const untilLockTestsStart = () =>
  vi.waitFor(async () => expect((await keys()).join()).toContain("contract-"), {
    timeout: 50_000,
    interval: 200,
  });

it("npm run verify passes the doctor checks and contract tests within its command limit, and leaves no keys behind", {
  timeout: 180_000,
}, async () => {
  const { code, output } = await verify().ended;
  expect(code, output).toBe(0);
  expect(output).toContain("Locks work with this database.");
  for (const check of ["once", "jobs", "is-first"])
    expect(output).toMatch(new RegExp(`^${check} +fine `, "m"));
  expect(output).toMatch(/Tests +\d{2,} passed/);
  expect(output).not.toMatch(/\d+ skipped/);
  expect(output).not.toContain(TOKEN);
  expect(await keys()).toEqual(OWN_KEYS);
  // The budget uses an estimate, so it must stay well above actual usage.
  expect(await billed()).toBeLessThan(MAX_COMMANDS / 4);
});

it("npm run verify skips only the subscription tests, and says why, if the server has no event streams", {
  timeout: 180_000,
}, async () => {
  await using srh = await startMockRestServer();
  const { code, output } = await verifyAt(srh).ended;
  expect(code, output).toBe(0);
  expect(output).toContain("Checks with warnings: replicas, wake-ups.");
  expect(output).toMatch(/Tests +\d{2,} passed \| 2 skipped/);
  expect(output).toContain("doesn't offer subscriptions");
  expect(output).toContain("All its keys are deleted.");
});

it("npm run verify skips one test, and says why, if PUBLISH doesn't count subscribers", {
  timeout: 180_000,
}, async () => {
  await using proxy = await serve(async (incoming, outgoing) => {
    const { url, method, headers } = incoming;
    const body = await readText(incoming).catch(() => "");
    // These are the messages that doctor and the contract tests publish.
    const isPublish = /"(message \d|anybody\?)"/.test(body);
    const forwarded = request(gateway.url + url, { method, headers }, async (reply) => {
      outgoing.writeHead(Number(reply.statusCode), reply.headers);
      if (isPublish) outgoing.end((await readText(reply)).replace('"result":1', '"result":0'));
      else reply.pipe(outgoing);
    });
    outgoing.on("close", () => forwarded.destroy());
    forwarded.on("error", () => outgoing.destroy()).end(body);
  });
  const { code, output } = await verifyAt({ url: proxy.url, token: TOKEN }).ended;
  expect(code, output).toBe(0);
  expect(output).toMatch(/Tests +\d{2,} passed \| 1 skipped/);
  expect(output).toContain("PUBLISH doesn't count subscribers");
});

it("npm run verify exits with code 1 and cleans up without exceeding --max-commands if the limit is too low", async () => {
  const { code, output } = await verify("--max-commands", "5000").ended;
  expect([code, output]).toEqual([1, expect.stringContaining("limit of billed commands is reached")]);
  expect(output).toMatch(STOPPED_AFTER_ONE_FAILURE);
  expect(await billed()).toBeLessThanOrEqual(5000);
  expect(await keys()).toEqual(OWN_KEYS);
});

it("npm run verify runs the contract tests, but exits with code 1, if a doctor check fails", {
  timeout: 180_000,
}, async () => {
  await gateway.command("CONFIG", "SET", "maxmemory", "1gb");
  await gateway.command("CONFIG", "SET", "maxmemory-policy", "allkeys-lru");
  const { code, output } = await verify().ended;
  expect([code, output]).toEqual([1, expect.stringContaining("Failed checks: eviction.")]);
  expect(output).toMatch(/Tests +\d{2,} passed \(/);
  expect(output).toContain("The contract tests passed, but doctor didn't");
});

it("npm run verify passes if doctor's only error is that its hand-over check timed out", {
  timeout: 180_000,
}, async () => {
  gateway.faults.inject({
    action: "delay-reply",
    delayMs: 1500,
    times: Number.POSITIVE_INFINITY,
    when: ({ commands }) => commands.join().includes("turn-free"),
  });
  const { code, output } = await verify().ended;
  expect([code, output]).toEqual([0, expect.stringContaining("hand-over check timed out, but")]);
});

it("npm run verify continues after failed tests, and stops only once the token is rejected", async () => {
  const reject = (text: string, status: number, error: string) =>
    gateway.faults.inject({
      action: "status",
      status,
      error,
      times: Number.POSITIVE_INFINITY,
      when: ({ commands }) => commands.join().includes(text),
    });
  for (const text of ["return 9007199254740900", "status_reply('PONG')"])
    reject(text, 400, "ERR unsupported");
  const { ended } = verify();
  await Promise.race([untilLockTestsStart(), ended]);
  reject("", 401, `WRONGPASS invalid token ${TOKEN}`);
  const { code, output } = await ended;
  expect([code, output]).toEqual([1, expect.stringContaining("The tests can't continue")]);
  expect(output).toMatch(/Tests +3 failed \| \d+ passed \| \d{2,} skipped/);
  expect(output).not.toContain(TOKEN);
});

it("npm run verify skips the remaining tests if the database becomes unreachable", async () => {
  const { ended } = verify();
  // This script is sent without a lease, so its test doesn't keep retrying until one expires.
  let isDown = false;
  gateway.faults.inject({
    action: "drop-request",
    times: Number.POSITIVE_INFINITY,
    when: ({ commands }) => (isDown ||= commands.join().includes("status_reply('PONG')")),
  });
  const { code, output } = await ended;
  expect([code, output]).toEqual([1, expect.stringContaining("The tests can't continue")]);
  expect(output).toMatch(STOPPED_AFTER_ONE_FAILURE);
  expect(output).not.toContain(TOKEN);
});

it.each(["the token is wrong", "the database is unreachable"])(
  "npm run verify runs no tests if %s",
  async (problem) => {
    if (problem === "the database is unreachable") await gateway.close();
    const token = problem === "the token is wrong" ? `wrong-${TOKEN}` : TOKEN;
    const { code, output } = await verifyAt({ url: gateway.url, token }).ended;
    expect([code, output]).toEqual([1, expect.stringContaining("The tests can't continue")]);
    expect(output).toMatch(/Tests +no tests/);
    expect(output).not.toContain(TOKEN);
  },
);

it("npm run verify doesn't start Vitest if no connection is configured", async () => {
  const { code, output } = await verifyAt({ url: "", token: "" }).ended;
  expect([code, output]).toEqual([1, expect.stringContaining("No connection is configured")]);
  expect(output).not.toContain("Test Files");
});

it("npm run verify exits with code 78 before sending any request if --connection is empty or conflicts with the environment", async () => {
  using folder = mkdtempDisposableSync(join(tmpdir(), "holdfast-verify-test-"));
  const file = join(folder.path, "staging.env");
  writeFileSync(file, `UPSTASH_REDIS_REST_URL=${gateway.url}/staging\n`);
  for (const [argument, message] of [
    [file, "conflicts with the environment's UPSTASH_REDIS_REST_URL"],
    ["", "cannot be read"],
  ] as const) {
    const { code, output } = await verify("--connection", argument).ended;
    expect([code, output]).toEqual([78, expect.stringContaining(message)]);
  }
  expect((await gateway.meter.read()).requests).toBe(0);
});

it("npm run verify deletes its keys and exits with code 1 on SIGINT", async () => {
  const { child, ended } = verify();
  await untilLockTestsStart();
  child.kill("SIGINT");
  expect((await ended).code).toBe(1);
  expect(await keys()).toEqual(OWN_KEYS);
});

it.each(["many", "10", "1500.5"])(
  "npm run verify exits with code 2 before sending any request if --max-commands is %s",
  async (limit) => {
    const { code, output } = await verify("--max-commands", limit).ended;
    expect([code, output]).toEqual([2, expect.stringContaining(`--max-commands cannot be ${limit}`)]);
    expect((await gateway.meter.read()).requests).toBe(0);
  },
);

it("the Upstash CI workflow passes the default command limit to npm run verify", () => {
  const workflow = readFileSync(".github/workflows/upstash.yml", "utf8");
  expect(workflow).toContain(`run: npm run verify -- --max-commands ${MAX_COMMANDS}\n`);
});
