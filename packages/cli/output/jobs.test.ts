import type { JobStatus } from "@holdfast/sdk/cron";
import { expect, it } from "vitest";
import { formatJobs, jobToJson } from "./jobs.ts";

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
      error: null,
    };
    expect(formatJobs([job]).split("\n")[1]?.split(/ +/)[1]).toBe(shown);
    expect(jobToJson(job)).toMatchObject({ state, overdue: true });
  },
);
