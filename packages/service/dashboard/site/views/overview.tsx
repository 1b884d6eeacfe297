import type { OverviewBody } from "../../../protocol/index.ts";
import { Chart } from "../components/chart.tsx";
import { formatCount, formatDuration, formatPercent, formatTime } from "../components/formatters.ts";
import { ToggleGroup } from "../components/list-controls.tsx";
import { QuorumNodesPanel } from "../components/quorum-nodes.tsx";
import { type Color, Legend } from "../components/status-icons.tsx";
import { DetailItem, EmptyState, PageTitle, QueryResult, Table } from "../components/ui-primitives.tsx";
import { useQuery } from "../state/poller.ts";
import type { Session } from "../state/session.ts";
import { setViewParams, viewParams } from "../state/url-hash-router.ts";

const TIME_RANGES = [
  ["15 min", 15],
  ["1 h", 60],
  ["6 h", 360],
  ["24 h", 1440],
] as const;

export function OverviewView({ session }: { session: Session }) {
  // Stored in the URL so it survives switching tenants.
  const { minutes = "60" } = viewParams.value;
  const shownMinutes = TIME_RANGES.find(([, rangeMinutes]) => String(rangeMinutes) === minutes)?.[1] ?? 60;
  const pollOptions = { pollIntervalMs: 30_000, minIntervalMs: 5000 };
  const overviewQuery = useQuery<OverviewBody>(
    session,
    "/v1/overview",
    { minutes: shownMinutes },
    pollOptions,
  );
  return (
    <>
      <div class="card-head">
        <PageTitle>Overview</PageTitle>
        <ToggleGroup
          label="Time range"
          options={TIME_RANGES}
          value={shownMinutes}
          onChoose={(selectedMinutes) => setViewParams({ minutes: String(selectedMinutes) })}
        />
      </div>
      <QuorumNodesPanel session={session} />
      <QueryResult from={overviewQuery} rows={6}>
        {(data) => <OverviewCharts data={data} />}
      </QueryResult>
    </>
  );
}

type MinuteStats = OverviewBody["minutes"][number];

interface MetricChartProps {
  readonly title: string;
  readonly description: string;
  readonly lines: readonly (readonly [
    label: string,
    color: Color,
    getValue: (minuteStats: MinuteStats) => number | undefined,
  ])[];
  /** Draws the first series as bars and formats values as integers. */
  readonly isCount?: true;
}

const METRIC_CHARTS: readonly MetricChartProps[] = [
  {
    title: "Acquisitions per minute",
    description: "Contended: acquisitions that had to wait, plus waits that timed out.",
    lines: [
      ["Acquisitions", "accent", ({ grants }) => grants],
      ["Contended", "second", ({ contended }) => contended],
    ],
    isCount: true,
  },
  {
    title: "Wait time",
    description: "Across all acquisitions, including those that didn't wait.",
    lines: [
      ["p50", "accent", ({ waitP50Ms }) => waitP50Ms],
      ["p99", "second", ({ waitP99Ms }) => waitP99Ms],
    ],
  },
  {
    title: "Lost leases per minute",
    description: "Leases that ended before they were released.",
    lines: [["Lost leases", "bad", ({ losses }) => losses]],
    isCount: true,
  },
];

function OverviewCharts({ data }: { data: OverviewBody }) {
  const sumField = (field: "grants" | "contended" | "losses") =>
    data.minutes.reduce((total, minuteStats) => total + minuteStats[field], 0);
  const [grantCount, contendedCount, lostLeaseCount] = [
    sumField("grants"),
    sumField("contended"),
    sumField("losses"),
  ];
  const worstWaitMs = Math.max(...data.minutes.map(({ waitP99Ms = -1 }) => waitP99Ms));
  if (grantCount + contendedCount + lostLeaseCount === 0)
    return (
      <EmptyState title="No locks were acquired in this period.">
        Only requests through this service are counted.
      </EmptyState>
    );
  return (
    <>
      <dl class="facts big">
        <DetailItem name="Acquisitions">{formatCount(grantCount)}</DetailItem>
        {/* `contended` includes unsuccessful waits, so it can exceed `grants`. */}
        <DetailItem name="Contention">
          {formatPercent(contendedCount / Math.max(grantCount, contendedCount, 1))}
        </DetailItem>
        <DetailItem name="Worst p99 wait">{worstWaitMs < 0 ? "–" : formatDuration(worstWaitMs)}</DetailItem>
        <DetailItem name="Lost leases">
          <span data-tone={lostLeaseCount > 0 ? "bad" : undefined}>{formatCount(lostLeaseCount)}</span>
        </DetailItem>
      </dl>
      {!data.complete && (
        <p class="notice" data-tone="warn">
          The history doesn't cover this whole time range, so the earliest data is missing.
        </p>
      )}
      <div class="plots">
        {METRIC_CHARTS.map((chartProps) => (
          <MetricChart {...chartProps} minutes={data.minutes} key={chartProps.title} />
        ))}
      </div>
      <p class="muted small">Refreshes every 30 s while this tab is active.</p>
    </>
  );
}

