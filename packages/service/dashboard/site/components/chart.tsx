import type { ComponentChildren } from "preact";
import { formatTime } from "./format.ts";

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

const MAX_STEPS = 6;

function ticks(from: number, to: number): number[] {
  const step = TICK_STEPS_MS.find((candidate) => (to - from) / candidate <= MAX_STEPS) ?? to - from;
  const first = Math.ceil(from / step);
  return Array.from({ length: Math.floor(to / step) - first + 1 }, (_, index) => (first + index) * step);
}

interface Props {
  /** Screen readers skip charts without a label. */
  readonly label?: string;
  readonly from: number;
  readonly to: number;
  /** The y-axis, from 0 to `max`. If omitted, the chart is as tall as its children. */
  readonly values?: { readonly max: number; readonly format: (value: number) => string };
  /** Each child sets its horizontal position with the CSS variable `--x` (0 to 1), and its tooltip with `data-tip`. */
  readonly children: ComponentChildren;
}

export function Chart({ label, from, to, values, children }: Props) {
  const timeZoneOffsetMs = new Date(to).getTimezoneOffset() * MINUTE;
  return (
    <div
      class={values ? "chart high" : "chart"}
      {...(label === undefined ? { "aria-hidden": true } : { role: "img", "aria-label": label })}
    >
      {values &&
        ticks(0, values.max).map((value) => (
          <div class="value" style={{ bottom: `${(100 * value) / values.max}%` }} key={`value ${value}`}>
            <span>{values.format(value)}</span>
          </div>
        ))}
      {ticks(from - timeZoneOffsetMs, to - timeZoneOffsetMs).map((local) => (
        <div
          class="tick"
          style={{ "--x": (local + timeZoneOffsetMs - from) / (to - from) }}
          key={`time ${local}`}
        >
          <span>{formatTime(local + timeZoneOffsetMs)}</span>
        </div>
      ))}
      {children}
    </div>
  );
}
