import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { afterAll, beforeAll, describe, expect, it, vi } from "vitest";
import { type Gateway, startGateway } from "../../packages/dev/gateway/index.ts";
import { createLocks, foundQuorum, restStore } from "../../packages/sdk/core/index.ts";
import { KEY, type RunningService, startService } from "../client/start-lock-service.ts";
import { bundleApp } from "../support/bundle-app.ts";
import { TOKEN } from "../support/fixture.ts";
import { clearBeforeRetry } from "../support/flush-database-before-retry.ts";
import { deployedCompatibility } from "../support/start-built-worker.ts";
import { type RunningWorker, startWorkerd } from "../support/workerd.ts";

/** Half the poll interval of a waiter that gets no notifications. */
const AT_ONCE_MS = 2500;

describe("a Worker that shares a module-level locks client between requests", () => {
  let gateway: Gateway;
  let nodes: Gateway[];
  let service: RunningService;
  let worker: RunningWorker;

  beforeAll(async () => {
    nodes = await Promise.all([1, 2, 3].map(() => startGateway({ port: 0, tokens: TOKEN })));
    [gateway] = nodes as [Gateway];
    await foundQuorum(nodes.map(({ url }) => restStore({ url, token: TOKEN })));
    service = await startService();
    const code = await bundleApp(join(import.meta.dirname, "module-scope-client-worker.ts"));
    worker = await startWorkerd({
      name: "kept",
      modules: new Map([["index.js", code]]),
      compatibility: await deployedCompatibility(),
      env: {
        GATEWAY_URL: gateway.url,
        NODE_URLS: nodes.map(({ url }) => url).join(" "),
        TOKEN,
        SERVICE_URL: service.url,
        KEY,
      },
    });
  });
  afterAll(async () => {
    await worker?.stop();
    await service?.[Symbol.asyncDispose]();
    await Promise.all((nodes ?? []).map((node) => node.close()));
  });

  const ask = async (path: string) => (await fetch(`${worker.url}/${path}`)).json();
  const waitersOf = async (name: string) => {
    const locks = createLocks({ store: restStore({ url: gateway.url, token: TOKEN }) });
    return (await locks.inspect(name)).waiters.length;
  };

  clearBeforeRetry(() => gateway);

  it("gets an error that says to use a handler if it acquires a lock in global scope", async () => {
    expect(await ask("early")).toMatch(/not allowed within global scope.*within a handler/);
  });

  it("hands a lock between requests promptly, even after the first waiting request has ended", async () => {
    for (let round = 0; round < 3; round++) {
      const first = ask("work?ms=300");
      const started = performance.now();
      const fences = await Promise.all([first, ...Array.from({ length: 5 }, () => ask("work?ms=1"))]);
      expect(fences).toEqual(Array(6).fill(expect.any(Number)));
      expect(new Set(fences).size).toBe(6);
      expect(performance.now() - started).toBeLessThan(300 + AT_ONCE_MS);
    }
  });

  it("renews the lease of a request while other requests start and end", async () => {
    const kept = ask("renewed");
    const done = vi.fn();
    void kept.then(done);
    while (done.mock.calls.length === 0) await ask("work?ms=20");
    expect(await kept).toBe("kept");
  });

  it("extends and releases a lease that another request acquired", async () => {
    const fence = await ask("take");
    const next = ask("take");
    expect(await ask("give")).toEqual([true, "released"]);
    expect(await next).toBeGreaterThan(fence);
    await ask("give");
  });

  it("can also share semaphores, elections, and latches between requests", async () => {
    expect(await Promise.all(Array.from({ length: 6 }, () => ask("pool")))).toEqual(
      Array(6).fill(expect.any(Number)),
    );
    expect(await Promise.all([ask("lead"), ask("lead")])).toEqual(Array(2).fill(expect.any(Number)));
    const waits = [ask("latch"), ask("latch")];
    await sleep(300);
    expect(await ask("countDown")).toBe(0);
    expect(await Promise.all(waits)).toEqual(["open", "open"]);
    expect(await waitersOf("order")).toBe(0);
  });

  it.each(["service", "webLocks", "quorum", "facade"])(
    "serves concurrent requests promptly through other shared lock clients (%s)",
    async (path) => {
      for (let round = 0; round < 2; round++) {
        const started = performance.now();
        const answers = await Promise.all(Array.from({ length: 6 }, () => ask(path)));
        expect(answers.filter((answer) => typeof answer === "string")).toEqual([]);
        expect(performance.now() - started).toBeLessThan(300 + AT_ONCE_MS);
      }
    },
  );

  it("uses waitUntil to finish an unawaited locks.request() and release its lock", async () => {
    const locks = createLocks({ store: restStore({ url: gateway.url, token: TOKEN }) });
    expect(await ask("hurry")).toBe("done");
    await vi.waitFor(async () => expect((await locks.inspect("hurried")).held).toBe(true), 5000);
    await vi.waitFor(async () => expect((await locks.inspect("hurried")).held).toBe(false), 5000);
  });

  it("doesn't block on a Web Locks call left pending by a request that has ended", async () => {
    await ask("forget");
    expect(await Promise.race([ask("webLocks"), sleep(AT_ONCE_MS, "hangs")])).toBe(1);
  });

  it("lets concurrent requests wait for a single once() or cron run", async () => {
    expect(new Set(await Promise.all(Array.from({ length: 4 }, () => ask("once")))).size).toBe(1);
    expect((await Promise.all(Array.from({ length: 4 }, () => ask("cron")))).sort()).toEqual([
      "ran",
      ...Array(3).fill("waited"),
    ]);
  });
});