function MetricChart({
  title,
  description,
  lines,
  isCount,
  minutes,
}: MetricChartProps & { minutes: readonly MinuteStats[] }) {
  const format = isCount ? formatCount : formatDuration;
  const formatValue = (value: number | undefined) => (value === undefined ? "–" : format(value));
  const chartStart = minutes[0]?.at ?? 0;
  const minuteCount = minutes.length;
  const maxValue =
    Math.max(
      1,
      ...lines.flatMap(([, , getValue]) => minutes.map((minuteStats) => getValue(minuteStats) ?? 0)),
    ) * 1.1;
  return (
    <figure class="plot card">
      <figcaption>
        <h2>{title}</h2>
        <p class="muted">{description}</p>
        <Legend of={lines.map(([label, color]) => [label, ["square", color]])} />
      </figcaption>
      <Chart from={chartStart} to={chartStart + minuteCount * 60_000} yAxis={{ max: maxValue, format }}>
        <svg
          class="lines"
          viewBox={`0 0 ${minuteCount} ${maxValue}`}
          preserveAspectRatio="none"
          aria-hidden="true"
        >
          {lines.map(([label, color, getValue], index) => {
            const values = minutes.map(getValue);
            const cssColor = `var(--${color})`;
            return isCount && index === 0 ? (
              <path key={label} d={barsPath(values)} fill={cssColor} stroke={cssColor} />
            ) : (
              <path key={label} d={linePath(values)} stroke={cssColor} stroke-width="2" />
            );
          })}
        </svg>
        <div class="minutes">
          {minutes.map((minuteStats, index) => (
            <span
              data-tip={[
                formatTime(minuteStats.at),
                ...lines.map(([label, , getValue]) => `${label}: ${formatValue(getValue(minuteStats))}`),
              ].join("\n")}
              style={{ "--x": index / minuteCount }}
              key={minuteStats.at}
            />
          ))}
        </div>
      </Chart>
      <details>
        <summary>View as table</summary>
        {/* biome-ignore lint/a11y/noNoninteractiveTabindex: scrollable content must be reachable by keyboard. */}
        <section class="scroll" tabIndex={0} aria-label={`${title}, as a table`}>
          <Table columns={["Minute", ...lines.map(([label]) => [label, "number"] as const)]}>
            {minutes.map((minuteStats) => (
              <tr key={minuteStats.at}>
                <th scope="row">{formatTime(minuteStats.at)}</th>
                {lines.map(([label, , getValue]) => (
                  <td class="number" key={label}>
                    {formatValue(getValue(minuteStats))}
                  </td>
                ))}
              </tr>
            ))}
          </Table>
        </section>
      </details>
    </figure>
  );
}

type SeriesValues = readonly (number | undefined)[];

/** One x-axis unit is one minute. */
function barsPath(values: SeriesValues): string {
  return values.map((value, index) => (value ? `M${index + 0.15} 0V${value}h.7V0Z` : "")).join("");
}

/** Leaves gaps for missing values. */
function linePath(values: SeriesValues): string {
  return values
    .map((value, index) => {
      const startsSegment = values[index - 1] === undefined;
      return value === undefined ? "" : `${startsSegment ? "M" : "L"}${index + 0.2} ${value}h.6`;
    })
    .join("");
}
