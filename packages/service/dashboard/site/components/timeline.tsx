import type { InspectionBody, LockEventBody } from "../../../protocol/index.ts";
import { now } from "../api/clock.ts";
import { setViewParams, viewParams } from "../state/route.ts";
import { buildLanes, buildSpans, findStart, type Span } from "../state/spans.ts";
import { Chart } from "./chart.tsx";
import { ToggleGroup } from "./fields.tsx";
import { escapeInvisible, formatDuration, formatTime, pluralize } from "./format.ts";
import { Legend, StatusIcon } from "./status-icons.tsx";

const MAX_LANES = 10;
/** The chart shows only a few waiters, because their bars look alike and the queue below already lists them. */
const MAX_WAIT_LANES = 3;

const MINUTE_MS = 60_000;
const TIME_RANGES = [
  ["1 min", 1],
  ["10 min", 10],
  ["1 h", 60],
  ["12 h", 720],
  ["24 h", 1440],
  ["7 d", 10_080],
] as const;
/** How many holds are easy to distinguish. */
const DEFAULT_VISIBLE_HOLDS = 12;

/** A normal release has no marker. */
const OUTCOME_ICONS = {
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
  const first = holds.at(-DEFAULT_VISIBLE_HOLDS) ?? holds[0] ?? spans[0];
  const from = first === undefined ? now.value : findStart(first);
  const defaultMinutes =
    TIME_RANGES.find(([, rangeMinutes]) => now.value - from < rangeMinutes * MINUTE_MS * 0.95)?.[1] ?? 10_080;
  const minutes =
    TIME_RANGES.find(([, rangeMinutes]) => String(rangeMinutes) === viewParams.value.minutes)?.[1] ??
    defaultMinutes;
  return (
    <section class="card" aria-labelledby="timeline">
      <div class="card-head">
        <h2 id="timeline">Timeline</h2>
        <ToggleGroup
          label="Time range"
          options={TIME_RANGES}
          value={minutes}
          onChoose={(selected) => setViewParams({ minutes: String(selected) })}
        />
      </div>
      <SpanChart spans={spans} windowMs={minutes * MINUTE_MS} />
      <Legend
        of={[
          ["waiting", ["bar", "waiting"]],
          ["held", ["square", "accent"]],
          ["held (shared)", ["square", "second"]],
          ["expired", OUTCOME_ICONS.expired],
          ["lost or force-released", OUTCOME_ICONS.lost],
          ["gave up", OUTCOME_ICONS.withdrawn],
        ]}
      />
    </section>
  );
}

/** A chart of waits and holds and how they ended. The event list has the same data as text. */
function SpanChart({ spans, windowMs }: { spans: readonly Span[]; windowMs: number }) {
  const at = now.value;
  const from = at - windowMs;
  const visibleSpans = spans.filter(({ endedAt = at }) => endedAt >= from);
  const lanes = buildLanes(visibleSpans.filter(isHold), at);
  const waitLanes = buildLanes(
    visibleSpans.filter((span) => !isHold(span)),
    at,
  );
  const shownLanes = [...lanes.slice(0, MAX_LANES), ...waitLanes.slice(0, MAX_WAIT_LANES)];
  const hiddenCount = lanes.length + waitLanes.length - shownLanes.length;
  return (
    <>
      <Chart label={summarize(visibleSpans)} from={from} to={at}>
        {shownLanes.map((lane, index) => (
          <div class="lane" key={index}>
            {lane.map((span) => (
              <Bar span={span} from={from} at={at} key={`${span.hash} ${findStart(span)}`} />
            ))}
          </div>
        ))}
      </Chart>
      {hiddenCount > 0 && (
        <p class="muted small">
          {pluralize(hiddenCount, "more row")} of {lanes.length > MAX_LANES ? "holds and waits" : "waits"} not
          shown.
        </p>
      )}
    </>
  );
}

function Bar({ span, from, at }: { span: Span; from: number; at: number }) {
  const { waitedFrom, heldFrom, endedAt = at, mode, ending = "released" } = span;
  const icon = OUTCOME_ICONS[ending];
  const renderSegment = (className: string, begin: number, end: number) => {
    const x = Math.max(0, (begin - from) / (at - from));
    const width = `${Math.max(0, (end - from) / (at - from) - x) * 100}%`;
    return (
      <span class={className} data-tip={describeSpan(span, at)} style={{ "--x": x, width }}>
        {icon && end === endedAt && <StatusIcon of={icon} />}
      </span>
    );
  };
  return (
    <>
      {waitedFrom !== undefined && renderSegment("wait", waitedFrom, heldFrom ?? endedAt)}
      {heldFrom !== undefined && renderSegment(mode === "shared" ? "hold shared" : "hold", heldFrom, endedAt)}
    </>
  );
}

function isHold({ heldFrom }: Span): boolean {
  return heldFrom !== undefined;
}

function summarize(spans: readonly Span[]): string {
  const held = spans.filter(isHold).length;
  const waited = spans.filter(({ waitedFrom }) => waitedFrom !== undefined).length;
  const lost = spans.filter(
    ({ ending }) => ending === "lost" || ending === "expired" || ending === "broken",
  ).length;
  return `Timeline: ${held} held, ${waited} waited, ${lost} lost. See the Events table for details.`;
}

function describeSpan(span: Span, at: number): string {
  const waitEnd = span.heldFrom ?? span.endedAt ?? at;
  return [
    `${span.hash.slice(0, 8)}${span.actor === "" ? "" : ` · ${escapeInvisible(span.actor)}`}`,
    ...(span.waitedFrom === undefined ? [] : [`Waited ${formatDuration(waitEnd - span.waitedFrom)}`]),
    ...(span.heldFrom === undefined
      ? []
      : [`Held ${formatDuration((span.endedAt ?? at) - span.heldFrom)} from ${formatTime(span.heldFrom)}`]),
    span.endedAt === undefined
      ? span.heldFrom === undefined
        ? "Waiting"
        : "Currently held"
      : describeOutcome(span),
  ].join("\n");
}

function describeOutcome({ ending, reason }: Span): string {
  const label = ending === undefined ? "Left the queue" : ending[0]?.toUpperCase() + ending.slice(1);
  return reason === undefined ? label : `${label}: ${escapeInvisible(reason)}`;
}
