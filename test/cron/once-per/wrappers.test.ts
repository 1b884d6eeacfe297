import { describe, expect, it, vi } from "vitest";
import { createCron, type Missed, type Run } from "../../../packages/sdk/cron/index.ts";
import * as platforms from "../../../packages/sdk/cron/platforms/index.ts";
import { memoryStore } from "../../../packages/sdk/stores/memory/index.ts";
import { contextFor, RULE_ARN_PREFIX } from "../platforms/eventbridge/invoke-lambda.ts";
import { createBilling, goTo, useCalendar } from "./billing.ts";

type Options = platforms.CronHandlerOptions;
/** Fires a trigger now, and resolves to whether the platform saw a success. */
type Fire = (work: (run: Run) => Promise<void>, options: Options, expression: string) => Promise<boolean>;

const [MAIN, RECOVERY] = ["0 2 1 * *", "0 3-23 1 * *"];
const isFulfilled = (promise: Promise<unknown>) =>
  promise.then(
    () => true,
    () => false,
  );
const request = (headers: Record<string, string>) =>
  new Request("https://app.example/cron", { headers: { authorization: "Bearer secret", ...headers } });
const invoke = (scheduled: ReturnType<typeof platforms.cloudflareCron>, cron: string) =>
  scheduled({ cron, scheduledTime: Date.now() }, {}, { waitUntil() {} });

const PLATFORMS = {
  Cloudflare: (work, options, cron) =>
    isFulfilled(invoke(platforms.cloudflareCron("billing", work, options), cron)),
  Vercel: async (work, options, expression) =>
    (await platforms.vercelCron("billing", work, options)(request({ "x-vercel-cron-schedule": expression })))
      .ok,
  QStash: (work, options) =>
    platforms
      .withQStash("billing", ({ run }) => work(run), { ...options, overlap: "queue" })(
        request({ "upstash-message-id": `msg_${Date.now()}` }),
      )
      .then(
        ({ ok }) => ok,
        () => false,
      ),
  Lambda: (work, options, expression) =>
    isFulfilled(
      platforms.withEventBridge(
        "billing",
        (_, { run }) => work(run),
        options,
      )(
        {
          time: new Date().toISOString(),
          resources: [RULE_ARN_PREFIX + (expression === MAIN ? "main" : "other")],
        },
        contextFor(30_000),
      ),
    ),
} satisfies Record<string, Fire>;

useCalendar();

function setUp(fire: Fire, options: Options, broken?: string) {
  vi.stubEnv("CRON_SECRET", "secret");
  const [store, billing] = [memoryStore(), createBilling(broken)];
  function fireAt(time: string, expression: string, changes: Options = {}) {
    goTo(time);
    return fire(billing.work, { store, ...options, ...changes }, expression);
  }
  return { billing, fireAt, cron: createCron({ store }) };
}

describe.each(Object.entries(PLATFORMS))("oncePer on %s", (_, fire) => {
  const options = { schedule: MAIN, oncePer: "month" } as const;

  it("lets a recovery trigger resume a run and start a dropped one, without filling the history", async () => {
    const { billing, fireAt, cron } = setUp(fire, options, "b");
    expect(await fireAt("2031-03-01T02:00Z", MAIN)).toBe(false);
    billing.broken = undefined;
    for (const hour of [10, 11, 12]) expect(await fireAt(`2031-03-01T${hour}:00Z`, RECOVERY)).toBe(true);
    expect(billing.charged()).toBe("abc");
    expect((await cron.history("billing")).map(({ state }) => state)).toEqual(["succeeded", "failed"]);
    goTo("2031-04-01T09:00Z");
    expect((await cron.status()).jobs).toMatchObject([{ state: "missed", schedule: MAIN }]);
    expect(await fireAt("2031-04-01T10:00Z", RECOVERY)).toBe(true);
    expect(billing.charged()).toBe("aabbcc");
  });

  it("doesn't let a recovery trigger start a new job", async () => {
    const { billing, fireAt } = setUp(fire, options);
    expect([await fireAt("2031-03-01T10:00Z", RECOVERY), billing.charged()]).toEqual([false, ""]);
  });

  it("doesn't charge again if the trigger moves", async () => {
    const { billing, fireAt } = setUp(fire, options);
    await fireAt("2031-03-01T02:00Z", MAIN);
    expect(await fireAt("2031-03-01T06:00Z", "0 6 1 * *", { schedule: "0 6 1 * *" })).toBe(true);
    expect(billing.charged()).toBe("abc");
  });

  it("requires the schedule option", async () => {
    const { fireAt } = setUp(fire, { oncePer: "day" });
    await expect(async () => fireAt("2031-03-01T02:00Z", "0 2 * * *")).rejects.toThrow(
      "needs the schedule option",
    );
  });
});

