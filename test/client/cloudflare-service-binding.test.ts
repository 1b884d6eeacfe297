import { readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from "vitest";
import { type Gateway, startGateway } from "../../packages/dev/gateway/index.ts";
import { createLocks, restStore } from "../../packages/sdk/core/index.ts";
import { writePageModules } from "../docs/write-snippet-modules.ts";
import { bundleApp } from "../support/bundle-app.ts";
import { deployedCompatibility } from "../support/start-built-worker.ts";
import { startWorkerd } from "../support/workerd.ts";

// Runs the client guide's Worker in workerd, bound to the lock service's Worker.

const TOKEN = "binding-token";
const KEY = "an-api-key-for-the-service-binding-test";
const SOON = { timeout: 30_000 };
const { path } = writePageModules(["docs/guides/service/client.md"]);

let gateway: Gateway;
let callerCode: string;
let serviceCode: string;
beforeAll(async () => {
  gateway = await startGateway({ port: 0, tokens: TOKEN });
  callerCode = await bundleApp(path("service-binding.ts"));
  serviceCode = await bundleApp(join(import.meta.dirname, "../../apps/worker/src/index.ts"));
}, 120_000);
afterAll(() => gateway.close());

async function startCaller(key: string): Promise<string> {
  const [{ binding, service }] = JSON.parse(
    `{${readFileSync(path("service-binding.jsonc"), "utf8")}}`,
  ).services;
  const compatibility = await deployedCompatibility();
  const env = {
    UPSTASH_REDIS_REST_URL: gateway.url,
    UPSTASH_REDIS_REST_TOKEN: TOKEN,
    HOLDFAST_API_KEY: KEY,
    HOLDFAST_LOGS: "off",
  };
  const worker = await startWorkerd({
    name: "caller",
    modules: new Map([["caller.js", callerCode]]),
    compatibility,
    env: { LOCKS_KEY: key },
    services: {
      [binding]: { name: service, modules: new Map([["service.js", serviceCode]]), compatibility, env },
    },
  });
  onTestFinished(() => worker.stop());
  return worker.url;
}

const directLocks = () => createLocks({ store: restStore({ url: gateway.url, token: TOKEN }) });

test("a Worker waits for a lock, acquires it, and releases it over a service binding", async () => {
  const url = await startCaller(KEY);
  const locks = directLocks();
  const lease = await locks.acquire("invoice:42");
  const response = fetch(url);
  await vi.waitFor(async () => expect((await locks.inspect("invoice:42")).waiting).toBe(1), SOON);
  await lease.release();
  const [, fence] = /^fencing token (\d+)$/.exec(await (await response).text()) ?? [];
  expect(Number(fence)).toBeGreaterThan(lease.fence);
  await vi.waitFor(async () => expect((await locks.inspect("invoice:42")).held).toBe(false), SOON);
}, 120_000);

test("a service binding doesn't bypass authentication", async () => {
  const response = await fetch(await startCaller("a-wrong-key"));
  expect(response.status).toBe(500);
  expect(await response.text()).toContain("HTTP 401");
}, 120_000);
