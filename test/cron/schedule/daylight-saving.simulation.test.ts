import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { deriveScheduledTime } from "../../../packages/sdk/cron/schedule/derive-scheduled-time.ts";
import { parseSchedule } from "../../../packages/sdk/cron/schedule/parse-schedule.ts";

const DAY_MS = 86_400_000;

/** Days around clock changes. On Lord Howe Island, clocks change by half an hour. */
const CHANGES = [
  ["Europe/Berlin", "2026-03-29"],
  ["Europe/Berlin", "2026-10-25"],
  ["America/New_York", "2026-03-08"],
  ["America/New_York", "2026-11-01"],
  ["Australia/Lord_Howe", "2026-04-05"],
  ["Australia/Lord_Howe", "2026-10-04"],
  // These transitions happened at midnight.
  ["America/Sao_Paulo", "2018-02-18"],
  ["America/Sao_Paulo", "2018-11-04"],
] as const;

const some = (most: number) =>
  fc
    .uniqueArray(fc.integer({ min: 0, max: most }), { minLength: 1, maxLength: 4 })
    .map((list) => list.sort((a, b) => a - b));
const fixed = (values: readonly number[]) => ({ text: `${values}`, values, follows: false });
const every = (step: number) => Array.from({ length: 24 / step }, (_, i) => i * step);
/** Mostly hours at night, when clocks change. */
const hours: fc.Arbitrary<Fields["hours"]> = fc.oneof(
  fc.integer({ min: 0, max: 3 }).map((hour) => fixed([hour])),
  some(4).map(fixed),
  some(23).map(fixed),
  fc.constantFrom(1, 2, 3).map((step) => ({ ...fixed(every(step)), text: `0-23/${step}` })),
  fc.constantFrom(2, 3).map((step) => ({ text: `*/${step}`, values: every(step), follows: true })),
  fc.constant({ text: "*", values: every(1), follows: true }),
);
const fields: fc.Arbitrary<Fields> = fc.record({
  minutes: fc.oneof(some(59), fc.constantFrom([0], [30], [0, 15, 30, 45])),
  hours,
  weekdays: fc.oneof(
    { weight: 3, arbitrary: fc.constant([0, 1, 2, 3, 4, 5, 6]) },
    { arbitrary: some(6), weight: 1 },
  ),
});
const WEEKLY: Fields = { minutes: [0], hours: fixed([0]), weekdays: [1] };
const expression = ({ minutes, hours, weekdays }: Fields) => `${minutes} ${hours.text} * * ${weekdays}`;

describe.each(CHANGES)("a schedule in %s around the clock change on %s", (timeZone, date) => {
  const day = Date.parse(`${date}T00:00:00Z`);
  const [from, to] = [day - 2 * DAY_MS, day + 3 * DAY_MS];
  // Even a weekly schedule must have four times, because the tests look up the time after each of the first three.
  const wall = wallMinutes(timeZone, from - DAY_MS, from + 28 * DAY_MS);
  const moment = fc.integer({ min: from, max: to });

  it("returns the same next and previous run times as a brute-force search of every minute", async () => {
    await fc.assert(
      fc.property(fields, fc.array(moment, { minLength: 1, maxLength: 8 }), (drawn, moments) => {
        const schedule = parseSchedule(expression(drawn), { timeZone });
        const due = dueTimes(drawn, wall);
        for (const ms of [...moments, ...due.slice(0, 3)]) {
          const before = due.findLast((at) => at <= ms);
          if (before !== undefined) expect(schedule.atOrBefore(ms)).toBe(before);
          expect(schedule.after(ms)).toBe(due.find((at) => at > ms));
        }
      }),
      { numRuns: 31, examples: [[WEEKLY, [to]]] },
    );
  });

  it("maps each delivery to its scheduled time if the clock is off by up to skewMs", async () => {
    const delivery = fc.record({
      skewMs: fc.integer({ min: 0, max: 600_000 }),
      wrong: fc.double({ min: -1, max: 1, noNaN: true }),
      late: fc.double({ min: 0, max: 0.99, noNaN: true }),
      which: fc.nat(1000),
    });
    await fc.assert(
      fc.property(fields, delivery, (drawn, { skewMs, wrong, late, which }) => {
        const schedule = parseSchedule(expression(drawn), { timeZone });
        const due = dueTimes(drawn, wall).filter((at) => at > from - DAY_MS / 2);
        const i = 1 + (which % (due.length - 2));
        const [previous, at, next] = due.slice(i - 1, i + 2) as [number, number, number];
        // The allowed clock error, and a delay of up to half the interval.
        const skew = Math.min(skewMs, (at - previous) / 4, (next - at) / 4);
        const delivered = at + wrong * skew + late * ((next - at) / 4);
        expect(deriveScheduledTime(schedule, Math.ceil(delivered), skewMs)).toBe(at);
      }),
      { numRuns: 31, examples: [[WEEKLY, { skewMs: 171_553, wrong: -1, late: 0, which: 999 }]] },
    );
  });
});

