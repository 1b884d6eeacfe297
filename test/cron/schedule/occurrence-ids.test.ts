import * as fc from "fast-check";
import { expect, it } from "vitest";
import { identifyOccurrence } from "../../../packages/sdk/cron/job/identify-occurrence.ts";
import { DAY_MS, HOUR_MS, MINUTE_MS } from "../../../packages/sdk/runs/limits-and-validation.ts";

/** A cron field and the values it matches. */
type Field = readonly [text: string, values: readonly number[]];

const every = (step: number, to: number, from = 0) =>
  Array.from({ length: Math.ceil((to - from) / step) }, (_, i) => from + i * step);

const SECONDS: readonly Field[] = [
  ["", [0]],
  ["*/10", every(10, 60)],
  ["0,5", [0, 5]],
  ["0-3", every(1, 4)],
  ["15,58", [15, 58]],
];
const MINUTES: readonly Field[] = [
  ["*", every(1, 60)],
  ["*/15", every(15, 60)],
  ["0", [0]],
  ["0,1,40", [0, 1, 40]],
];
const HOURS: readonly Field[] = [
  ["*", every(1, 24)],
  ["9", [9]],
  ["9-17", every(1, 18, 9)],
  ["*/6", every(6, 24)],
];
const MIDNIGHT = Date.UTC(2030, 0, 10);
const FIRINGS_IN_A_ROW = 6;

const delivery = fc.record({
  second: fc.constantFrom(...SECONDS),
  minute: fc.constantFrom(...MINUTES),
  hour: fc.constantFrom(...HOURS),
  /** The scheduler's time zone, and how many minutes later than UTC it fires. */
  zone: fc.constantFrom<readonly [string, number]>(
    ["UTC", 0],
    ["Europe/Berlin", -60],
    ["America/New_York", 300],
    ["Asia/Kolkata", -330],
    ["Asia/Kathmandu", -345],
  ),
  /** Test the runs around this hour, where schedules start and end. */
  aroundHour: fc.constantFrom(0, 8, 9, 10, 12, 17, 18, 19),
  /** Two machines' delays, as percentages of the maximum. */
  percentLate: fc.tuple(fc.nat(100), fc.nat(100)),
  skewMs: fc.constantFrom(undefined, 0, 2000),
  missedAfterMs: fc.constantFrom(undefined, 12 * MINUTE_MS, 2 * HOUR_MS),
  namesItsTime: fc.boolean(),
});

it("each trigger gets a unique occurrence ID that two machines agree on, in any scheduler time zone", async () => {
  await fc.assert(
    fc.property(
      delivery,
      ({ second, minute, hour, zone: [timeZone, offsetMinutes], aroundHour, ...drawn }) => {
        const schedule = `${second[0]} ${minute[0]} ${hour[0]} * * *`.trim();
        const inADay = hour[1].flatMap((h) =>
          minute[1].flatMap((m) => second[1].map((s) => h * HOUR_MS + m * MINUTE_MS + s * 1000)),
        );
        const firings = every(DAY_MS, 4 * DAY_MS, -4 * DAY_MS).flatMap((day) =>
          inADay.map((ms) => MIDNIGHT + day + ms + offsetMinutes * MINUTE_MS),
        );
        const from =
          firings.findIndex((time) => time >= MIDNIGHT + aroundHour * HOUR_MS) - FIRINGS_IN_A_ROW / 2;
        const { skewMs, missedAfterMs, namesItsTime, percentLate } = drawn;

        const names = firings.slice(from, from + FIRINGS_IN_A_ROW).map((time, i) => {
          const untilNextMs = (firings[from + i + 1] ?? Number.POSITIVE_INFINITY) - time;
          const maxLateMs = Math.min(untilNextMs / 2, 500);
          const options = {
            job: "job",
            schedule,
            timeZone,
            ...(skewMs !== undefined && { skewMs }),
            ...(missedAfterMs && { missedAfterMs }),
          };
          const named = namesItsTime ? { ...options, occurrence: new Date(time) } : options;
          const [one, other] = percentLate.map(
            (percent) =>
              identifyOccurrence(named, time + Math.round((maxLateMs * percent) / 100)).occurrence.id,
          );
          expect(other, `${schedule} at ${new Date(time).toISOString()}`).toBe(one);
          return one;
        });
        expect(names, schedule).toEqual([...new Set(names)]);
      },
    ),
    { numRuns: 400 },
  );
});
