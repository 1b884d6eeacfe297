import { afterEach, describe, expect, it, vi } from "vitest";
import { identifyOccurrence } from "../job/identify-occurrence.ts";
import type { CronRunOptions } from "../job/run-options.ts";
import {
  fromCloudflare,
  fromDeno,
  fromEventBridge,
  fromQStash,
  fromVercel,
  type VercelRun,
} from "./index.ts";

afterEach(() => void vi.unstubAllGlobals());

const request = (headers: Record<string, string>) => new Request("https://app.example/report", { headers });

it("fromCloudflare rounds the scheduled time down to the minute and uses the Cloudflare cron dialect", () => {
  const scheduledTime = Date.UTC(2026, 10, 23, 9);
  expect(fromCloudflare({ scheduledTime: scheduledTime + 37_000, cron: "0 9 * * 2-6" })).toEqual({
    occurrence: new Date(scheduledTime),
    schedule: "0 9 * * 2-6",
    firedBy: "0 9 * * 2-6",
    dialect: "cloudflare",
  });
  expect(fromCloudflare({ scheduledTime, cron: "" })).toEqual({ occurrence: new Date(scheduledTime) });
});

describe("fromVercel", () => {
  const SCHEDULE = {
    "ce-id": "exec_1",
    "x-vercel-schedule-name": "report",
    "x-vercel-schedule-namespace": "default",
    "x-vercel-schedule-scheduled-at": "2026-11-16T18:00:00.000Z",
    "x-vercel-schedule-expression": "* * * * *",
  };
  const run = {
    job: "report",
    occurrence: new Date("2026-11-16T18:00:00Z"),
    missedAfterMs: 960_000,
    metadata: { execution: "exec_1" },
  };

  it("returns the job name, scheduled time, and execution ID from a request or a run object", () => {
    expect(fromVercel(request(SCHEDULE))).toEqual(run);
    const told = { name: "report", executionId: "exec_1", scheduledAt: new Date("2026-11-16T18:00:00Z") };
    expect(fromVercel(told)).toEqual(run);
    const tenant = request({ ...SCHEDULE, "x-vercel-schedule-namespace": "tenant-7" });
    expect(fromVercel(tenant)).toEqual({ ...run, job: "tenant-7/report" });
  });

  it("returns a value that type-checks as cron.run options, even when spread after a job name", () => {
    const told: VercelRun = { name: "report", executionId: "exec_1", scheduledAt: run.occurrence };
    // biome-ignore lint/suspicious/noExplicitAny: many routes don't type their request.
    const untyped: any = request(SCHEDULE);
    const calls: CronRunOptions[] = [
      fromVercel(told),
      { ...fromVercel(told), overlap: "queue" },
      // @ts-expect-error The run's own job name would silently replace this one.
      { job: told.name, ...fromVercel(told) },
      fromVercel(untyped),
      { job: "other", ...fromVercel(untyped as Request) },
      { job: "other", ...fromVercel(request(SCHEDULE)) },
    ];
    for (const options of calls) expect(options).toMatchObject(run);
  });

  it("returns the schedule for a `crons` request and no options for a manual request", () => {
    expect(fromVercel(request({ "x-vercel-cron-schedule": "0 3 * * *" }))).toEqual({
      schedule: "0 3 * * *",
      firedBy: "0 3 * * *",
      timeZone: "UTC",
      missedAfterMs: 3_660_000,
      skewMs: 60_000,
    });
    expect(fromVercel(request({}))).toEqual({});
    expect(() => fromVercel({ name: "report", executionId: "1", scheduledAt: "soon" })).toThrow(
      /scheduled time/,
    );
  });

  it.each([
    // This machine's clock is two seconds behind.
    ["*/30 * * * *", "12:29:58", "12:30"],
    ["0,30 * * * *", "12:29:58", "12:30"],
    ["5-55/10 * * * *", "12:14:58", "12:15"],
    ["*/45 * * * *", "12:44:58", "12:45"],
    ["0,30 9-17 * * *", "08:59:58", "09:00"],
    // Vercel starts at the end of the minute.
    ["0,30 * * * *", "12:30:58", "12:30"],
    ["* * * * *", "12:30:58", "12:30"],
    ["0,1 * * * *", "12:00:58", "12:00"],
    ["*/59 * * * *", "12:59:58", "12:59"],
  ])(
    "assigns a `crons` job with schedule %s that starts at %s to the %s occurrence",
    (expression, startsAt, time) => {
      const options = { ...fromVercel(request({ "x-vercel-cron-schedule": expression })), job: "report" };
      const { occurrence } = identifyOccurrence(options, Date.parse(`2026-11-16T${startsAt}Z`));
      expect(occurrence.id).toBe(`2026-11-16T${time}:00.000Z`);
    },
  );
});

describe("fromEventBridge", () => {
  const time = "2026-11-21T02:00:00Z";
  it.each([
    ["arn:aws:events:eu-central-1:123456789012:rule/report", "report"],
    ["arn:aws:scheduler:eu-central-1:123456789012:schedule/default/report", "default/report"],
    ["arn:aws-cn:scheduler:cn-north-1:123456789012:schedule/billing/report", "billing/report"],
  ])("maps the ARN %s to the job name %s", (arn, job) => {
    expect(fromEventBridge({ time, resources: [arn] })).toMatchObject({ job, occurrence: time });
  });

  it.each([
    [{ time, resources: [] }],
    [{ time, resources: ["arn:aws:s3:::bucket"] }],
    [{ time: "", resources: ["arn:aws:events:eu-central-1:123456789012:rule/report"] }],
    [{}],
  ])("throws an error that shows the required schedule input for the invalid event %j", (event) => {
    expect(() => fromEventBridge(event as never)).toThrow(/<aws.scheduler.scheduled-time>/);
  });
});

it("fromQStash uses the schedule ID as the job name and the message ID as the occurrence", () => {
  const id = { "upstash-message-id": "msg_1" };
  const scheduled = request({ ...id, "upstash-schedule-id": "scd_1" });
  expect(fromQStash(scheduled, "report")).toEqual({ job: "scd_1", occurrence: "msg_1" });
  expect(fromQStash(request(id), "report")).toEqual({ job: "report", occurrence: "msg_1" });
  expect(() => fromQStash(request(id))).toThrow(/pass a job name/);
  expect(() => fromQStash(request({}), "report")).toThrow(/is this request from QStash/);
});

it("fromDeno adds the branch to the job name on Deno Deploy, except in production", () => {
  const jobIn = (timeline: () => string | undefined) => {
    const get = (name: string) => (name === "DENO_TIMELINE" ? timeline() : "another variable");
    vi.stubGlobal("Deno", { env: { get } });
    return fromDeno("report", "0 9 * * 2-6");
  };
  const denied = () => {
    throw new Error("Requires env access");
  };
  for (const timeline of [() => "production", () => undefined, denied])
    expect(jobIn(timeline)).toEqual({ job: "report", schedule: "0 9 * * 2-6", dialect: "deno" });
  expect(jobIn(() => "git-branch/fix").job).toBe("report@git-branch/fix");
});
