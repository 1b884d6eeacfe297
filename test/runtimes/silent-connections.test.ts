import { execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { promisify } from "node:util";
import { afterAll, beforeAll, describe, expect, it, type TestContext, vi } from "vitest";
import { startGateway } from "../../packages/dev/gateway/index.ts";
import { freePort } from "../../packages/dev/testing/node/free-port.ts";
import { bundleApp } from "../support/bundle-app.ts";
import { TRUST_ENV } from "../support/loopback-certificate.ts";
import { startWorker } from "../support/start-built-worker.ts";
import { tempFolder } from "../support/temp-folder.ts";
import { startTlsFront } from "../support/tls-front.ts";
import { bunFile, denoFile, npmNodeFile } from "./executables.ts";
import type { HolderConfig } from "./hosts/silent-connection.ts";

const TOKEN = "silent-connections-token";
const DENO_FLAGS = ["--no-prompt", "--no-config", "--allow-net=127.0.0.1", "--allow-env"];
const NODES = [
  // Node 22 has only one pool, so its idle connections can't be avoided during their four seconds in it.
  { runtime: "Node 22", file: npmNodeFile(22), args: [], httpVersion: "1.1", burstSize: 1 },
  { runtime: "Node 26", file: process.execPath, args: [], httpVersion: "2.0", burstSize: 8 },
];
const RUNTIMES = [
  ...NODES,
  { runtime: "Deno", file: denoFile, args: ["run", ...DENO_FLAGS], httpVersion: "2.0", burstSize: 8 },
  { runtime: "Bun", file: bunFile, args: ["run"], httpVersion: "1.1", burstSize: 8 },
];
const HOSTS = ["silent-connection", "mocked-dispatcher", "deno-leak-check"] as const;

const stack = new AsyncDisposableStack();
const folder = stack.use(tempFolder("silent")).path;
const hostFile = (host: (typeof HOSTS)[number]): string => join(folder, `${host}.mjs`);
const processOptions = { cwd: folder, env: { HOME: folder, NO_COLOR: "1", ...TRUST_ENV } };
const run = promisify(execFile);
let gatewayUrl: string;
let serviceUrl: string;

beforeAll(async () => {
  for (const host of HOSTS)
    writeFileSync(
      hostFile(host),
      await bundleApp(join(import.meta.dirname, "hosts", `${host}.ts`), "node", "build"),
    );
  const gateway = await startGateway({ port: 0, tokens: TOKEN });
  stack.defer(() => gateway.close());
  const service = await startWorker({
    UPSTASH_REDIS_REST_URL: gateway.url,
    UPSTASH_REDIS_REST_TOKEN: TOKEN,
    HOLDFAST_API_KEY: TOKEN,
  });
  stack.defer(() => service.stop());
  [gatewayUrl, serviceUrl] = [gateway.url, service.url];
});
afterAll(() => stack.disposeAsync());

const KINDS = ["restStore", "upstashStore", "createClient"] as const;

async function startHolder(
  { file, args, burstSize }: (typeof RUNTIMES)[number],
  { kind, ttlMs }: Pick<HolderConfig, "kind" | "ttlMs">,
  onTestFinished: TestContext["onTestFinished"],
) {
  const front = await startTlsFront(kind === "createClient" ? serviceUrl : gatewayUrl);
  onTestFinished(async () => await front[Symbol.asyncDispose]());
  const name = crypto.randomUUID();
  const config: HolderConfig = { kind, url: front.url, token: TOKEN, name, ttlMs, burstSize };
  const holder = spawn(file, [...args, hostFile("silent-connection"), JSON.stringify(config)], {
    ...processOptions,
    stdio: ["pipe", "pipe", "inherit"],
  });
  onTestFinished(() => void holder.kill("SIGKILL"));
  const lines = createInterface({ input: holder.stdout })[Symbol.asyncIterator]();
  return { front, holder, nextStep: async (): Promise<string> => (await lines.next()).value };
}

describe.each(RUNTIMES)("P15 on $runtime", (runtime) => {
  it.concurrent.for(KINDS)(
    "keeps a lock, opens an event stream, and exits if the connections of %s go silent twice",
    async (kind, { onTestFinished }) => {
      const { front, holder, nextStep } = await startHolder(runtime, { kind, ttlMs: 4500 }, onTestFinished);
      const exit = once(holder, "exit");

      for (const step of ["acquired", "renewed"]) {
        expect(await nextStep()).toBe(step);
        front.network.silence();
        holder.stdin.write("\n");
      }
      expect(await nextStep()).toBe("waiting");
      await vi.waitUntil(() => front.requests.some(({ isEventStream }) => isEventStream), 5000);
      holder.stdin.end("\n");
      expect(await nextStep()).toBe("handed over");
      expect(await exit).toEqual([0, null]);
      expect(front.requests[0]?.httpVersion).toBe(runtime.httpVersion);
    },
  );
});

// On Node 22, the unanswered request occupies the only connection.
describe.each(RUNTIMES.filter(({ burstSize }) => burstSize > 1))("P15 on $runtime", (runtime) => {
  it.concurrent.for(KINDS)(
    "keeps a lock if one request of %s is lost, and new connections hang",
    async (kind, { onTestFinished }) => {
      // The lease is long enough that the first retry is a second late, and so takes a new connection.
      const { front, holder, nextStep } = await startHolder(runtime, { kind, ttlMs: 9000 }, onTestFinished);
      expect(await nextStep()).toBe("acquired");
      const { connectionCount } = front.network;
      front.network.silenceNewConnections();
      front.ignoreNextRequest();
      holder.stdin.write("\n");
      expect(await nextStep()).toBe("renewed");
      expect(front.network.connectionCount).toBeGreaterThan(connectionCount);
    },
  );
});

describe.concurrent("after a slow reply", () => {
  it.each(NODES)("requests still reach the app's MockAgent on $runtime", async ({ file }) => {
    const closedUrl = `https://127.0.0.1:${await freePort()}`;
    const { stdout } = await run(file, [hostFile("mocked-dispatcher"), closedUrl], processOptions);
    expect(JSON.parse(stdout)).toEqual([
      expect.stringContaining("timed out"),
      expect.stringContaining("from the mock"),
    ]);
  });

  it("Deno.test finds no leak", async () => {
    await using front = await startTlsFront(gatewayUrl, 1600);
    const args = ["test", ...DENO_FLAGS, hostFile("deno-leak-check"), "--", front.url, TOKEN];
    expect((await run(denoFile, args, processOptions)).stdout).toContain("1 passed");
    expect(front.network.connectionCount).toBeGreaterThan(1);
  });
});
