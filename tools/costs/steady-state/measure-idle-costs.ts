import { MAX_POLL_INTERVAL_MS } from "../../../packages/sdk/client/watch/lock-watcher.ts";
import { createLocks } from "../../../packages/sdk/core/index.ts";
import { createCron } from "../../../packages/sdk/cron/index.ts";
import { DAY_MS, HOUR_MS, MINUTE_MS } from "../../../packages/sdk/runs/limits-and-validation.ts";
import { getPollDelay } from "../../../packages/service/dashboard/site/state/poll-interval.ts";
import { lockService } from "../../../packages/service/server/index.ts";
import { sleep } from "../../../test/support/virtual-time/sleep.ts";
import { MONTH_MS } from "../provider-prices.ts";
import { limitScansLikeUpstash } from "../upstash-scan-limit.ts";
import { type Env, withMeter } from "./usage-meter.ts";

// Measures the monthly cost of a service that's only being observed, while its locks and jobs never change.

export interface IdleScenario {
  /** The label in docs/reference/service.md. */
  readonly label: string;
  readonly otherKeys?: number;
  readonly locks?: number;
  readonly jobs?: number;
  /** The paths that are requested together. */
  readonly paths: readonly string[];
  /** If set, the requests are POSTs. */
  readonly body?: unknown;
  /** The delay before requesting the paths again. */
  pauseMs(elapsedMs: number): number;
}

export interface IdleCost {
  /** Per 30 days, rounded to thousands. */
  readonly billed: number;
  /** The most database requests caused by a single service request. */
  readonly maxRequests: number;
}

/** Usage is measured for this long after startup, then extrapolated. */
const MEASURED_MS = 6 * HOUR_MS;
const OPERATOR_KEY = "operator-key-of-the-cost-test-0001";
const KEYS_PER_REQUEST = 10_000;

const alerting = { paths: ["/healthz"], pauseMs: () => MINUTE_MS };
const sharedData = { otherKeys: 200_000, locks: 10, jobs: 10 };
const watching = { locks: 20, body: { names: Array.from({ length: 100 }, (_, i) => `lock-${i}`) } };

export const IDLE_SCENARIOS: readonly IdleScenario[] = [
  { label: "alerts on, nothing stored", ...alerting },
  { label: "alerts on, 10 jobs", jobs: 10, ...alerting },
  { label: "alerts on, 10 jobs, 200,000 other keys", otherKeys: 200_000, jobs: 10, ...alerting },
  {
    label: "an open dashboard tab, 10 locks, 10 jobs, 200,000 other keys",
    ...sharedData,
    paths: ["/v1/locks?sort=name&limit=50", "/v1/stuck"],
    pauseMs: (elapsedMs) => getPollDelay(10_000, elapsedMs),
  },
  {
    label: "`/metrics` once a minute, with the same data",
    ...sharedData,
    paths: ["/metrics"],
    pauseMs: () => MINUTE_MS,
  },
  { label: "alerts on, 10 jobs, 800,000 other keys", otherKeys: 800_000, jobs: 10, ...alerting },
  {
    label: "a page that watches 100 locks, of which 20 are held",
    ...watching,
    paths: ["/v1/watch"],
    pauseMs: () => 0,
  },
  {
    label: "the same page without a stream",
    ...watching,
    paths: ["/v1/watch/once"],
    pauseMs: () => MAX_POLL_INTERVAL_MS,
  },
];

export function measureIdleCost(scenario: IdleScenario): Promise<IdleCost> {
  return withMeter(async (env, measureUsage) => {
    using _scanLimit = limitScansLikeUpstash();
    // Services are cached by their options, so use a unique namespace to avoid sharing state between measurements.
    const namespace = `idle-${IDLE_SCENARIOS.indexOf(scenario)}`;
    await storeData(env, namespace, scenario);
    const request = startService(env, namespace, scenario);

    let maxRequests = 0;
    const startedAt = Date.now();
    const elapsedMs = () => Date.now() - startedAt;
    const { commands } = await measureUsage(async () => {
      while (elapsedMs() < MEASURED_MS) {
        for (const path of scenario.paths)
          maxRequests = Math.max(maxRequests, (await measureUsage(() => request(path))).requests);
        await sleep(scenario.pauseMs(elapsedMs()));
      }
    });
    return { billed: Math.round((commands * MONTH_MS) / elapsedMs() / 1000) * 1000, maxRequests };
  });
}

async function storeData(env: Env, namespace: string, scenario: IdleScenario): Promise<void> {
  const { otherKeys = 0, locks = 0, jobs = 0 } = scenario;
  for (let stored = 0; stored < otherKeys; stored += KEYS_PER_REQUEST) {
    const pairs = Array.from({ length: KEYS_PER_REQUEST }, (_, i) => [`session:${stored + i}`, "x"]);
    const response = await fetch(env.UPSTASH_REDIS_REST_URL, {
      method: "POST",
      headers: { authorization: `Bearer ${env.UPSTASH_REDIS_REST_TOKEN}` },
      body: JSON.stringify(["MSET", ...pairs.flat()]),
    });
    if (!response.ok) throw new Error(`MSET failed: ${await response.text()}`);
  }
  for (let i = 0; i < locks; i++)
    await createLocks({ env, namespace }).acquire(`lock-${i}`, { ttlMs: DAY_MS, renew: false });
  for (let i = 0; i < jobs; i++)
    await createCron({ env, namespace }).run({ job: `job-${i}`, occurrence: "first" }, () => {});
}

/** Returns a function that sends one request, and resolves once its response and its background work have ended. */
function startService(env: Env, namespace: string, { label, paths, body }: IdleScenario) {
  // No alert should fire. If one did, its webhook would be unreachable and the measurement would fail.
  const webhooks = [{ kind: "slack", url: "https://hooks.example.com/locks" }] as const;
  const failures: unknown[] = [];
  const app = lockService({
    redis: { url: env.UPSTASH_REDIS_REST_URL, token: env.UPSTASH_REDIS_REST_TOKEN },
    namespace,
    operatorKey: OPERATOR_KEY,
    ...(paths.includes("/healthz") && { alerts: { webhooks, dashboardUrl: "https://locks.example.com" } }),
    onEvent: (event) => event.type === "trouble" && !event.reason?.includes("scan") && failures.push(event),
  });
  const backgroundTasks: Promise<unknown>[] = [];
  const context = {
    waitUntil: (promise: Promise<unknown>) => void backgroundTasks.push(promise),
    passThroughOnException() {},
    props: {},
  };
  const init = {
    headers: { authorization: `Bearer ${OPERATOR_KEY}`, "content-type": "application/json" },
    ...(body !== undefined && { method: "POST", body: JSON.stringify(body) }),
  };
  return async (path: string): Promise<void> => {
    const response = await app.request(path, init, {}, context);
    await response.text();
    while (backgroundTasks.length > 0) await Promise.allSettled(backgroundTasks.splice(0));
    if (!response.ok || failures.length > 0)
      throw new Error(`${label}: HTTP ${response.status}, ${JSON.stringify(failures)}`);
  };
}
