import type { InspectionBody, LockEventBody } from "../../../protocol/index.ts";
import { now } from "../api/server-clock.ts";
import { type AttemptSpan, assignSpansToLanes, buildSpans, spanStartTime } from "../state/timeline-spans.ts";
import { setViewParams, viewParams } from "../state/url-hash-router.ts";
import { Chart } from "./chart.tsx";
import { escapeInvisible, formatDuration, formatTime, pluralize } from "./formatters.ts";
import { ToggleGroup } from "./list-controls.tsx";
import { Legend, StatusIcon } from "./status-icons.tsx";

const MAX_HOLD_LANES = 10;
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

interface TimelineProps {
  readonly events: readonly LockEventBody[];
  readonly inspection: InspectionBody;
  /** False while the history is loading or unavailable. */
  readonly hasHistory: boolean;
}

export function Timeline({ events, inspection, hasHistory }: TimelineProps) {
  const spans = buildSpans(events, inspection);
  const holdSpans = spans.filter(({ heldFrom }) => heldFrom !== undefined);
  const firstVisibleSpan = holdSpans.at(-DEFAULT_VISIBLE_HOLDS) ?? holdSpans[0] ?? spans[0];
  const earliestStart = firstVisibleSpan === undefined ? now.value : spanStartTime(firstVisibleSpan);
  const defaultRangeMinutes =
    TIME_RANGES.find(
      ([, rangeMinutes]) => now.value - earliestStart < rangeMinutes * MINUTE_MS * 0.95,
    )?.[1] ?? 10_080;
  const shownMinutes =
    TIME_RANGES.find(([, rangeMinutes]) => String(rangeMinutes) === viewParams.value.minutes)?.[1] ??
    defaultRangeMinutes;
  return (
    <section class="card" aria-labelledby="timeline">
      <div class="card-head">
        <h2 id="timeline">Timeline {!hasHistory && <span class="muted small">history not loaded</span>}</h2>
        <ToggleGroup
          label="Time range"
          options={TIME_RANGES}
          value={shownMinutes}
          onChoose={(selectedMinutes) => setViewParams({ minutes: String(selectedMinutes) })}
        />
      </div>
      <SpanChart spans={spans} windowMs={shownMinutes * MINUTE_MS} hasHistory={hasHistory} />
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

interface SpanChartProps {
  readonly spans: readonly AttemptSpan[];
  readonly windowMs: number;
  readonly hasHistory: boolean;
}

/** A chart of waits and holds and how they ended. The event list has the same data as text. */
function SpanChart({ spans, windowMs, hasHistory }: SpanChartProps) {
  const windowEnd = now.value;
  const windowStart = windowEnd - windowMs;
  const visibleSpans = spans.filter(({ endedAt = windowEnd }) => endedAt >= windowStart);
  const holdLanes = assignSpansToLanes(visibleSpans.filter(isHoldSpan), windowEnd);
  const waitLanes = assignSpansToLanes(
    visibleSpans.filter((span) => !isHoldSpan(span)),
    windowEnd,
  );
  const shownLanes = [...holdLanes.slice(0, MAX_HOLD_LANES), ...waitLanes.slice(0, MAX_WAIT_LANES)];
  const hiddenLaneCount = holdLanes.length + waitLanes.length - shownLanes.length;
  return (
    <>
      <Chart
        label={hasHistory ? summarizeSpans(visibleSpans) : "Timeline: history not loaded."}
        from={windowStart}
        to={windowEnd}
      >
        {shownLanes.map((lane, index) => (
          <div class="lane" key={index}>
            {lane.map((span) => (
              <SpanBar
                span={span}
                from={windowStart}
                at={windowEnd}
                key={`${span.hash} ${spanStartTime(span)}`}
              />
            ))}
          </div>
        ))}
      </Chart>
      {hiddenLaneCount > 0 && (
        <p class="muted small">
          {pluralize(hiddenLaneCount, "more row")} of{" "}
          {holdLanes.length > MAX_HOLD_LANES ? "holds and waits" : "waits"} not shown.
        </p>
      )}
    </>
  );
}

function SpanBar({ span, from, at }: { span: AttemptSpan; from: number; at: number }) {
  const { waitedFrom, heldFrom, endedAt = at, mode, ending = "released" } = span;
  const icon = OUTCOME_ICONS[ending];
  const renderSegment = (className: string, segmentStart: number, segmentEnd: number) => {
    const leftFraction = Math.max(0, (segmentStart - from) / (at - from));
    const width = `${Math.max(0, (segmentEnd - from) / (at - from) - leftFraction) * 100}%`;
    return (
      <span class={className} data-tip={describeSpan(span, at)} style={{ "--x": leftFraction, width }}>
        {icon && segmentEnd === endedAt && <StatusIcon of={icon} />}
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

function isHoldSpan({ heldFrom }: AttemptSpan): boolean {
  return heldFrom !== undefined;
}

function summarizeSpans(spans: readonly AttemptSpan[]): string {
  const holdCount = spans.filter(isHoldSpan).length;
  const waitCount = spans.filter(({ waitedFrom }) => waitedFrom !== undefined).length;
  const lossCount = spans.filter(
    ({ ending }) => ending === "lost" || ending === "expired" || ending === "broken",
  ).length;
  return `Timeline: ${holdCount} held, ${waitCount} waited, ${lossCount} lost. See the Events table for details.`;
}

function describeSpan(span: AttemptSpan, currentTime: number): string {
  const waitEndedAt = span.heldFrom ?? span.endedAt ?? currentTime;
  return [
    `${span.hash.slice(0, 8)}${span.actor === "" ? "" : ` · ${escapeInvisible(span.actor)}`}`,
    ...(span.waitedFrom === undefined ? [] : [`Waited ${formatDuration(waitEndedAt - span.waitedFrom)}`]),
    ...(span.heldFrom === undefined
      ? []
      : [
          `Held ${formatDuration((span.endedAt ?? currentTime) - span.heldFrom)} from ${formatTime(span.heldFrom)}`,
        ]),
    span.endedAt === undefined
      ? span.heldFrom === undefined
        ? "Waiting"
        : "Currently held"
      : describeOutcome(span),
  ].join("\n");
}

function describeOutcome({ ending, reason }: AttemptSpan): string {
  const label = ending === undefined ? "Left the queue" : ending[0]?.toUpperCase() + ending.slice(1);
  return reason === undefined ? label : `${label}: ${escapeInvisible(reason)}`;
}
