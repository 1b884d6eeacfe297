import type { RunState } from "../state/job-run-status.ts";

/** Marks differ by shape as well as color. Path coordinates range from -1 to 1. */
const SHAPE_PATHS = {
  square: "M-1-.5Q-1-1-.5-1H.5Q1-1 1-.5V.5Q1 1 .5 1H-.5Q-1 1-1 .5Z",
  cross: "M-1-.65-.65-1 0-.35 .65-1 1-.65 .35 0 1 .65 .65 1 0 .35-.65 1-1 .65-.35 0Z",
  diamond: "M0-1 1 0 0 1-1 0Z",
  circle: "M-.85 0A.85 .85 0 0 0 .85 0A.85 .85 0 0 0-.85 0Z",
  ring: "M-1 0A1 1 0 0 0 1 0A1 1 0 0 0-1 0ZM-.5 0A.5 .5 0 0 0 .5 0A.5 .5 0 0 0-.5 0Z",
  frame: "M-1-1H1V1H-1ZM-.65-.65H.65V.65H-.65Z",
  bar: "M-.85-.25H.85V.25H-.85Z",
};

/** A CSS variable name. */
export type Color = "muted" | "good" | "accent" | "second" | "bad" | "warn" | "waiting";
export type IconSpec = readonly [shape: keyof typeof SHAPE_PATHS, color: Color];

export const RUN_ICONS: Readonly<Record<RunState, IconSpec>> = {
  succeeded: ["square", "accent"],
  failed: ["cross", "bad"],
  abandoned: ["diamond", "warn"],
  missed: ["frame", "warn"],
  running: ["ring", "second"],
  skipped: ["bar", "muted"],
};

export function StatusIcon({ of: [shape, color] }: { of: IconSpec }) {
  return (
    <svg class="mark" viewBox="-1 -1 2 2" aria-hidden="true">
      <path d={SHAPE_PATHS[shape]} fill={`var(--${color})`} fill-rule="evenodd" />
    </svg>
  );
}

export function StatusLabel({ mark, text }: { mark: IconSpec; text: string }) {
  return (
    <span class="run-state" data-tone={mark[1]}>
      <StatusIcon of={mark} />
      {text}
    </span>
  );
}

export function Legend({ of: entries }: { of: readonly (readonly [label: string, mark: IconSpec])[] }) {
  return (
    <ul class="legend">
      {entries.map(([label, mark]) => (
        <li key={label}>
          <StatusIcon of={mark} /> {label}
        </li>
      ))}
    </ul>
  );
}
