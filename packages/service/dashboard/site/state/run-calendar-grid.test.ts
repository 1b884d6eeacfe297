import { expect, test } from "vitest";
import type { Run } from "./job-run-status.ts";
import { buildCalendar, chooseCalendarUnit } from "./run-calendar-grid.ts";

const NOW = new Date(2026, 10, 21, 14, 5).getTime(); // a Saturday
const MINUTE = 60_000;
const run = (at: number, state: Run["state"]) =>
  ({ occurrence: String(at), scheduledAt: at, startedAt: at, state }) as Run;

test("the hourly calendar has one row per day, and counts runs that are too old to show", () => {
  const at = (day: number, hour: number, minute = 0) => new Date(2026, 10, day, hour, minute).getTime();
  const runs = [
    run(at(21, 13, 59), "failed"),
    run(at(21, 13), "succeeded"),
    run(at(15, 0), "running"),
    run(at(14, 23, 59), "succeeded"),
  ];
  const { slots, olderRunCount: older, rowLabels } = buildCalendar(runs, "hours", NOW);
  expect(slots).toMatchObject([
    { row: 0, column: 0, from: at(15, 0), state: "running" },
    { row: 6, column: 13, from: at(21, 13), state: "failed", runs: [{}, {}] },
  ]);
  expect(older).toBe(1);
  expect([rowLabels[0], rowLabels[6]]).toEqual(["Sun 15", "Sat 21"]);
});

test("the daily calendar has one column per week, starting on Monday", () => {
  const at = (day: number) => new Date(2026, 10, day, 2).getTime();
  const { slots, columns, rowLabels, columnLabels } = buildCalendar(
    [run(at(21), "succeeded"), run(at(16), "succeeded"), run(at(15), "succeeded")],
    "days",
    NOW,
  );
  expect(slots.map(({ row, column }) => [row, columns - column])).toEqual([
    [6, 2],
    [0, 1],
    [5, 1],
  ]);
  expect([rowLabels[0], rowLabels[6]]).toEqual(["Mon", "Sun"]);
  // November 1 was a Sunday.
  expect(columnLabels.slice(-8)).toEqual(["Oct", "", "", "", "Nov", "", "", ""].slice(-8));
});

test("the per-minute calendar has one row per half hour, and includes a run scheduled in the future", () => {
  // Rows start on UTC half hours, which are labeled :15 and :45 in zones such as Pacific/Chatham.
  const now = Date.UTC(2026, 10, 21, 14, 5);
  const { slots, rowLabels } = buildCalendar(
    [run(now + MINUTE, "succeeded"), run(now - 30 * MINUTE, "succeeded")],
    "minutes",
    now,
  );
  expect(slots.map(({ row, column }) => [row, column])).toEqual([
    [6, 5],
    [7, 6],
  ]);
  expect(rowLabels[7]).toBe(new Date(now - 5 * MINUTE).toTimeString().slice(0, 5));
});

test("a retry shares the failed attempt's slot if the occurrence has no scheduled time", () => {
  const at = (day: number) => new Date(2026, 10, day).getTime();
  const attempt = (day: number, state: Run["state"]) =>
    ({ occurrence: "import-7", scheduledAt: null, startedAt: at(day), state }) as Run;
  const runs = [
    attempt(20, "failed"),
    attempt(18, "succeeded"),
    attempt(17, "abandoned"),
    attempt(16, "failed"),
  ];
  expect(buildCalendar(runs, "days", NOW).slots).toMatchObject([
    { from: at(16), state: "succeeded", runs: runs.slice(1) },
    // The earlier success must not hide this one.
    { from: at(20), state: "failed" },
  ]);
});

test.each([
  [MINUTE, "minutes"],
  [60 * MINUTE, "hours"],
  [1440 * MINUTE, "days"],
  [10_080 * MINUTE, "days"],
])("the calendar for a job that runs every %d ms uses %s as its unit", (every, unit) => {
  const runs = Array.from({ length: 100 }, (_, index) => run(NOW - index * every, "succeeded"));
  expect(chooseCalendarUnit(runs, NOW)).toBe(unit);
});
