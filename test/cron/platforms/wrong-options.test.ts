import { describe, expect, it } from "vitest";
import { restStore } from "../../../packages/sdk/core/index.ts";
import {
  type CronHandlerOptions,
  cloudflareCron,
  vercelCron,
  withVercelCron,
} from "../../../packages/sdk/cron/platforms/index.ts";
import { MINUTE_MS } from "../../../packages/sdk/runs/check.ts";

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
  ...{ store: "redis://localhost", env: "production", namespace: "my app", host: "", onEvent: "log" },
};

const refusalOf = (option: string) =>
  expect.objectContaining({ code: "invalid-argument", message: expect.stringContaining(option) });

describe.each(Object.entries(WRAPPERS))("when it is created, %s", (_, create) => {
  it.each(Object.entries(WRONG))("refuses a wrong %s", (option, value) => {
    expect(() => create({ [option]: value })).toThrow(refusalOf(option));
  });

  it("accepts options that need a schedule, which the delivery brings", () => {
    expect(() => create({ timeZone: "UTC", onMissed: work })).not.toThrow();
  });

  it("needs no variables, since a build may have none", () => {
    const env = new Proxy({}, { get: () => expect.unreachable("a variable was read") });
    const stores = [restStore({ env }), restStore({ url: undefined, token: undefined }), undefined];
    for (const options of [{}, { env }, ...stores.map((store) => ({ store }))])
      expect(() => create(options as CronHandlerOptions)).not.toThrow();
  });
});

it.each([{ timeZone: "Europe/Berlin" }, { schedule: "0 3 * * 0" }, { lockAtLeastForMs: 20 * MINUTE_MS }])(
  "%j is right on Vercel and wrong on Cloudflare",
  (options) => {
    expect(() => vercelCron("report", work, options)).not.toThrow();
    expect(() => cloudflareCron("report", work, options)).toThrow(refusalOf(Object.keys(options).join()));
  },
);
