import { expect, it } from "vitest";
import * as source from "../../packages/sdk/cron/index.ts";

// The build removes some of croner's methods (scripts/package/without-unused-croner.ts).
const built: typeof source = await import(new URL("../../dist/cron.js", import.meta.url).href);

const DAY_MS = 86_400_000;
/** Shortly after the clocks change in New York. */
const TIMES = [Date.UTC(2027, 2, 14, 12), Date.UTC(2027, 10, 7, 12)];

it.each([
  "*/15 * * * *",
  "30 2 * * *",
  "0 30 1 * * *",
  "0 0 L-3 * *",
  "0 9 15W * *",
  "0 9 * * 1#2",
  "@weekly",
])("the built package finds the same times as the source for %s", (schedule) => {
  for (const timeZone of ["UTC", "America/New_York"])
    for (const now of TIMES) {
      const runs = [{ state: "succeeded", scheduledAt: now - 100 * DAY_MS, startedAt: now - 100 * DAY_MS }];
      const history = { schedule, timeZone, now, runs } as unknown as source.JobHistory;
      const times = source.missedTimes(history);
      expect(times.length).toBeGreaterThan(1);
      expect(built.missedTimes(history)).toEqual(times);
    }
});
