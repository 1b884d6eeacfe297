import { dueAt, findWorstState, type Run, type RunState } from "./runs.ts";

/** Groups runs by minute, hour or day, in the browser's time zone. */

export type Unit = "minutes" | "hours" | "days";

export interface Slot {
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
  readonly slots: readonly Slot[];
  readonly olderRunCount: number;
}

const MINUTE = 60_000;
const HALF_HOUR = 30 * MINUTE;
const DAY = 86_400_000;

const createFormat = (options: Intl.DateTimeFormatOptions) =>
  new Intl.DateTimeFormat("en-GB", options).format;
const formatDate = createFormat({ weekday: "short", day: "numeric", month: "short" });
const formatMonth = createFormat({ month: "short" });
const formatTime = createFormat({ hour: "2-digit", minute: "2-digit" });

interface GridLayout {
  readonly rows: number;
  readonly columns: number;
  /**
   * Returns the start time of the slot at `row` and `column`. The calendar is positioned so that its last row or column
   * contains the time `end`.
   */
  from(end: number, row: number, column: number): number;
  /** @param from - The row's first slot. */
  rowLabel(from: number): string;
  /** @param last - The column's last slot. */
  columnLabel(column: number, last: number): string;
}

const LAYOUTS: Readonly<Record<Unit, GridLayout>> = {
  minutes: {
    rows: 8,
    columns: 30,
    from: (end, row, column) => (Math.floor(end / HALF_HOUR) - 7 + row) * HALF_HOUR + column * MINUTE,
    rowLabel: formatTime,
    columnLabel: (column) => (column % 10 === 0 ? `+${column} min` : ""),
  },
  hours: {
    rows: 7,
    columns: 24,
    from: (end, row, column) => localTime(end, row - 6, column),
    rowLabel: createFormat({ weekday: "short", day: "numeric" }),
    columnLabel: (column) => (column % 6 === 0 ? `${String(column).padStart(2, "0")}:00` : ""),
  },
  days: {
    rows: 7,
    columns: 26,
    from(end, row, column) {
      const sinceMonday = (new Date(end).getDay() + 6) % 7;
      return localTime(end, row - sinceMonday - 7 * (25 - column));
    },
    rowLabel: createFormat({ weekday: "short" }),
    // Label the week in which a month starts.
    columnLabel: (_, sunday) => (new Date(sunday).getDate() <= 7 ? formatMonth(sunday) : ""),
  },
};

export function buildCalendar(runs: readonly Run[], unit: Unit, now: number): Calendar {
  const { rows, columns, from, rowLabel, columnLabel } = LAYOUTS[unit];
  // An occurrence can run slightly before its scheduled time.
  const end = Math.max(now, ...runs.map(dueAt));
  const slots = Array.from({ length: rows * columns }, (_, index) => {
    const [row, column] = [Math.floor(index / columns), index % columns];
    return { row, column, from: from(end, row, column) };
  }).sort((a, b) => a.from - b.from);
  const runsBySlot = Map.groupBy(runs, (run) => slots.findLast((slot) => slot.from <= dueAt(run)));
  return {
    columns,
    columnLabels: Array.from({ length: columns }, (_, column) =>
      columnLabel(column, from(end, rows - 1, column)),
    ),
    rowLabels: Array.from({ length: rows }, (_, row) => rowLabel(from(end, row, 0))),
    slots: slots.flatMap((slot) => {
      const runs = runsBySlot.get(slot);
      return runs === undefined ? [] : [{ ...slot, state: findWorstState(runs), runs }];
    }),
    olderRunCount: runsBySlot.get(undefined)?.length ?? 0,
  };
}

/** Returns the smallest unit that can show most of the runs. */
export function chooseUnit(runs: readonly Run[], now: number): Unit {
  const fits = (unit: Unit) => buildCalendar(runs, unit, now).olderRunCount * 4 < runs.length;
  return fits("minutes") ? "minutes" : fits("hours") ? "hours" : "days";
}

export function slotName(unit: Unit, from: number): string {
  return unit === "days" ? formatDate(from) : `${formatDate(from)} ${formatTime(from)}`;
}

/** How far the right and down arrow keys move. */
export const ARROW_KEY_STEPS_MS: Readonly<Record<Unit, { readonly right: number; readonly down: number }>> = {
  minutes: { right: MINUTE, down: HALF_HOUR },
  hours: { right: 60 * MINUTE, down: DAY },
  days: { right: 7 * DAY, down: DAY },
};

function localTime(at: number, days: number, hour = 0): number {
  const local = new Date(at);
  return new Date(local.getFullYear(), local.getMonth(), local.getDate() + days, hour).getTime();
}
