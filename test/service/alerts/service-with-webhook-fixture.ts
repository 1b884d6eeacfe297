import type { Hono } from "hono";
import { onTestFinished } from "vitest";
import { createLocks, restStore } from "../../../packages/sdk/core/index.ts";
import { type CronRunOptions, createCron } from "../../../packages/sdk/cron/index.ts";
import type { Alert } from "../../../packages/service/server/alerts/create-alert.ts";
import { checkAlerts } from "../../../packages/service/server/alerts/run-checks.ts";
import {
  type LockServiceOptions,
  lockService,
  type ServiceEvent,
} from "../../../packages/service/server/index.ts";
import type { AlertsOptions } from "../../../packages/service/server/options/alerts.ts";
import {
  createTestLockApp,
  OPERATOR_KEY,
  sendAndWait,
  type TestRequest,
} from "../../../packages/service/server/test-service.ts";
import { type Fixture, TOKEN } from "../../support/fixture.ts";
import { sleep } from "../../support/virtual-time/sleep.ts";

export const MINUTE_MS = 60_000;
export const WEBHOOK_URL = "https://alerts.example.com/holdfast";
const SECRET = "whsec_aG9sZGZhc3QtdGVzdHMtaG9sZGZhc3QtdGVzdHM=";

/** Starts a service with alerts on an empty database, recording its database and webhook requests. */
export async function startAlertsFixture(
  fixture: Fixture,
  overrides: Partial<LockServiceOptions> = {},
  alertOptions: Partial<AlertsOptions> = {},
) {
  const { gateway } = fixture;
  await gateway.command("FLUSHALL");
  const redis = { url: gateway.url, token: TOKEN };
  const namespace = fixture.name();
  const alerts: Alert[] = [];
  const resolved: Alert[] = [];
  const troubleEvents: ServiceEvent[] = [];
  /** The body of each request. */
  const requests: string[] = [];
  const realFetch = globalThis.fetch;
  const store = restStore({ ...redis, fetch: realFetch });
  globalThis.fetch = async (input, init) => {
    requests.push(String(init?.body));
    if (String(input) !== WEBHOOK_URL) return realFetch(input, init);
    const { data } = JSON.parse(String(init?.body));
    alerts.push(...data.alerts);
    resolved.push(...data.resolved);
    return new Response();
  };
  onTestFinished(() => {
    globalThis.fetch = realFetch;
  });

  const settings = {
    webhooks: [{ url: WEBHOOK_URL, secret: SECRET }],
    dashboardUrl: "https://locks.example.com",
    ...alertOptions,
  };
  let instances = 0;
  const createOptions = (): LockServiceOptions => ({
    redis,
    namespace,
    operatorKey: OPERATOR_KEY,
    // Instances with identical options would share in-memory state.
    keyCacheMs: ++instances,
    alerts: settings,
    onEvent: (event) => event.type === "trouble" && troubleEvents.push(event),
    ...overrides,
  });
  function startInstance() {
    const app: Hono = lockService(createOptions());
    /** Waits for background work, then returns the response and the number of requests the service sent. */
    return async (method: string, path: string, request?: TestRequest) => {
      const before = requests.length;
      const response = await sendAndWait(app, method, path, request);
      return { ...response, requests: requests.length - before };
    };
  }
  const call = startInstance();
  const namespaceOf = (tenant?: string) => (tenant === undefined ? namespace : `${namespace}.${tenant}`);
  const cron = (tenant?: string) => createCron({ store, namespace: namespaceOf(tenant) });
  return {
    namespace,
    alerts,
    resolved,
    troubleEvents,
    call,
    startInstance,
    /** Unlike a process, a Worker isolate doesn't read everything at startup. */
    checkInNewIsolate: () => checkAlerts(createTestLockApp(createOptions()).context, settings, false),
    cron,
    /** A lock client that bypasses the service. */
    locks: (tenant?: string) => createLocks({ store, namespace: namespaceOf(tenant) }),
    fail: (job: string, tenant?: string, error = "no space left") =>
      cron(tenant).run({ job, occurrence: "first", throwOnFailure: false }, () =>
        Promise.reject(new Error(error)),
      ),
    /** Starts a run whose process never reaches the database again. Resolves once it's running. */
    crash: (options: CronRunOptions) =>
      new Promise<void>((resolve, reject) => {
        let isDead = false;
        const fetch: typeof realFetch = (input, init) =>
          isDead ? Promise.reject(new Error("killed")) : realFetch(input, init);
        const run = createCron({ store: restStore({ ...redis, fetch }), namespace }).run(options, () => {
          isDead = true;
          resolve();
          return new Promise<void>(() => {});
        });
        run.then(({ outcome }) => reject(new Error(`The run did not begin: ${outcome}.`)), reject);
      }),
    /** How many times the service sent a command. */
    count: (command: string) => requests.join().toUpperCase().split(`["${command}"`).length - 1,
    /** Advances time while a monitor calls the service once a minute. */
    async advanceMinutes(count: number) {
      for (let i = 0; i < count; i++) {
        await sleep(MINUTE_MS);
        await call("GET", "/healthz");
      }
    },
    async addOtherKeys(count: number) {
      for (let from = 0; from < count; from += 2000)
        await gateway.command(
          "MSET",
          ...Array.from({ length: 2000 }, (_, i) => [`session:${from + i}`, "x"]).flat(),
        );
    },
  };
}

export type AlertsFixture = Awaited<ReturnType<typeof startAlertsFixture>>;

export const DAY_LONG_LEASE = { ttlMs: 86_400_000, renew: false } as const;
export const tenantHeader = (tenant: string) => ({ "holdfast-tenant": tenant });
