import { findDueTimes, findWorstState, type Run, type RunState } from "./job-run-status.ts";

/** Groups runs by minute, hour or day, in the browser's time zone. */

export type CalendarUnit = "minutes" | "hours" | "days";

export interface CalendarSlot {
  readonly from: number;
  readonly row: number;
  readonly column: number;
  readonly state: RunState;
  /** Latest first. */
  readonly runs: readonly Run[];
}

export interface Calendar {
  readonly columns: number;
  readonly rowLabels: readonly string[];
  readonly columnLabels: readonly string[];
  readonly slots: readonly CalendarSlot[];
  readonly olderRunCount: number;
}

const MINUTE_MS = 60_000;
const HALF_HOUR_MS = 30 * MINUTE_MS;
const DAY_MS = 86_400_000;

const createDateFormatter = (options: Intl.DateTimeFormatOptions) =>
  new Intl.DateTimeFormat("en-GB", options).format;
const formatDate = createDateFormatter({ weekday: "short", day: "numeric", month: "short" });
const formatMonth = createDateFormatter({ month: "short" });
const formatTime = createDateFormatter({ hour: "2-digit", minute: "2-digit" });

interface GridLayout {
  readonly rows: number;
  readonly columns: number;
  /**
   * Returns the start time of the slot at `row` and `column`. The calendar is positioned so that its last row or column
   * contains the time `endTime`.
   */
  from(endTime: number, row: number, column: number): number;
  /** @param slotStart - The row's first slot. */
  rowLabel(slotStart: number): string;
  /** @param lastSlotStart - The column's last slot. */
  columnLabel(column: number, lastSlotStart: number): string;
}

const GRID_LAYOUTS: Readonly<Record<CalendarUnit, GridLayout>> = {
  minutes: {
    rows: 8,
    columns: 30,
    from: (endTime, row, column) =>
      (Math.floor(endTime / HALF_HOUR_MS) - 7 + row) * HALF_HOUR_MS + column * MINUTE_MS,
    rowLabel: formatTime,
    columnLabel: (column) => (column % 10 === 0 ? `+${column} min` : ""),
  },
  hours: {
    rows: 7,
    columns: 24,
    from: (endTime, row, column) => localTimeAtOffset(endTime, row - 6, column),
    rowLabel: createDateFormatter({ weekday: "short", day: "numeric" }),
    columnLabel: (column) => (column % 6 === 0 ? `${String(column).padStart(2, "0")}:00` : ""),
  },
  days: {
    rows: 7,
    columns: 26,
    from(endTime, row, column) {
      const daysSinceMonday = (new Date(endTime).getDay() + 6) % 7;
      return localTimeAtOffset(endTime, row - daysSinceMonday - 7 * (25 - column));
    },
    rowLabel: createDateFormatter({ weekday: "short" }),
    // Label the week in which a month starts.
    columnLabel: (_, sundayTimestamp) =>
      new Date(sundayTimestamp).getDate() <= 7 ? formatMonth(sundayTimestamp) : "",
  },
};

export function buildCalendar(runs: readonly Run[], unit: CalendarUnit, now: number): Calendar {
  const { rows, columns, from, rowLabel, columnLabel } = GRID_LAYOUTS[unit];
  const dueTimes = findDueTimes(runs);
  // An occurrence can run slightly before its scheduled time.
  const endTime = Math.max(now, ...dueTimes.values());
  const slots = Array.from({ length: rows * columns }, (_, index) => {
    const [row, column] = [Math.floor(index / columns), index % columns];
    return { row, column, from: from(endTime, row, column) };
  }).sort((a, b) => a.from - b.from);
  const runsBySlot = Map.groupBy(runs, (run) =>
    slots.findLast((slot) => slot.from <= (dueTimes.get(run) as number)),
  );
  return {
    columns,
    columnLabels: Array.from({ length: columns }, (_, column) =>
      columnLabel(column, from(endTime, rows - 1, column)),
    ),
    rowLabels: Array.from({ length: rows }, (_, row) => rowLabel(from(endTime, row, 0))),
    slots: slots.flatMap((slot) => {
      const runs = runsBySlot.get(slot);
      return runs === undefined ? [] : [{ ...slot, state: findWorstState(runs), runs }];
    }),
    olderRunCount: runsBySlot.get(undefined)?.length ?? 0,
  };
}

/** Returns the smallest unit that can show most of the runs. */
export function chooseCalendarUnit(runs: readonly Run[], now: number): CalendarUnit {
  const fitsMostRuns = (unit: CalendarUnit) => buildCalendar(runs, unit, now).olderRunCount * 4 < runs.length;
  return fitsMostRuns("minutes") ? "minutes" : fitsMostRuns("hours") ? "hours" : "days";
}

export function formatSlotTime(unit: CalendarUnit, slotStart: number): string {
  return unit === "days" ? formatDate(slotStart) : `${formatDate(slotStart)} ${formatTime(slotStart)}`;
}

/** How far the right and down arrow keys move. */
export const ARROW_KEY_STEPS_MS: Readonly<
  Record<CalendarUnit, { readonly right: number; readonly down: number }>
> = {
  minutes: { right: MINUTE_MS, down: HALF_HOUR_MS },
  hours: { right: 60 * MINUTE_MS, down: DAY_MS },
  days: { right: 7 * DAY_MS, down: DAY_MS },
};

function localTimeAtOffset(timestamp: number, dayOffset: number, hour = 0): number {
  const localDate = new Date(timestamp);
  return new Date(
    localDate.getFullYear(),
    localDate.getMonth(),
    localDate.getDate() + dayOffset,
    hour,
  ).getTime();
}
