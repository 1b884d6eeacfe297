import { createClient } from "../../../packages/sdk/client/index.ts";
import { UseLockStore } from "../../../packages/sdk/client/react/use-lock-external-store.ts";
import { createLocks } from "../../../packages/sdk/core/index.ts";
import { createCron } from "../../../packages/sdk/cron/index.ts";
import { cloudflareCron } from "../../../packages/sdk/cron/platforms/index.ts";
import { HOUR_MS, MINUTE_MS, TASK_LIMITS } from "../../../packages/sdk/runs/limits-and-validation.ts";
import { lockService } from "../../../packages/service/server/index.ts";
import { ISSUER, signToken } from "../../../test/client/sign-jwt.ts";
import { sleep } from "../../../test/support/virtual-time/sleep.ts";
import { scaleUsage, type Usage, withMeter } from "./usage-meter.ts";

// Measures the steady-state cost of long-running workloads.

/** Exceeds the job's history limit, so the measured runs have to trim the history. */
const WARM_UP_RUNS = TASK_LIMITS.runs.max + 20;
const MEASURED_RUNS = 60;
/** Long enough to overlap with duplicate deliveries, but too short to need a renewal. */
export const SHORT_WORK_MS = 1000;

/** Measures the average cost per run of a job that fires every `everyMs`, and the cost of a duplicate delivery. */
export function measureJob(
  cron: string,
  everyMs: number,
): Promise<{ readonly run: Usage; readonly duplicate: Usage }> {
  return withMeter(async (env, measureUsage) => {
    let runs = 0;
    let scheduledTime = Date.now();
    const scheduled = cloudflareCron("report", () => void runs++);
    const deliver = () => scheduled({ cron, scheduledTime }, env, { waitUntil() {} });
    async function fire(times: number): Promise<void> {
      for (let i = 0; i < times; i++) {
        scheduledTime += everyMs;
        await sleep(scheduledTime - Date.now());
        await deliver();
      }
    }
    await fire(WARM_UP_RUNS);
    const run = scaleUsage(await measureUsage(() => fire(MEASURED_RUNS)), 1 / MEASURED_RUNS);
    const duplicate = await measureUsage(deliver);
    if (runs !== WARM_UP_RUNS + MEASURED_RUNS) throw new Error(`The job ${cron} has run ${runs} times.`);
    return { run, duplicate };
  });
}

/**
 * Measures the average cost per scheduled run when multiple servers fire a five-minute job. Each server reuses its
 * client, and all but the first find the job already running.
 */
export function measureServers(servers: number, workMs: number): Promise<Usage> {
  return withMeter(async (env, measureUsage) => {
    const clients = Array.from({ length: servers }, () => createCron({ env }));
    const everyMs = 5 * MINUTE_MS;
    async function fire(times: number, durationMs: number): Promise<void> {
      for (let i = 0; i < times; i++) {
        await sleep(everyMs - (Date.now() % everyMs));
        const outcomes = await Promise.all(
          clients.map((cron) =>
            cron.run({ job: "report", schedule: "*/5 * * * *", timeZone: "UTC" }, () => sleep(durationMs)),
          ),
        );
        const runs = outcomes.filter(({ outcome }) => outcome === "ran").length;
        if (runs !== 1) throw new Error(`An occurrence has run ${runs} times.`);
      }
    }
    await fire(WARM_UP_RUNS, SHORT_WORK_MS);
    return scaleUsage(await measureUsage(() => fire(MEASURED_RUNS, workMs)), 1 / MEASURED_RUNS);
  });
}

/** Measures one hour as an election's leader, with the default lease. */
export function measureLeader(): Promise<Usage> {
  return withMeter(async (env, measureUsage) => {
    const locks = createLocks({ env });
    await locks.election("scheduler").campaign();
    await sleep(MINUTE_MS + 1000);
    const usage = await measureUsage(() => sleep(HOUR_MS));
    await locks.close();
    return usage;
  });
}

/** The service stores a renewed lease's expiration twice an hour, so a shorter measurement would miss some cost. */
const EDITING_MS = HOUR_MS / 2;
/** Skips the first few minutes, which include the acquisition's events and the resulting alerts. */
const WARM_UP_MS = 4 * MINUTE_MS + 1000;
/** Matches the `useLock` settings. */
const EDITOR_LEASE = { ttlMs: 30_000, renew: { maxHoldMs: 24 * HOUR_MS } };

/**
 * Measures one hour of holding a lock through the service, with history enabled.
 *
 * @param withWatchAndAlerts - Whether the page also watches the lock, as `useLock` does, and the service has alerts
 * enabled.
 */
export function measureEditor(withWatchAndAlerts: boolean): Promise<Usage> {
  return withMeter(async (env, measureUsage) => {
    const redis = { url: env.UPSTASH_REDIS_REST_URL, token: env.UPSTASH_REDIS_REST_TOKEN };
    const webhooks = [{ kind: "slack", url: "https://hooks.example.com/locks" }] as const;
    const app = lockService({
      redis,
      operatorKey: "operator-key-of-the-cost-test-0001",
      jwt: [ISSUER],
      ...(withWatchAndAlerts && { alerts: { webhooks, dashboardUrl: "https://locks.example.com" } }),
    });
    const locks = createClient({
      url: "https://app.example",
      getToken: () => signToken("ann"),
      fetch: async (url, init) => app.request(String(url), init),
    });
    const name = "document:1";
    const hook = new UseLockStore({ locks, name, options: EDITOR_LEASE, idleMs: undefined, onIdle() {} });
    const unmount = withWatchAndAlerts ? hook.subscribe(() => {}) : undefined;
    if (!withWatchAndAlerts) await locks.acquire(name, EDITOR_LEASE);
    await sleep(WARM_UP_MS);
    const usage = await measureUsage(() => sleep(EDITING_MS));
    if (!(await locks.inspect(name)).held) throw new Error("The editor has lost its lock.");
    unmount?.();
    await locks.close();
    return scaleUsage(usage, HOUR_MS / EDITING_MS);
  });
}
