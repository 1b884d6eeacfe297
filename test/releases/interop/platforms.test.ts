import { mkdtempDisposable } from "node:fs/promises";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { afterAll, afterEach, beforeEach, expect, it, vi } from "vitest";
import type { Store } from "../../../packages/sdk/core/index.ts";
import type { Cron } from "../../../packages/sdk/cron/index.ts";
import * as currentPlatforms from "../../../packages/sdk/cron/platforms/index.ts";
import { HOUR_MS } from "../../../packages/sdk/runs/limits-and-validation.ts";
import { KEYS, signedRequest } from "../../cron/platforms/qstash/signed-request.ts";
import { bundleModules, RELEASE_DEPENDENCIES_DIR, releaseImportPaths } from "../../support/build-releases.ts";
import { createStoreForVersion, forEachVersionPair } from "../../support/mixed-versions.ts";
import { RELEASE } from "../release.ts";

const { path: folder, remove } = await mkdtempDisposable(join(RELEASE_DEPENDENCIES_DIR, ".platforms-"));
afterAll(remove);
await bundleModules({ platforms: ["holdfast/cron/platforms"] }, await releaseImportPaths(RELEASE), folder);
const releasedPlatforms: typeof currentPlatforms = await import(
  pathToFileURL(join(folder, "platforms.js")).href
);

const SECRET = "0123456789abcdef";
const at = new Date(Date.now() - (Date.now() % HOUR_MS));
/** Daily, so that the latest scheduled time doesn't change during a test. */
const schedule = `0 ${at.getUTCHours()} * * *`;

beforeEach(() => {
  vi.spyOn(console, "info").mockImplementation(() => {});
  // Both versions record these as the run's source.
  const variables = {
    VERCEL_ENV: "production",
    VERCEL_PROJECT_ID: "prj_1",
    AWS_LAMBDA_FUNCTION_NAME: "report",
  };
  for (const [name, value] of Object.entries({ ...variables, CRON_SECRET: SECRET })) vi.stubEnv(name, value);
});
afterEach(() => {
  vi.restoreAllMocks();
  vi.unstubAllEnvs();
});

interface App {
  readonly platforms: typeof currentPlatforms;
  readonly store: Store;
  readonly cron: Cron;
  readonly job: string;
  readonly work: () => Promise<undefined>;
}

async function expectOk(response: Promise<Response>): Promise<void> {
  expect((await response).status).toBe(200);
}

const vercelRequest = (headers: Record<string, string>) =>
  new Request("https://app.example/cron?a=1", { headers: { authorization: `Bearer ${SECRET}`, ...headers } });
const cronJobRequest = () => vercelRequest({ "x-vercel-cron-schedule": schedule });
const scheduleRequest = () =>
  vercelRequest({
    "x-vercel-schedule-name": "report",
    "x-vercel-schedule-expression": schedule,
    "x-vercel-schedule-scheduled-at": at.toISOString(),
  });
const trigger = { cron: schedule, scheduledTime: at.getTime(), noRetry() {} };
const lambdaEvent = (arn: string) => ({ time: at.toISOString(), resources: [arn], tenant: "acme" });
const ruleEvent = (job: string) => lambdaEvent(`arn:aws:events:us-east-1:111122223333:rule/${job}`);
const lambdaContext = () => ({
  awsRequestId: crypto.randomUUID(),
  invokedFunctionArn: "arn:aws:lambda:us-east-1:111122223333:function:report",
  getRemainingTimeInMillis: () => 60_000,
});

/** Each delivers the same occurrence every time, and rejects unless the platform would see a success. */
const DELIVERIES: Record<string, (app: App) => Promise<unknown>> = {
  cloudflareCron: ({ platforms, store, job, work }) =>
    platforms.cloudflareCron(job, work, { store })(trigger, {}, { waitUntil() {} }),
  fromCloudflare: ({ platforms, cron, job, work }) =>
    cron.run({ job, ...platforms.fromCloudflare(trigger) }, work).then(platforms.requireDone),
  "vercelCron, for a cron job": ({ platforms, store, job, work }) =>
    expectOk(platforms.vercelCron(job, work, { store })(cronJobRequest())),
  "vercelCron, for a schedule": ({ platforms, store, job, work }) =>
    expectOk(platforms.vercelCron(job, work, { store })(scheduleRequest())),
  withVercelCron: ({ platforms, store, job, work }) => {
    const route = async (_: Request) => new Response(await work());
    return expectOk(platforms.withVercelCron(job, route, { store })(cronJobRequest()));
  },
  fromVercel: ({ platforms, cron, job, work }) =>
    cron
      .run(platforms.fromVercel({ name: job, executionId: "1", scheduledAt: at }), work)
      .then(platforms.requireDone),
  "withEventBridge, for a rule": ({ platforms, store, job, work }) =>
    platforms.withEventBridge(job, (_: object) => work(), { store })(ruleEvent("nightly"), lambdaContext()),
  "withEventBridge, for Scheduler": ({ platforms, store, job, work }) => {
    const event = lambdaEvent("arn:aws:scheduler:us-east-1:111122223333:schedule/default/nightly");
    return platforms.withEventBridge(job, (_: object) => work(), { store })(event, lambdaContext());
  },
  fromEventBridge: ({ platforms, cron, job, work }) =>
    cron.run(platforms.fromEventBridge(ruleEvent(job)), work).then(platforms.requireDone),
  withQStash: async ({ platforms, store, job, work }) =>
    expectOk(
      platforms.withQStash(job, work, { store, env: KEYS, overlap: "queue" })(await signedRequest("msg_1")),
    ),
  fromQStash: async ({ platforms, cron, job, work }) =>
    cron
      .run({ ...platforms.fromQStash(await signedRequest("msg_1")), job }, work)
      .then(platforms.requireDone),
  fromDeno: ({ platforms, cron, job, work }) =>
    cron.run(platforms.fromDeno(job, schedule), work).then(platforms.requireDone),
  "a schedule": ({ platforms, cron, job, work }) =>
    cron
      .run({ job, schedule, timeZone: "UTC", missedAfterMs: 2 * HOUR_MS }, work)
      .then(platforms.requireDone),
};

forEachVersionPair("an occurrence that another Holdfast version completed", (f, { first, second }) => {
  it.each(Object.entries(DELIVERIES))("is skipped as a success with %s", async (_, deliver) => {
    const job = f.name();
    const work = vi.fn(async () => undefined);
    for (const version of [first, second]) {
      const store = createStoreForVersion(version, f);
      const platforms = version.name === "current" ? currentPlatforms : releasedPlatforms;
      await deliver({ platforms, store, cron: version.cron.createCron({ store }), job, work });
      expect(work).toHaveBeenCalledOnce();
    }
  });
});
