import type { Hono } from "hono";
import { beforeAll, expect, test, vi } from "vitest";
import { createLocks, restStore } from "../../packages/sdk/core/index.ts";
import { createCron } from "../../packages/sdk/cron/index.ts";
import { lockService } from "../../packages/service/server/index.ts";
import { SOON, send, testService } from "../../packages/service/server/test-service.ts";

// A large installation. The requests of the dashboard must be fast, and their responses small.

const [LOCKS, JOBS, KEYS, EVENTS] = [10_000, 1000, 5000, 100_000];
/** Processor time, since other programs use the machine as well. */
const QUICK_MS = 200;
const PROMPT_MS = 2000;
const MOST_BYTES = 250_000;
const AT_ONCE = 100;

const service = testService();
let app: Hono;
const ask = (path: string, body?: object) => send(app, body ? "POST" : "GET", path, { body });

beforeAll(async () => {
  const { gateway } = service;
  const options = { ...service.options(), history: { events: EVENTS } };
  const { redis, namespace } = options;
  app = lockService(options);
  const store = restStore(redis);
  const parts = (count: number) => Array.from({ length: count / AT_ONCE }, (_, i) => i * AT_ONCE);
  const range = (from: number) => Array.from({ length: AT_ONCE }, (_, i) => from + i);

  const locks = createLocks({ store, namespace });
  for (const from of parts(LOCKS))
    await locks.acquireAll(
      range(from).map((i) => `order:${i}`),
      { ttlMs: 3_600_000, metadata: { host: `worker-${from}` }, renew: false },
    );
  const cron = createCron({ store, namespace, host: "worker-1" });
  const run = (i: number) =>
    cron.run({ job: `job-${i}`, occurrence: new Date(0), attempts: 1, throwOnFailure: false }, () => {
      if (i % 50 === 0) throw new Error("no rows");
    });
  for (const from of parts(JOBS)) await Promise.all(range(from).map(run));

  // Copies of keys and events that the service has written.
  const { id } = (await ask("/v1/keys", { label: "team", scopes: ["locks:read"] })).json;
  const keys = `${namespace}:svc:keys`;
  const key = String(await gateway.command("HGET", keys, id));
  for (const from of parts(KEYS)) {
    const copies = range(from).map((i) => [`k${i}`.padEnd(12, "x"), i] as const);
    await gateway.command(
      "HSET",
      keys,
      ...copies.flatMap(([copy, i]) => [copy, key.replaceAll(id, copy).replace("team", `team ${i}`)]),
    );
  }
  await ask("/v1/locks/seen/acquire", { waitMs: 0 });
  const stream = `${namespace}:svc:events`;
  const [[, [field = "", event = ""]] = ["", []]] = await vi.waitFor(async () => {
    const entries = (await gateway.command("XRANGE", stream, "-", "+")) as [string, string[]][];
    expect(entries).toHaveLength(1);
    return entries;
  }, SOON);
  for (let i = 0; i < EVENTS; i++)
    await gateway.command("XADD", stream, "*", field, event.replace('"seen"', `"order:${i % LOCKS}"`));
}, 300_000);

test.each([
  "/v1/stuck",
  "/v1/locks?limit=100",
  "/v1/locks?sort=held&limit=100",
  "/v1/locks?sort=waiting&contains=77&kind=mutex&limit=100",
  "/v1/locks/order%3A5",
  "/v1/history?name=order%3A5",
  "/v1/history?limit=500",
  "/v1/overview",
  "/v1/jobs?limit=50",
  "/v1/jobs/job-50",
  "/v1/keys",
  "/v1/keys?contains=team%2077",
  "/v1/audit",
])(
  "%s is fast and small with 10,000 locks, 1,000 jobs, 5,000 keys and 100,000 events",
  async (path) => {
    // Processing all events takes some time at first.
    const text = await vi.waitFor(
      async () => {
        const [asked, used] = [performance.now(), process.cpuUsage()];
        const answer = await ask(path);
        expect(answer.status, answer.text).toBe(200);
        const { user, system } = process.cpuUsage(used);
        expect((user + system) / 1000).toBeLessThan(QUICK_MS);
        expect(performance.now() - asked).toBeLessThan(PROMPT_MS);
        return answer.text;
      },
      { timeout: 150_000, interval: 200 },
    );
    expect(text.length).toBeLessThan(MOST_BYTES);
  },
  160_000,
);
