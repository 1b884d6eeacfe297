import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { fromEventBridge, withEventBridge } from "../../../../packages/sdk/cron/platforms/index.ts";
import { memoryStore } from "../../../../packages/sdk/stores/memory/index.ts";
import { contextFor, SCHEDULE_ARN_PREFIX } from "./invoke-lambda.ts";

const ARN = `${SCHEDULE_ARN_PREFIX}default/report`;

beforeEach(() => {
  for (const level of ["info", "warn", "error"] as const)
    vi.spyOn(console, level).mockImplementation(() => {});
});
afterEach(() => void vi.restoreAllMocks());

/** Delivers the event concurrently under each request ID, and returns the occurrences that ran. */
async function deliver(time: string, arn: string, requestIds: readonly string[]): Promise<string[]> {
  const ran: string[] = [];
  const handler = withEventBridge("report", async (_, { run }) => void ran.push(run.occurrence), {
    store: memoryStore(),
  });
  await Promise.all(requestIds.map((id) => handler({ time, resources: [arn] }, contextFor(30_000, id))));
  return ran.sort();
}

it.each([
  ["<aws.scheduler.scheduled-time>", "<aws.scheduler.schedule-arn>", "jsonencode"],
  ["<aws.scheduler.scheduled-time>", ARN, "jsonencode"],
  ["\\u003caws.scheduler.scheduled-time\\u003e", ARN, "jsonencode"],
  ["%3Caws.scheduler.scheduled-time%3E", ARN, "jsonencode"],
  ["2026-01-01T02:00:00Z", "<aws.scheduler.schedule-arn>", "jsonencode"],
  ...[
    ...["<time>", "$.time", "{{iso8601}}", "now", "undefined", " ", "02:00", "2:00 AM", "1"],
    ...["rate(5 minutes)", "0 2 * * *", "cron(0 2 1 JAN ? 2026-2030)", "daily-9am", "0900", "09:00+09:00"],
    ...["0900-1700", "T02:00:00Z", "v1", "nightlyReport0900", "arn:aws:iam::123456789012:root"],
    // Execution IDs, including some that contain a date or an epoch time.
    ...["4f1c9a07be52d6e3", "d32c5kddcf5bb8c3", "dkcfkddcf5bbacce", "a1767232800bcdef", "ab20260101cdef12"],
    ...["run 3f2b8c1e-9d4a-4e7b-a1c6-ab1767232800", "2026-01-01T02:00:00Z/d32c5kddcf5bb8c3"],
  ].map((time) => [time, ARN, `"${time}", isn't a timestamp`]),
  ["1970-01-01T00:00:00Z", ARN, "no scheduled time"],
])(
  "withEventBridge rejects the time %j with the ARN %s, even if the event names an extra run",
  async (time, arn, advice) => {
    const work = vi.fn(async (_event: object) => {});
    const handler = withEventBridge("report", work, { store: memoryStore() });
    const event = { time, resources: [arn] };
    await expect(handler(event, contextFor(30_000))).rejects.toMatchObject({
      code: "invalid-argument",
      message: expect.stringContaining(advice),
    });
    expect(() => fromEventBridge(event)).toThrow(advice);
    await expect(handler({ ...event, extraRun: "rerun" }, contextFor(30_000))).rejects.toThrow(advice);
    expect(work).not.toHaveBeenCalled();
    await handler({ extraRun: "rerun" }, contextFor(30_000));
    expect(work).toHaveBeenCalledOnce();
  },
);

it.each([{}, null, { key1: "value1" }, { manual: true }, { time: "2026-01-01T02:00:00Z", resources: [] }])(
  "withEventBridge rejects the event %j and says how to start an extra run",
  async (event) => {
    const work = vi.fn(async (_event: unknown) => {});
    const handler = withEventBridge("report", work, { store: memoryStore() });
    await expect(handler(event, contextFor(30_000))).rejects.toThrow('{"extraRun":"<name>"}');
    expect(work).not.toHaveBeenCalled();
  },
);

it.each([
  "2026-01-01T02:00:00Z/eu",
  "[eu] 2026-01-01T02:00:00Z",
  "2026-01-01",
  "1767232800",
  "20260101T020000Z/eu",
  "{2026/1/1}",
  "1.1.2026",
  "20260101",
  "2026-W01",
  "1 Jan 2026",
  "January 1, 2026",
  "[1767232800]",
  "1767232800000",
  "1767232800000000",
])("withEventBridge warns and skips duplicates if the event time is the ID-like string %j", async (time) => {
  expect(await deliver(time, ARN, ["a", "b", "c"])).toEqual([time]);
  expect(console.warn).toHaveBeenCalledWith(expect.stringContaining("skipped as duplicates"));
  expect(fromEventBridge({ time, resources: [ARN] }).occurrence).toBe(time);
});

it.each(["2026-01-01T02:00:00Z", "20260101T020000Z", "Thu, 01 Jan 2026 02:00:00 GMT"])(
  "withEventBridge skips duplicates without a warning if the event time is %j",
  async (time) => {
    expect(await deliver(time, ARN, ["a", "b", "c"])).toEqual(["2026-01-01T02:00:00.000Z"]);
    expect(console.warn).not.toHaveBeenCalled();
  },
);
