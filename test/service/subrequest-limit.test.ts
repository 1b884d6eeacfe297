import { setTimeout as sleep } from "node:timers/promises";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { startServer } from "../../packages/cli/serve/lock-service-server.ts";
import { createLocks, restStore } from "../../packages/sdk/core/index.ts";
import { createCron } from "../../packages/sdk/cron/index.ts";
import { OPERATOR_KEY, testService } from "../../packages/service/server/test-service.ts";
import { serve } from "../support/http-server.ts";
import { startWorker } from "../support/start-built-worker.ts";

// A Worker on the free plan can send 50 subrequests. Local workerd doesn't enforce this, so the gateway counts them.

const service = testService();
const range = (from: number, count: number) => Array.from({ length: count }, (_, i) => from + i);
const SITE = new URL("../../dist/site/", import.meta.url);

beforeAll(async () => {
  for (let from = 0; from < 200_000; from += 10_000)
    await service.gateway.command("MSET", ...range(from, 10_000).flatMap((i) => [`session:${i}`, "x"]));
});

describe.each([
  { locks: 1000, jobs: 100 },
  { locks: 10_000, jobs: 1000 },
])("the lock service with $locks locks, $jobs jobs, and 200,000 unrelated keys", ({ locks, jobs }) => {
  let namespace: string;
  beforeAll(async () => {
    const options = service.options();
    namespace = options.namespace;
    const store = restStore(options.redis);
    const direct = createLocks({ store, namespace });
    for (let from = 0; from < locks; from += 50)
      await direct.acquireAll(
        range(from, 50).map((i) => `order:${i}`),
        { ttlMs: 1_800_000, renew: false },
      );
    const cron = createCron({ store, namespace });
    const run = (i: number) =>
      cron.run({ job: `job-${i}`, occurrence: "first", throwOnFailure: false }, () => {
        if (i % 50 === 0) throw new Error("no rows");
      });
    for (let from = 0; from < jobs; from += 20) await Promise.all(range(from, 20).map(run));
  }, 300_000);

  describe.each(["Node", "workerd"])("on %s", (runtime) => {
    const stack = new AsyncDisposableStack();
    let url: string;
    let messages = 0;
    beforeAll(async () => {
      // Clear the state left by the other runtime.
      const stored = (await service.gateway.command("KEYS", `${namespace}:svc:*`)) as string[];
      if (stored.length > 0) await service.gateway.command("DEL", ...stored);
      const webhook = await serve((_, response) => void response.end(String(++messages)));
      stack.defer(webhook.stop);
      const webhooks = [{ kind: "slack", url: webhook.url }];
      const variables = {
        UPSTASH_REDIS_REST_URL: service.gateway.url,
        UPSTASH_REDIS_REST_TOKEN: "local-token",
        HOLDFAST_API_KEY: OPERATOR_KEY,
        HOLDFAST_NAMESPACE: namespace,
        HOLDFAST_LOGS: "off",
        HOLDFAST_ALERTS: JSON.stringify({
          webhooks,
          dashboardUrl: "https://locks.example.com",
          allowInside: true,
        }),
      };
      const running = await (runtime === "Node"
        ? startServer({ host: "127.0.0.1", port: 0, variables, site: SITE })
        : startWorker(variables));
      stack.defer(() => running.stop());
      url = running.url;
    });
    afterAll(() => stack.disposeAsync());

    /** Checks the route's subrequest count, including background work, and returns the body. */
    async function get(path: string): Promise<string> {
      const count = async () => (await service.gateway.meter.read()).requests + messages;
      const before = await count();
      const answer = await fetch(url + path, { headers: { authorization: `Bearer ${OPERATOR_KEY}` } });
      const text = await answer.text();
      expect(answer.status, text).toBe(200);
      // We can't observe when background work finishes, so wait for the count to settle.
      let after = await count();
      for (let last = -1; after !== last; after = await count()) {
        last = after;
        await sleep(500);
      }
      expect(after - before, path).toBeLessThan(50);
      return text;
    }

    test("the alert check sends one webhook message when jobs have failed", async () => {
      await get("/healthz");
      await expect.poll(() => messages, { timeout: 30_000 }).toBe(1);
    });

    test("the lock list is complete, /v1/stuck counts every lock and job, and /metrics counts every lock", async () => {
      await expect
        .poll(async () => JSON.parse(await get("/v1/locks?sort=name")).complete, { timeout: 30_000 })
        .toBe(true);
      expect(JSON.parse(await get("/v1/stuck"))).toMatchObject({
        locks: { total: locks, complete: true },
        jobs: { total: jobs, inTrouble: jobs / 50, complete: true },
      });
      expect(await get("/metrics")).toContain(`holdfast_locks_held{tenant=""} ${locks}\n`);
    });

    test.each(["/v1/locks?details=true&limit=100", "/v1/locks", "/v1/jobs", "/v1/history", "/v1/overview"])(
      "GET %s makes fewer than 50 subrequests",
      async (path) => void (await get(path)),
    );
  });
});
