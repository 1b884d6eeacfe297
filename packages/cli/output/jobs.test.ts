import { createCron, type JobStatus, type RunRecord } from "@holdfast/sdk/cron";
import { memoryStore } from "@holdfast/sdk/memory";
import { expect, it } from "vitest";
import { formatJobs, formatRuns, jobToJson } from "./jobs.ts";

it.each([
  ["failed", "failed"],
  ["abandoned", "abandoned"],
  ["missed", "OVERDUE"],
] as const)(
  "an overdue job in state %s is listed as %s, and its JSON has both the state and the overdue flag",
  (state, shown) => {
    const job: JobStatus = {
      job: "report",
      schedule: "0 * * * *",
      timeZone: "UTC",
      latest: null,
      lastSucceededAt: null,
      nextAt: null,
      overdue: true,
      overdueSince: new Date(0),
      state,
      occurrence: null,
      error: null,
    };
    expect(formatJobs([job]).split("\n")[1]?.split(/ +/)[1]).toBe(shown);
    expect(jobToJson(job)).toMatchObject({ state, overdue: true });
  },
);

it.each([
  ["tuesday (skipped)", "tuesday", "during"],
  ["tuesday (skipped)", "tuesday", "right after"],
  ["monday", "monday", "during"],
  ["monday", "monday", "right after"],
])(
  "the latest occurrence is listed as %j if %s is delivered %s monday's run",
  async (shown, occurrence, when) => {
    const cron = createCron({ store: memoryStore() });
    const options = { job: "report", lockAtLeastForMs: 60_000 };
    const deliver = () => cron.run({ ...options, occurrence }, () => {});
    await cron.run({ ...options, occurrence: "monday" }, async () => {
      if (when === "during") await deliver();
    });
    if (when !== "during") await deliver();
    const [, row] = formatJobs((await cron.status()).jobs).split("\n");
    expect(row?.split(/ {2,}/).slice(1, 3)).toEqual(["succeeded", shown]);
  },
);

it("lists a failed job's occurrence and error after a backfill of an earlier one", async () => {
  const cron = createCron({ store: memoryStore() });
  const [earlier, failed] = ["2026-01-01T00:00:00.000Z", "2026-01-02T00:00:00.000Z"];
  const fail = () => Promise.reject(new Error("no disk space"));
  await cron.run({ job: "report", occurrence: failed, throwOnFailure: false }, fail);
  await cron.run({ job: "report", occurrence: earlier }, () => {});
  const { jobs } = await cron.status();
  const cells = formatJobs(jobs).split("\n")[1]?.split(/ {2,}/) ?? [];
  const error = "Error: no disk space";
  expect([cells[1], cells[2], cells.at(-1)]).toEqual(["failed", failed, error]);
  expect(jobs.map(jobToJson)).toMatchObject([{ state: "failed", occurrence: failed, error }]);
});

it.each([
  ["-", "abandoned", null],
  ["5s", "abandoned", "LockLostError: the lease expired"],
  ["5s", "succeeded", null],
])("a run's duration is listed as %j if it's %s with the error %j", (shown, state, error) => {
  const run = { occurrence: "first", state, attempt: 1, startedAt: 0, endedAt: 5000, error } as RunRecord;
  expect(formatRuns([run]).split("\n")[1]?.split(/ {2,}/)[4]).toBe(shown);
});
