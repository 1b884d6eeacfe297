import { execFile } from "node:child_process";
import { dirname } from "node:path";
import { promisify } from "node:util";
import { afterAll, beforeAll, describe, expect, it, vi } from "vitest";
import { startLocalServer } from "../../packages/dev/gateway/engine/start-local-server.ts";
import { type Gateway, startGateway } from "../../packages/dev/gateway/index.ts";
import { createLocks } from "../../packages/sdk/core/index.ts";
import { setupCli } from "../cli/cli.ts";
import { TOKEN } from "../support/fixture.ts";
import { read } from "./fault-injection/code-samples.ts";
import { blocksOf } from "./markdown-code-blocks.ts";

// Runs the lock service guide's shell commands against `holdfast serve`. dockerfile.test.ts builds the image.

type Settings = Record<string, string>;

const GUIDE = "docs/guides/service/README.md";
const KEY = "operator-key-for-tests";
const cli = setupCli();
vi.setConfig({ testTimeout: 120_000 });

let gateway: Gateway;
beforeAll(async () => {
  gateway = await startGateway({ port: 0, tokens: TOKEN });
});
afterAll(() => gateway.close());
const overRest = () => ({ UPSTASH_REDIS_REST_URL: gateway.url, UPSTASH_REDIS_REST_TOKEN: TOKEN });

/** Returns the service's URL. */
async function serve(env: Settings): Promise<string> {
  const service = cli.start(["serve", "--port", "0"], { env });
  await vi.waitFor(() => expect(service.err()).toMatch(/are at http\S+\s/), { timeout: 60_000 });
  return /at (http\S+)/.exec(service.err())?.[1] ?? "";
}

async function acquireStatus(url: string, name: string): Promise<number> {
  const headers = { authorization: `Bearer ${KEY}`, "content-type": "application/json" };
  const init = { method: "POST", headers, body: '{"ttlMs":600000,"waitMs":0}' };
  return (await fetch(`${url}/v1/locks/${name}/acquire`, init)).status;
}

describe.each([GUIDE, "Dockerfile"])("the docker run command in %s", (path) => {
  const flags = /docker run (.*)/.exec(read(path))?.[1]?.split(" ") ?? [];

  /** Like Docker, passes on every setting in an `--env-file`, but only the shell variables that `-e` names. */
  function startContainer(settings: Settings): Promise<string> {
    const isPassed = (name: string) =>
      flags.includes("--env-file") || flags[flags.indexOf(name) - 1] === "-e";
    const entries = Object.entries({ HOLDFAST_API_KEY: KEY, ...settings });
    return serve(Object.fromEntries(entries.filter(([name]) => isPassed(name))));
  }

  it("starts containers that exclude each other if the database is set with HOLDFAST_REDIS_URL", async ({
    onTestFinished,
  }) => {
    const redis = await startLocalServer();
    onTestFinished(() => redis.stop());
    const settings = { HOLDFAST_REDIS_URL: redis.url };
    const [first, second] = await Promise.all([startContainer(settings), startContainer(settings)]);
    expect([await acquireStatus(first, "report"), await acquireStatus(second, "report")]).toEqual([200, 409]);
  });

  it("starts a container that shares an app's locks if both set HOLDFAST_NAMESPACE", async () => {
    const env = { ...overRest(), HOLDFAST_NAMESPACE: crypto.randomUUID() };
    const url = await startContainer(env);
    await using lease = await createLocks({ env }).acquire(crypto.randomUUID(), { ttlMs: 600_000 });
    expect([await acquireStatus(url, lease.name), await acquireStatus(url, crypto.randomUUID())]).toEqual([
      409, 200,
    ]);
  });
});

it.each([
  ["as printed", "$&"],
  ["with an attemptId", '"attemptId": "my-own-attempt", $&'],
])("the quick start extends and releases its lease if it's acquired %s", async (_, fields) => {
  const url = await serve({ ...overRest(), HOLDFAST_API_KEY: KEY, HOLDFAST_NAMESPACE: crypto.randomUUID() });
  const [, acquire, extendAndRelease] = blocksOf("test", GUIDE, read(GUIDE)).map(({ code }) => code);
  const env = { PATH: process.env.PATH, HOLDFAST_URL: url, HOLDFAST_API_KEY: KEY };
  const run = async (script = "") =>
    (await promisify(execFile)("sh", ["-ec", script], { cwd: dirname(cli.file("lease.json")), env })).stdout;

  await run(acquire?.replace('"waitMs"', fields));
  expect(await run(extendAndRelease)).toMatch(/"ttlMs":120000.*\{"outcome":"released"\}/);
  expect(await acquireStatus(url, "invoice%3A42")).toBe(200);
});
