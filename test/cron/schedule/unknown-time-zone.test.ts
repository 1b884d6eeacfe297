import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { systemClock } from "../../../packages/sdk/core/index.ts";
import { type CronRunOptions, createCron } from "../../../packages/sdk/cron/index.ts";
import { MINUTE_MS } from "../../../packages/sdk/runs/limits-and-validation.ts";
import { memoryStore } from "../../../packages/sdk/stores/memory/index.ts";

// Calls without a time zone log a warning.
beforeEach(() => void vi.spyOn(console, "warn").mockImplementation(() => {}));
afterEach(() => void vi.restoreAllMocks());

const NINE = Date.UTC(2026, 10, 24, 9);

/** Returns a function that starts the job at a given wall-clock time. */
function createStarter(schedule: string) {
  const store = memoryStore();
  return (wallMs: number, options: Partial<CronRunOptions> = {}) => {
    const cron = createCron({ store, clock: { ...systemClock, wall: () => wallMs } });
    return cron.run({ job: "sync", schedule, ...options }, () => {});
  };
}

it.each([
  [5, 30],
  [10, 30],
  [5, -30],
  [1, 30],
  [1, -30],
])(
  "cron.run runs each trigger once if the schedule '*/%i 9 * * *' fires %i minutes off from UTC",
  async (step, lateMinutes) => {
    const startAt = createStarter(`*/${step} 9 * * *`);
    const wrong: string[] = [];
    for (let minute = 0; minute < 60; minute += step) {
      const at = NINE + (lateMinutes + minute) * MINUTE_MS;
      const outcomes = [(await startAt(at + 1000)).outcome, (await startAt(at + 2000)).outcome];
      if (outcomes.join() !== "ran,skipped") wrong.push(`${new Date(at).toISOString()} ${outcomes}`);
    }
    expect(wrong).toEqual([]);
  },
);

it("cron.run with force reruns the latest occurrence, even at a time that would be due in another time zone", async () => {
  const startAt = createStarter("0 7-9 * * *");
  const { occurrence } = await startAt(NINE);
  expect(await startAt(NINE + 75 * MINUTE_MS, { force: true })).toMatchObject({ outcome: "ran", occurrence });
});
