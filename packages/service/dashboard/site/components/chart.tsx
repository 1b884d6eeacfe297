import type { ComponentChildren } from "preact";
import { formatTime } from "./formatters.ts";

const SECOND_MS = 1000;
const MINUTE_MS = 60 * SECOND_MS;
const HOUR_MS = 60 * MINUTE_MS;
const DAY_MS = 24 * HOUR_MS;
/** Tick intervals: common durations that are also round numbers. */
const TICK_STEPS_MS = [
  ...[1, 2, 5, 10, 20, 50, 100, 200, 500],
  ...[1, 2, 5, 10, 15, 30].map((count) => count * SECOND_MS),
  ...[1, 2, 5, 10, 15, 30].map((count) => count * MINUTE_MS),
  ...[1, 2, 4, 6, 12].map((count) => count * HOUR_MS),
  ...[1, 2, 7, 14, 30, 90, 365].map((count) => count * DAY_MS),
];

const MAX_TICK_INTERVALS = 6;

function computeTicks(rangeStart: number, rangeEnd: number): number[] {
  const tickStep =
    TICK_STEPS_MS.find((candidateStep) => (rangeEnd - rangeStart) / candidateStep <= MAX_TICK_INTERVALS) ??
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
  const timeZoneOffsetMs = new Date(to).getTimezoneOffset() * MINUTE_MS;
  return (
    <div
      class={yAxis ? "chart high" : "chart"}
      {...(label === undefined ? { "aria-hidden": true } : { role: "img", "aria-label": label })}
    >
      {yAxis &&
        computeTicks(0, yAxis.max).map((tickValue) => (
          <div
            class="value"
            style={{ bottom: `${(100 * tickValue) / yAxis.max}%` }}
            key={`value ${tickValue}`}
          >
            <span>{yAxis.format(tickValue)}</span>
          </div>
        ))}
      {computeTicks(from - timeZoneOffsetMs, to - timeZoneOffsetMs).map((localTickTime) => (
        <div
          class="tick"
          style={{ "--x": (localTickTime + timeZoneOffsetMs - from) / (to - from) }}
          key={`time ${localTickTime}`}
        >
          <span>{formatTime(localTickTime + timeZoneOffsetMs)}</span>
        </div>
      ))}
      {children}
    </div>
  );
}
