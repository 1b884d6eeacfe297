import type { ComponentChildren } from "preact";
import { time } from "./format.ts";

const SECOND = 1000;
const MINUTE = 60 * SECOND;
const HOUR = 60 * MINUTE;
const DAY = 24 * HOUR;
/** Tick intervals: common durations that are also round numbers. */
const STEPS = [
  ...[1, 2, 5, 10, 20, 50, 100, 200, 500],
  ...[1, 2, 5, 10, 15, 30].map((many) => many * SECOND),
  ...[1, 2, 5, 10, 15, 30].map((many) => many * MINUTE),
  ...[1, 2, 4, 6, 12].map((many) => many * HOUR),
  ...[1, 2, 7, 14, 30, 90, 365].map((many) => many * DAY),
];

const MAX_STEPS = 6;

function ticks(from: number, to: number): number[] {
  const step = STEPS.find((one) => (to - from) / one <= MAX_STEPS) ?? to - from;
  const first = Math.ceil(from / step);
  return Array.from({ length: Math.floor(to / step) - first + 1 }, (_, index) => (first + index) * step);
}

interface Props {
  /** Screen readers skip charts without a label. */
  readonly label?: string;
  readonly from: number;
  readonly to: number;
  /** The y-axis, from 0 to `most`. If omitted, the chart is as tall as its children. */
  readonly values?: { readonly most: number; readonly format: (value: number) => string };
  /** Each child sets its horizontal position with the CSS variable `--x` (0 to 1), and its tooltip with `data-tip`. */
  readonly children: ComponentChildren;
}

export function Chart({ label, from, to, values, children }: Props) {
  const zone = new Date(to).getTimezoneOffset() * MINUTE;
  return (
    <div
      class={values ? "chart high" : "chart"}
      {...(label === undefined ? { "aria-hidden": true } : { role: "img", "aria-label": label })}
    >
      {values &&
        ticks(0, values.most).map((value) => (
          <div class="value" style={{ bottom: `${(100 * value) / values.most}%` }} key={`value ${value}`}>
            <span>{values.format(value)}</span>
          </div>
        ))}
      {ticks(from - zone, to - zone).map((local) => (
        <div class="tick" style={{ "--x": (local + zone - from) / (to - from) }} key={`time ${local}`}>
          <span>{time(local + zone)}</span>
        </div>
      ))}
      {children}
    </div>
  );
}
