import { describe, expect, it, onTestFinished, vi } from "vitest";
import { restStore } from "../../../packages/sdk/core/index.ts";
import {
  type CronHandlerOptions,
  cloudflareCron,
  vercelCron,
  withVercelCron,
} from "../../../packages/sdk/cron/platforms/index.ts";
import { MINUTE_MS } from "../../../packages/sdk/runs/limits-and-validation.ts";
import { memoryStore } from "../../../packages/sdk/stores/memory/index.ts";

type Create = (options: CronHandlerOptions) => unknown;

const work = () => {};
const WRAPPERS: Readonly<Record<string, Create>> = {
  vercelCron: (options) => vercelCron("report", work, options),
  withVercelCron: (options) => withVercelCron("report", work, options),
  cloudflareCron: (options) => cloudflareCron("report", work, options),
  "cloudflareCron with several jobs": (options) =>
    cloudflareCron({ report: { schedule: "0 3 * * *", run: work, ...options } }),
};

const WRONG = {
  ...{ schedule: "0 3 * *", timeZone: "Europe/Berln", skewMs: -1, missedAfterMs: 1, onMissed: "alert" },
  ...{ overlap: "wait", whenRunning: "queue", waitMs: -1, attempts: "3", backoff: 1000, keepForMs: 1 },
  ...{ lockAtMostForMs: 300, lockAtLeastForMs: 60 * MINUTE_MS, ttlMs: 60 * MINUTE_MS, graceMs: -1 },
  ...{ maxResultLength: -1, maxRequests: 3, signal: "stop", metadata: "x".repeat(2000) },
  ...{ env: "production", namespace: "my app", host: "", onEvent: "log" },
};

const refusalOf = (option: string) =>
  expect.objectContaining({ code: "invalid-argument", message: expect.stringContaining(option) });

describe.each(Object.entries(WRAPPERS))("creating a handler with %s", (_, create) => {
  it.each(Object.entries(WRONG))("throws invalid-argument for an invalid %s option", (option, value) => {
    expect(() => create({ [option]: value })).toThrow(refusalOf(option));
  });

  it("accepts timeZone and onMissed without a schedule, because the delivery supplies the schedule", () => {
    expect(() => create({ timeZone: "UTC", onMissed: work })).not.toThrow();
  });

  it("doesn't read environment variables or use the store, which may be unavailable during a build", () => {
    const env = new Proxy({}, { get: () => expect.unreachable("a variable was read") });
    const lazy = new Proxy({}, { get: () => expect.unreachable("the store was used") });
    const stores = [
      restStore({ env }),
      restStore({ url: undefined, token: undefined }),
      lazy,
      null,
      undefined,
    ];
    for (const options of [{}, { env }, ...stores.map((store) => ({ store }))])
      expect(() => create(options as CronHandlerOptions)).not.toThrow();
  });
});

it.each([{ timeZone: "Europe/Berlin" }, { schedule: "0 3 * * 0" }, { lockAtLeastForMs: 20 * MINUTE_MS }])(
  "vercelCron accepts the option %j, but cloudflareCron rejects it",
  (options) => {
    expect(() => vercelCron("report", work, options)).not.toThrow();
    expect(() => cloudflareCron("report", work, options)).toThrow(refusalOf(Object.keys(options).join()));
  },
);

describe("vercelCron handling a delivery", () => {
  const CRON_SECRET = "0123456789abcdef";
  function deliver(options: object): Promise<Response> {
    const headers = { authorization: `Bearer ${CRON_SECRET}`, "x-vercel-cron-schedule": "0 2 * * *" };
    vi.stubEnv("CRON_SECRET", CRON_SECRET);
    onTestFinished(() => void vi.unstubAllEnvs());
    const route = vercelCron("report", work, options);
    return route(new Request("https://app.example/api/cron", { headers }));
  }

  it("responds with invalid-argument if store is null", async () => {
    const logged = vi.spyOn(console, "error").mockImplementation(() => {});
    onTestFinished(() => logged.mockRestore());
    expect(await (await deliver({ store: null })).json()).toMatchObject({
      code: "invalid-argument",
      detail: expect.stringContaining("needs a store"),
    });
  });

  it("treats a CRON_TZ prefix in the schedule the same as the timeZone option", async () => {
    const zones = [
      { schedule: "CRON_TZ=Asia/Tokyo 0 2 * * *" },
      { schedule: "0 2 * * *", timeZone: "Asia/Tokyo" },
    ];
    for (const zone of zones)
      expect(await (await deliver({ ...zone, store: memoryStore() })).json()).toMatchObject({
        outcome: "ran",
        occurrence: expect.stringContaining("T17:00"),
      });
  });
});
