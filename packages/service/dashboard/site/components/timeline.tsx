import type { InspectionBody, LockEventBody } from "../../../protocol/index.ts";
import { now } from "../api/clock.ts";
import { choices, choose } from "../state/route.ts";
import { buildLanes, buildSpans, findStart, type Span } from "../state/spans.ts";
import { Chart } from "./chart.tsx";
import { Choice } from "./fields.tsx";
import { duration, plain, plural, time } from "./format.ts";
import { Legend, Mark } from "./status-icons.tsx";

const MAX_LANES = 10;
/** The chart shows only a few waiters, because their bars look alike and the queue below already lists them. */
const MAX_WAITS = 3;

const MINUTE_MS = 60_000;
const WINDOWS = [
  ["1 min", 1],
  ["10 min", 10],
  ["1 h", 60],
  ["12 h", 720],
  ["24 h", 1440],
  ["7 d", 10_080],
] as const;
/** How many holds are easy to distinguish. */
const AT_A_GLANCE = 12;

/** A normal release has no marker. */
const ENDINGS = {
  released: undefined,
  expired: ["diamond", "warn"],
  lost: ["square", "bad"],
  broken: ["square", "bad"],
  "timed-out": ["circle", "muted"],
  withdrawn: ["circle", "muted"],
} as const;

interface Props {
  readonly events: readonly LockEventBody[];
  readonly inspection: InspectionBody;
}

export function Timeline({ events, inspection }: Props) {
  const spans = buildSpans(events, inspection);
  const holds = spans.filter(({ heldFrom }) => heldFrom !== undefined);
  const first = holds.at(-AT_A_GLANCE) ?? holds[0] ?? spans[0];
  const from = first === undefined ? now.value : findStart(first);
  const fitting = WINDOWS.find(([, many]) => now.value - from < many * MINUTE_MS * 0.95)?.[1] ?? 10_080;
  const minutes = WINDOWS.find(([, many]) => String(many) === choices.value.minutes)?.[1] ?? fitting;
  return (
    <section class="card" aria-labelledby="timeline">
      <div class="card-head">
        <h2 id="timeline">Timeline</h2>
        <Choice
          label="Time range"
          options={WINDOWS}
          value={minutes}
          onChoose={(chosen) => choose({ minutes: String(chosen) })}
        />
      </div>
      <Spans spans={spans} windowMs={minutes * MINUTE_MS} />
      <Legend
        of={[
          ["waiting", ["bar", "waiting"]],
          ["held", ["square", "accent"]],
          ["held (shared)", ["square", "second"]],
          ["expired", ENDINGS.expired],
          ["lost or force-released", ENDINGS.lost],
          ["gave up", ENDINGS.withdrawn],
        ]}
      />
    </section>
  );
}

/** A chart of waits and holds and how they ended. The event list has the same data as text. */
function Spans({ spans, windowMs }: { spans: readonly Span[]; windowMs: number }) {
  const at = now.value;
  const from = at - windowMs;
  const seen = spans.filter(({ endedAt = at }) => endedAt >= from);
  const lanes = buildLanes(seen.filter(isHold), at);
  const waits = buildLanes(
    seen.filter((span) => !isHold(span)),
    at,
  );
  const shown = [...lanes.slice(0, MAX_LANES), ...waits.slice(0, MAX_WAITS)];
  const hidden = lanes.length + waits.length - shown.length;
  return (
    <>
      <Chart label={summary(seen)} from={from} to={at}>
        {shown.map((lane, index) => (
          <div class="lane" key={index}>
            {lane.map((span) => (
              <Bar span={span} from={from} at={at} key={`${span.hash} ${findStart(span)}`} />
            ))}
          </div>
        ))}
      </Chart>
      {hidden > 0 && (
        <p class="muted small">
          {plural(hidden, "more row")} of {lanes.length > MAX_LANES ? "holds and waits" : "waits"} not shown.
        </p>
      )}
    </>
  );
}

function Bar({ span, from, at }: { span: Span; from: number; at: number }) {
  const { waitedFrom, heldFrom, endedAt = at, mode, ending = "released" } = span;
  const mark = ENDINGS[ending];
  const part = (name: string, begin: number, end: number) => {
    const x = Math.max(0, (begin - from) / (at - from));
    const width = `${Math.max(0, (end - from) / (at - from) - x) * 100}%`;
    return (
      <span class={name} data-tip={describe(span, at)} style={{ "--x": x, width }}>
        {mark && end === endedAt && <Mark of={mark} />}
      </span>
    );
  };
  return (
    <>
      {waitedFrom !== undefined && part("wait", waitedFrom, heldFrom ?? endedAt)}
      {heldFrom !== undefined && part(mode === "shared" ? "hold shared" : "hold", heldFrom, endedAt)}
    </>
  );
}

function isHold({ heldFrom }: Span): boolean {
  return heldFrom !== undefined;
}

function summary(spans: readonly Span[]): string {
  const held = spans.filter(isHold).length;
  const waited = spans.filter(({ waitedFrom }) => waitedFrom !== undefined).length;
  const lost = spans.filter(
    ({ ending }) => ending === "lost" || ending === "expired" || ending === "broken",
  ).length;
  return `Timeline: ${held} held, ${waited} waited, ${lost} lost. See the Events table for details.`;
}

function describe(span: Span, at: number): string {
  const until = span.heldFrom ?? span.endedAt ?? at;
  return [
    `${span.hash.slice(0, 8)}${span.actor === "" ? "" : ` · ${plain(span.actor)}`}`,
    ...(span.waitedFrom === undefined ? [] : [`Waited ${duration(until - span.waitedFrom)}`]),
    ...(span.heldFrom === undefined
      ? []
      : [`Held ${duration((span.endedAt ?? at) - span.heldFrom)} from ${time(span.heldFrom)}`]),
    span.endedAt === undefined ? (span.heldFrom === undefined ? "Waiting" : "Currently held") : ended(span),
  ].join("\n");
}

function ended({ ending, reason }: Span): string {
  const word = ending === undefined ? "Left the queue" : ending[0]?.toUpperCase() + ending.slice(1);
  return reason === undefined ? word : `${word}: ${plain(reason)}`;
}