it.each(["Cloudflare", "Vercel"] as const)(
  "the schedule option decides missed runs on %s if one of two triggers stops",
  async (platform) => {
    const reported: Missed[] = [];
    const options = {
      schedule: "0 2,14 * * *",
      onMissed: (missed: readonly Missed[]) => reported.push(...missed),
    };
    const { fireAt, cron } = setUp(PLATFORMS[platform], options);
    for (const [day, hour] of [
      ["01", "02"],
      ["01", "14"],
      ["02", "02"],
      ["03", "02"],
    ])
      await fireAt(`2031-03-${day}T${hour}:00Z`, `0 ${Number(hour)} * * *`);
    await vi.waitFor(() => expect(reported).toMatchObject([{ occurrence: "2031-03-02T14:00:00.000Z" }]));
    goTo("2031-03-03T18:00Z");
    expect((await cron.status()).jobs).toMatchObject([{ state: "missed" }]);
  },
);

it("cloudflareCron sends a trigger that matches no job to the jobs with oncePer, and fails if there are others", async () => {
  const [billing, report] = [createBilling("b"), vi.fn()];
  const [store, billingJob] = [
    memoryStore(),
    { schedule: MAIN, oncePer: "month", run: billing.work } as const,
  ];
  const scheduled = platforms.cloudflareCron(
    { billing: billingJob, report: { schedule: "0 0 * * *", run: report } },
    { store },
  );
  goTo("2031-03-01T02:00Z");
  await expect(invoke(scheduled, MAIN)).rejects.toThrow("the provider is down");
  billing.broken = undefined;
  goTo("2031-03-01T03:00Z");
  // The trigger could be the report's.
  await expect(invoke(scheduled, RECOVERY)).rejects.toThrow(RECOVERY);
  expect([billing.charged(), report.mock.calls]).toEqual(["abc", []]);
  await invoke(platforms.cloudflareCron({ billing: billingJob }, { store }), RECOVERY);
  expect(billing.charged()).toBe("abc");
});

it("rejects and records a recovery from another source", async () => {
  const { fireAt, cron } = setUp(PLATFORMS.Vercel, { schedule: MAIN, oncePer: "month" });
  vi.stubEnv("VERCEL_PROJECT_ID", "staging");
  await fireAt("2031-03-01T02:00Z", MAIN);
  vi.stubEnv("VERCEL_PROJECT_ID", "production");
  expect(await fireAt("2031-03-01T10:00Z", RECOVERY)).toBe(false);
  expect(await cron.history("billing")).toHaveLength(2);
});

it.each([undefined, "b"])(
  "a QStash recovery joins a message's run from before oncePer (broken: %s)",
  async (broken) => {
    const { billing, fireAt, cron } = setUp(PLATFORMS.QStash, { schedule: MAIN }, broken);
    goTo("2031-02-01T02:00Z");
    await cron.run({ job: "billing", schedule: MAIN, timeZone: "UTC" }, () => {});
    await fireAt("2031-03-01T02:00Z", MAIN);
    billing.broken = undefined;
    expect(await fireAt("2031-03-01T10:00Z", RECOVERY, { oncePer: "month" })).toBe(true);
    expect(billing.charged()).toBe("abc");
  },
);