it("parseSchedule accepts a seconds field and @daily, and deriveScheduledTime rounds up only near the next run", () => {
  const at = Date.UTC(2026, 0, 1, 12);
  expect(parseSchedule("*/10 * * * * *").after(at)).toBe(at + 10_000);
  expect(parseSchedule("@daily", { timeZone: "Europe/Berlin" }).after(at)).toBe(Date.UTC(2026, 0, 1, 23));
  expect(deriveScheduledTime(parseSchedule("* * * * *"), at + 31_000, 60_000)).toBe(at);
  expect(deriveScheduledTime(parseSchedule("* * * * *"), at + 45_000, 60_000)).toBe(at + 60_000);
});

/** One minute's wall-clock time in a zone, as the platform reports it. */
interface WallMinute {
  readonly at: number;
  /** Such as 2026-03-29. */
  readonly date: string;
  readonly weekday: number;
  readonly hour: number;
  readonly minute: number;
}

const MINUTE_MS = 60_000;
const WEEKDAYS = ["Sun", "Mon", "Tue", "Wed", "Thu", "Fri", "Sat"];

function wallMinutes(timeZone: string, from: number, to: number): WallMinute[] {
  const format = new Intl.DateTimeFormat("en-US", {
    timeZone,
    hourCycle: "h23",
    year: "numeric",
    month: "2-digit",
    day: "2-digit",
    weekday: "short",
    hour: "2-digit",
    minute: "2-digit",
  });
  const minutes: WallMinute[] = [];
  // Formatting is slow, and clocks in these zones change only on the hour or half hour.
  for (let at = from; at < to; at += 30 * MINUTE_MS) {
    const parts = Object.fromEntries(format.formatToParts(at).map(({ type, value }) => [type, value]));
    for (let i = 0; i < 30; i++)
      minutes.push({
        at: at + i * MINUTE_MS,
        date: `${parts.year}-${parts.month}-${parts.day}`,
        weekday: WEEKDAYS.indexOf(parts.weekday ?? ""),
        hour: Number(parts.hour),
        minute: Number(parts.minute) + i,
      });
  }
  return minutes;
}

interface Fields {
  readonly minutes: readonly number[];
  /** `follows`: with an asterisk, runs follow the wall clock. */
  readonly hours: { readonly text: string; readonly values: readonly number[]; readonly follows: boolean };
  readonly weekdays: readonly number[];
}

/**
 * Finds when cron(8) runs the expression by testing every minute. An expression with `*` for the hour follows the wall
 * clock. Fixed times run once: the first time if the clocks repeat them, or at the end of the gap if the clocks skip
 * them.
 */
function dueTimes({ minutes, hours, weekdays }: Fields, wall: readonly WallMinute[]): number[] {
  const matches = ({ minute, hour, weekday }: Pick<WallMinute, "minute" | "hour" | "weekday">) =>
    minutes.includes(minute) && hours.values.includes(hour) && weekdays.includes(weekday);
  if (hours.follows) return wall.filter(matches).map(({ at }) => at);
  const shown = new Set<string>();
  return wall
    .filter((now, i) => matches(now) || skippedBefore(now, wall[i - 1]).some(matches))
    .filter((now) => {
      const time = `${now.date} ${now.hour}:${now.minute}`;
      if (shown.has(time)) return false;
      shown.add(time);
      return true;
    })
    .map(({ at }) => at);
}

/** Returns the minutes that a clock change skipped between `before` and `now`. */
function skippedBefore(now: WallMinute, before: WallMinute | undefined) {
  const ofDay = ({ hour, minute }: WallMinute) => hour * 60 + minute;
  if (!before) return [];
  const midnight = before.date === now.date ? 0 : 24 * 60;
  const skipped = ofDay(now) + midnight - ofDay(before) - 1;
  if (skipped <= 0) return [];
  return Array.from({ length: skipped }, (_, i) => {
    const minuteOfDay = (ofDay(before) + 1 + i) % (24 * 60);
    const weekday = ofDay(before) + 1 + i < 24 * 60 ? before.weekday : now.weekday;
    return { hour: Math.floor(minuteOfDay / 60), minute: minuteOfDay % 60, weekday };
  });
}
