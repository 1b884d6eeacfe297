import type { ComponentChildren } from "preact";
import { formatTime } from "./formatters.ts";

const SECOND = 1000;
const MINUTE = 60 * SECOND;
const HOUR = 60 * MINUTE;
const DAY = 24 * HOUR;
/** Tick intervals: common durations that are also round numbers. */
const TICK_STEPS_MS = [
  ...[1, 2, 5, 10, 20, 50, 100, 200, 500],
  ...[1, 2, 5, 10, 15, 30].map((count) => count * SECOND),
  ...[1, 2, 5, 10, 15, 30].map((count) => count * MINUTE),
  ...[1, 2, 4, 6, 12].map((count) => count * HOUR),
  ...[1, 2, 7, 14, 30, 90, 365].map((count) => count * DAY),
];

const MAX_TICK_INTERVALS = 6;

function computeTicks(rangeStart: number, rangeEnd: number): number[] {
  const tickStep =
    TICK_STEPS_MS.find((candidate) => (rangeEnd - rangeStart) / candidate <= MAX_TICK_INTERVALS) ??
    rangeEnd - rangeStart;
  const firstTickIndex = Math.ceil(rangeStart / tickStep);
  return Array.from(
    { length: Math.floor(rangeEnd / tickStep) - firstTickIndex + 1 },
    (_, index) => (firstTickIndex + index) * tickStep,
  );
}

interface ChartProps {
  /** Screen readers skip charts without a label. */
  readonly label?: string;
  readonly from: number;
  readonly to: number;
  /** The y-axis, from 0 to `max`. If omitted, the chart is as tall as its children. */
  readonly yAxis?: { readonly max: number; readonly format: (value: number) => string };
  /** Each child sets its horizontal position with the CSS variable `--x` (0 to 1), and its tooltip with `data-tip`. */
  readonly children: ComponentChildren;
}

export function Chart({ label, from, to, yAxis, children }: ChartProps) {
  const timeZoneOffsetMs = new Date(to).getTimezoneOffset() * MINUTE;
  return (
    <div
      class={yAxis ? "chart high" : "chart"}
      {...(label === undefined ? { "aria-hidden": true } : { role: "img", "aria-label": label })}
    >
      {yAxis &&
        computeTicks(0, yAxis.max).map((value) => (
          <div class="value" style={{ bottom: `${(100 * value) / yAxis.max}%` }} key={`value ${value}`}>
            <span>{yAxis.format(value)}</span>
          </div>
        ))}
      {computeTicks(from - timeZoneOffsetMs, to - timeZoneOffsetMs).map((localTime) => (
        <div
          class="tick"
          style={{ "--x": (localTime + timeZoneOffsetMs - from) / (to - from) }}
          key={`time ${localTime}`}
        >
          <span>{formatTime(localTime + timeZoneOffsetMs)}</span>
        </div>
      ))}
      {children}
    </div>
  );
}
