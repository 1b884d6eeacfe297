import { expect, it } from "vitest";
import { parseSchedule } from "../schedule/parse-schedule.ts";
import { fromDeno } from "./deno.ts";
import type { DenoSchedule } from "./deno-schedule.ts";

it.each<[string, DenoSchedule]>([
  ["* * * * *", {}],
  ["*/10 * * * *", { minute: { every: 10 } }],
  ["0 * * * *", { minute: 0 }],
  ["5 * * 6 *", { minute: { exact: 5 }, month: 6 }],
  ["0 0,12 * * *", { hour: { exact: [0, 12] } }],
  ["0 9-17 * * 2-6", { hour: { start: 9, end: 17 }, dayOfWeek: { start: 2, end: 6 } }],
  ["0 0-12/4 * * *", { hour: { start: 0, end: 12, every: 4 } }],
  ["0 0/6 * * *", { hour: { start: 0, every: 6 } }],
  ["0 20/1 * * *", { hour: { start: 20 } }],
  ["0 0 15 * *", { dayOfMonth: 15 }],
  ["0 0 * * 1", { dayOfWeek: 1 }],
  ["0 0 * 3 2", { month: 3, dayOfWeek: 2 }],
  ["0 0 1 */3 *", { month: { every: 3 } }],
])("fromDeno returns the schedule %s for %j", (expression, schedule) => {
  expect(fromDeno("report", schedule)).toEqual(fromDeno("report", expression));
  expect(() => parseSchedule(expression, { dialect: "deno" })).not.toThrow();
});

it.each([{}, { end: 5 }, { end: 5, every: 2 }, "5", null])(
  "fromDeno throws an error that names schedule.hour if hour is %j",
  (hour) => {
    expect(() => fromDeno("report", { hour } as DenoSchedule)).toThrow("schedule.hour");
  },
);
