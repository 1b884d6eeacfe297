import { afterAll, beforeAll, describe, expect, it, vi } from "vitest";
import { startGateway } from "../../packages/dev/gateway/index.ts";
import { freePort } from "../../packages/dev/testing/node/free-port.ts";
import { redisServerPath, startRedisServer } from "../../packages/dev/testing/node/index.ts";
import { isCi } from "../../packages/dev/testing/node/redis-test-engines.ts";
import { startWorker } from "../support/start-built-worker.ts";
import { startTlsFront } from "../support/tls-front.ts";
import { buildApp } from "./app.ts";
import {
  bun,
  chromium,
  currentNode,
  deno,
  edgeVm,
  npmNode,
  type RunContext,
  type Runtime,
  servePage,
  withoutTcp,
  workerd,
} from "./matrix.ts";
import { scenarios } from "./scenarios/index.ts";
import type { Report, ScenarioConfig } from "./scenarios/scenario.ts";
import { tcpScenarios } from "./scenarios/tcp.ts";

// `npm test -- runtimes` runs the built packages in all runtimes, over TLS.

// Miniflare reads the certificates that workerd trusts when it's imported.
await vi.hoisted(async () => {
  Object.assign(process.env, (await import("../support/loopback-certificate.ts")).TRUST_ENV);
});

const TOKEN = "runtimes-token";
const API_KEY = "runtimes-api-key";
const COLUMNS: readonly Runtime[] = [npmNode(22), currentNode, workerd, deno, bun, chromium, edgeVm];
const ROWS = [...scenarios, ...tcpScenarios].map(({ name }) => name);
const LIMIT_MS = 90_000;
/** Scenarios mostly wait, but running more runtimes concurrently would only slow them down. */
const lanes: Promise<unknown>[] = Array.from({ length: 4 }, () => Promise.resolve());
const noTcp = redisServerPath() || isCi() ? {} : withoutTcp("redis-server is not installed here");

const stack = new AsyncDisposableStack();
let stage: Pick<RunContext, "app" | "pageUrl">;
let setting: Omit<ScenarioConfig, "namespace">;
beforeAll(async () => {
  const app = stack.use(await buildApp());
  const gateway = await startGateway({ port: 0, tokens: TOKEN });
  stack.defer(() => gateway.close());
  const page = await servePage(app.page);
  stack.defer(() => page.stop());
  const worker = await startWorker({
    UPSTASH_REDIS_REST_URL: gateway.url,
    UPSTASH_REDIS_REST_TOKEN: TOKEN,
    HOLDFAST_API_KEY: API_KEY,
    HOLDFAST_ALLOWED_ORIGINS: page.url,
  });
  stack.defer(() => worker.stop());
  const redis = redisServerPath() ? await startRedis() : undefined;
  stage = { app, pageUrl: page.url };
  const closedUrl = `http://127.0.0.1:${await freePort()}`;
  const urls = {
    gatewayUrl: await overTls(gateway.url),
    slowGatewayUrl: await overTls(gateway.url, 1300),
    workerUrl: await overTls(worker.url),
    closedUrl,
  };
  setting = { token: TOKEN, apiKey: API_KEY, ...urls, ...(redis && { redis }) };
});
afterAll(() => stack.disposeAsync());

async function overTls(url: string, delayMs = 0): Promise<string> {
  return stack.use(await startTlsFront(url, delayMs)).url;
}

/** A real redis-server for the TCP adapters. */
async function startRedis(): Promise<ScenarioConfig["redis"]> {
  const server = stack.use(await startRedisServer());
  const gateway = await startGateway({ port: 0, tokens: TOKEN, redisUrl: server.url });
  stack.defer(() => gateway.close());
  return { url: server.url, gatewayUrl: await overTls(gateway.url) };
}

/** In CI, a missing runtime is a failure. */
const here = COLUMNS.filter(({ name, missing }) => {
  const reason = missing();
  if (reason !== undefined) console.error(`NOT RUN: ${name}, since ${reason}`);
  return reason === undefined || isCi();
});

describe.concurrent.each(here)("$name", ({ name, unsupportedScenarios: lacks, run }) => {
  const reports = new Map<string, Report>();
  let problem: unknown;
  const unsupported = { ...noTcp, ...lacks };

  beforeAll(async () => {
    const namespace = name.toLowerCase().replace(/\W/g, "-");
    const report = (one: Report) => void reports.set(one.name, one);
    const lane = here.findIndex((column) => column.name === name) % lanes.length;
    const running = lanes[lane]?.then(() =>
      run({ ...stage, setting: { namespace, ...setting }, report, signal: AbortSignal.timeout(LIMIT_MS) }),
    );
    lanes[lane] = Promise.resolve(running).then(
      (version) => console.log(`${name}: ${version}`),
      (error) => {
        problem = error;
      },
    );
    await lanes[lane];
  }, COLUMNS.length * LIMIT_MS);

  it("finishes running the scenarios without crashing or timing out", () => {
    expect(problem).toBeUndefined();
  });

  it.each(ROWS.filter((row) => !(row in unsupported)))('passes the "%s" scenario', (row) => {
    expect(reports.get(row)).toMatchObject({ outcome: "ok" });
  });

  it.each(Object.entries(unsupported))('skips the unsupported "%s" scenario (%s)', (row) => {
    expect(reports.get(row)?.outcome ?? "skipped").toBe("skipped");
  });
});
