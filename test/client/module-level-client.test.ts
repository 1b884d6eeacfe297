import { join } from "node:path";
import { afterAll, beforeAll, expect, it, onTestFinished, vi } from "vitest";
import { startOldestWorkerd } from "../runtimes/oldest-wrangler.ts";
import { bundleApp } from "../support/bundle-app.ts";
import { serve } from "../support/http-server.ts";
import { type RunningWorker, startWorkerd } from "../support/workerd.ts";
import { ISSUER, signToken } from "./sign-jwt.ts";
import { type RunningService, startService } from "./start-lock-service.ts";

// Runs a module-level client in workerd, where a request's signals, timers, and streams end with that request.

const SOON = { timeout: 20_000, interval: 20 };
/** Half the poll interval of a waiter that gets no notifications. */
const AT_ONCE_MS = 2500;

let service: RunningService;
let code: string;
beforeAll(async () => {
  service = await startService({ jwt: [ISSUER] });
  code = await bundleApp(join(import.meta.dirname, "module-level-client-worker.ts"));
});
afterAll(() => service[Symbol.asyncDispose]());

const RUNTIMES = {
  oldest: (env: Record<string, string>): Promise<RunningWorker> =>
    startOldestWorkerd(code, "2024-07-18", env),
  newest: (env: Record<string, string>): Promise<RunningWorker> =>
    startWorkerd({
      name: "shared",
      modules: new Map([["index.js", code]]),
      compatibility: { compatibilityDate: "2026-11-02", compatibilityFlags: [] },
      env,
    }),
};

/** Returns a function that calls one of the Worker's routes. */
async function startWorker(
  runtime: keyof typeof RUNTIMES,
  issueToken: () => Promise<string> = () => signToken("ann"),
): Promise<(path: string) => Promise<string>> {
  const tokenServer = await serve(async (_, response) => response.end(await issueToken()));
  onTestFinished(tokenServer.stop);
  const worker = await RUNTIMES[runtime]({ SERVICE_URL: service.url, TOKEN_URL: tokenServer.url });
  onTestFinished(() => worker.stop());
  return async (path) => (await fetch(`${worker.url}/${path}`)).text();
}

it("keeps no callbacks for waits whose requests have ended", async () => {
  const call = await startWorker("newest");
  const { name } = await service.directLocks.acquire(service.name(), { ttlMs: 600_000 });
  for (let i = 0; i < 6; i++) expect(await call(`leaveWaiting/${name}`)).toBe("left");
  expect(Number(await call("largestCallbackSet"))).toBeLessThan(3);
});

it("uses a refreshed token even if it arrives after the request that asked for it has ended", async () => {
  const issueToken = vi.fn(() => signToken("ann", { seconds: 600 }));
  const call = await startWorker("newest", issueToken);
  expect(await call(`acquire/${service.name()}`)).toBe("released");

  let sendToken = (_: string) => {};
  issueToken.mockReturnValueOnce(new Promise((resolve) => (sendToken = resolve)));
  await call("skip/400000");
  expect(await call(`acquire/${service.name()}`)).toBe("released");
  sendToken(await signToken("ann", { seconds: 3600 }));
  await call("skip/400000");
  expect(await call(`acquire/${service.name()}`)).toBe("released");
  expect(issueToken).toHaveBeenCalledTimes(2);
});

it.each(["oldest", "newest"] as const)(
  "close() ends other requests' waits before their next poll on the %s workerd",
  async (runtime) => {
    const call = await startWorker(runtime);
    const { name } = await service.directLocks.acquire(service.name(), { ttlMs: 600_000 });
    // More requests than `perRequest` caches.
    const outcomes = Array.from({ length: 5 }, () => call(`acquire/${name}`));
    await vi.waitFor(async () => expect(await call("streamCount")).toBe("5"), SOON);

    expect(await call("close")).toBe("closed");
    const closedAt = performance.now();
    expect(await service.directLocks.inspect(name)).toMatchObject({ waiting: 0 });
    expect(await Promise.all(outcomes)).toEqual(Array(5).fill(expect.stringContaining("client is closed")));
    expect(performance.now() - closedAt).toBeLessThan(AT_ONCE_MS);
  },
);

it("close() ends another request's acquire that has no reply yet", async () => {
  const call = await startWorker("newest");
  const name = service.name();
  expect(await call(`acquire/${name}`)).toBe("released");
  service.gateway.faults.inject({ action: "hang", times: 1 });
  onTestFinished(() => service.gateway.faults.clear());
  const sentCount = Number(await call("requestCount"));
  const outcome = call(`acquire/${name}`);
  await vi.waitFor(async () => expect(Number(await call("requestCount"))).toBeGreaterThan(sentCount), SOON);

  const closedAt = performance.now();
  const closed = call("close");
  expect(await outcome).toContain("client is closed");
  expect(performance.now() - closedAt).toBeLessThan(AT_ONCE_MS);
  expect(await closed).toBe("closed");
});
