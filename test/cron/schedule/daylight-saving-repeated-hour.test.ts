import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { createCron } from "../../../packages/sdk/cron/index.ts";
import { answerFor } from "../../../packages/sdk/cron/platforms/index.ts";
import { memoryStore } from "../../../packages/sdk/stores/memory/index.ts";

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

const NEW_YORK = "America/New_York";

it.each([
  [200, "30 1 * * *", NEW_YORK, "2026-11-01T01:30:01-04:00", "2026-11-01T01:30:01-05:00"],
  [200, "30 1 * * *", NEW_YORK, "2026-11-01T01:30:01-04:00", "2026-11-01T02:10:00-05:00"],
  [200, "0 2 * * *", "Europe/Berlin", "2026-10-25T02:00:01+02:00", "2026-10-25T02:00:01+01:00"],
  [200, "30 23 * * *", "America/Santiago", "2026-04-04T23:30:01-03:00", "2026-04-04T23:30:01-04:00"],
  [200, "45 1 * * *", "Australia/Lord_Howe", "2026-04-05T01:45:01+11:00", "2026-04-05T02:25:00+10:30"],
  [200, "0 1,2 * * *", "Antarctica/Troll", "2026-10-25T02:00:01+02:00", "2026-10-25T01:00:01+00:00"],
  // An hour after the repeated time.
  [409, "30 1 * * *", NEW_YORK, "2026-11-01T01:30:01-04:00", "2026-11-01T02:30:01-05:00"],
  // A time that doesn't repeat, on that day and on others.
  [409, "50 0 * * *", NEW_YORK, "2026-11-01T00:50:01-04:00", "2026-11-01T01:10:00-05:00"],
  [409, "30 1 * * *", NEW_YORK, "2026-10-31T01:30:01-04:00", "2026-10-31T02:30:01-04:00"],
  [409, "30 1 * * *", NEW_YORK, "2026-03-08T01:30:01-05:00", "2026-03-08T03:30:01-04:00"],
])(
  "cron.run skips the duplicate with status %i if %s in %s ran at %s and fires again at %s",
  async (status, schedule, timeZone, first, second) => {
    vi.setSystemTime(new Date(first));
    const cron = createCron({ store: memoryStore() });
    const work = vi.fn();
    const fire = async () => answerFor(await cron.run({ job: "report", schedule, timeZone }, work)).status;
    await fire();
    await vi.advanceTimersByTimeAsync(Date.parse(second) - Date.parse(first));
    expect(await Promise.all(Array.from({ length: 10 }, fire))).toEqual(Array(10).fill(status));
    expect(work).toHaveBeenCalledOnce();
  },
);

it.each([
  // Nest's `EVERY_HOUR`.
  [2, "0 0-23/1 * * *"],
  [2, "0 0 0-23/1 * * *"],
  [2, "0 * * * *"],
  [1, "0 0-22/1 * * *"],
  [1, "cron(0 0-23/1 * * ? *)"],
])(
  "cron.run runs %i times at 1:00 when the clocks go back, if the schedule is %s",
  async (runs, schedule) => {
    vi.setSystemTime(new Date("2026-11-01T01:00:01-04:00"));
    const cron = createCron({ store: memoryStore() });
    const work = vi.fn();
    await cron.run({ job: "report", schedule, timeZone: NEW_YORK }, work);
    await vi.advanceTimersByTimeAsync(3_600_000);
    await cron.run({ job: "report", schedule, timeZone: NEW_YORK }, work);
    expect(work).toHaveBeenCalledTimes(runs);
  },
);
