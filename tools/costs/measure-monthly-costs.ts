import { type Gateway, startGateway } from "../../packages/dev/gateway/index.ts";
import { createLocks, restStore } from "../../packages/sdk/core/index.ts";
import { createCron } from "../../packages/sdk/cron/index.ts";
import { getPollDelay } from "../../packages/service/dashboard/site/state/poll-interval.ts";
import { lockService } from "../../packages/service/server/index.ts";

import { type MonthlyCost, perMonth } from "./monthly-cost.ts";
import { limitScansLikeUpstash } from "./upstash-scan-limit.ts";
import { measureWatching } from "./watch-locks-cost.ts";

interface Scenario {
  /** The label in docs/guides/service/costs.md. */
  readonly label: string;
  readonly otherKeys: number;
  readonly locks?: number;
  readonly jobs?: number;
  /** The paths that are requested together. */
  readonly paths: readonly string[];
  /** The delay before requesting the paths again. */
  pauseMs(elapsedMs: number): number;
}

const MINUTE_MS = 60_000;
/** Usage is measured for this long after startup, then extrapolated. */
const MEASURED_MS = 6 * 60 * MINUTE_MS;
const OPERATOR_KEY = "operator-key-of-the-cost-test-0001";

const alerting = { paths: ["/healthz"], pauseMs: () => MINUTE_MS };
const sharedData = { otherKeys: 200_000, locks: 10, jobs: 10 };

/** Sorted by `otherKeys`, because those keys persist between scenarios. */
const SCENARIOS: readonly Scenario[] = [
  { label: "alerts on, nothing stored", otherKeys: 0, ...alerting },
  { label: "alerts on, 10 jobs", otherKeys: 0, jobs: 10, ...alerting },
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
];

export async function measureMonthlyCosts(): Promise<MonthlyCost[]> {
  using _scanLimit = limitScansLikeUpstash();
  const gateway = await startGateway({ port: 0 });
  try {
    const months: MonthlyCost[] = [];
    let storedKeys = 0;
    for (const scenario of SCENARIOS) {
      for (; storedKeys < scenario.otherKeys; storedKeys += 10_000) {
        const pairs = Array.from({ length: 10_000 }, (_, i) => [`session:${storedKeys + i}`, "x"]);
        await gateway.command("MSET", ...pairs.flat());
      }
      months.push(await measure(gateway, scenario, `months-${months.length}`));
    }
    return [...months, ...(await measureWatching(gateway))];
  } finally {
    await gateway.close();
  }
}

async function measure(gateway: Gateway, scenario: Scenario, namespace: string): Promise<MonthlyCost> {
  const { label, locks = 0, jobs = 0, paths, pauseMs } = scenario;
  const redis = { url: gateway.url, token: "local-token" };
  const store = restStore(redis);
  for (let i = 0; i < locks; i++)
    await createLocks({ store, namespace }).acquire(`lock-${i}`, { ttlMs: 3_600_000, renew: false });
  for (let i = 0; i < jobs; i++)
    await createCron({ store, namespace }).run({ job: `job-${i}`, occurrence: "first" }, () => {});

  // No alert should fire. If one did, the gateway would reject it and the measurement would fail.
  const webhooks = [{ kind: "slack", url: `${gateway.url}/webhook` }] as const;
  const alerts = { webhooks, dashboardUrl: "https://locks.example.com", allowInside: true };
  const failures: unknown[] = [];
  const app = lockService({
    redis,
    namespace,
    operatorKey: OPERATOR_KEY,
    ...(paths.includes("/healthz") && { alerts }),
    onEvent: (event) => event.type === "trouble" && !event.reason?.includes("scan") && failures.push(event),
  });
  const backgroundTasks: Promise<unknown>[] = [];
  const context = {
    waitUntil: (promise: Promise<unknown>) => void backgroundTasks.push(promise),
    passThroughOnException() {},
    props: {},
  };

  // The service sets no timers for this, so advancing its clock is enough.
  const { now } = Date;
  let elapsedMs = 0;
  Date.now = () => now() + elapsedMs;
  try {
    await gateway.meter.reset();
    let previousRequests = 0;
    let maxRequests = 0;
    for (; elapsedMs < MEASURED_MS; elapsedMs += pauseMs(elapsedMs))
      for (const path of paths) {
        await app.request(path, { headers: { authorization: `Bearer ${OPERATOR_KEY}` } }, {}, context);
        while (backgroundTasks.length > 0) await Promise.allSettled(backgroundTasks.splice(0));
        const { requests } = await gateway.meter.read();
        maxRequests = Math.max(maxRequests, requests - previousRequests);
        previousRequests = requests;
      }
    if (failures.length > 0) throw new Error(`${label}: ${JSON.stringify(failures[0])}`);
    const { billedCommands } = await gateway.meter.read();
    return { label, billed: perMonth(billedCommands, elapsedMs), maxRequests };
  } finally {
    Date.now = now;
  }
}
