import type { OverviewBody } from "../../../protocol/index.ts";
import { Chart } from "../components/chart.tsx";
import { Choice } from "../components/fields.tsx";
import { count, duration, percent, time } from "../components/format.ts";
import { Nodes } from "../components/nodes.tsx";
import { type Colour, Legend } from "../components/status-icons.tsx";
import { Empty, Fact, Loaded, Table, Title } from "../components/view.tsx";
import { useAnswer } from "../state/refresher.ts";
import { choices, choose } from "../state/route.ts";
import type { Session } from "../state/session.ts";

const SPANS = [
  ["15 min", 15],
  ["1 h", 60],
  ["6 h", 360],
  ["24 h", 1440],
] as const;

export function OverviewView({ session }: { session: Session }) {
  // Stored in the URL so it survives switching tenants.
  const { minutes = "60" } = choices.value;
  const shownMinutes = SPANS.find(([, known]) => String(known) === minutes)?.[1] ?? 60;
  const pace = { everyMs: 30_000, gapMs: 5000 };
  const overview = useAnswer<OverviewBody>(session, "/v1/overview", { minutes: shownMinutes }, pace);
  return (
    <>
      <div class="card-head">
        <Title>Overview</Title>
        <Choice
          label="Time range"
          options={SPANS}
          value={shownMinutes}
          onChoose={(chosen) => choose({ minutes: String(chosen) })}
        />
      </div>
      <Nodes session={session} />
      <Loaded from={overview} rows={6}>
        {(data) => <Plots data={data} />}
      </Loaded>
    </>
  );
}

type Minute = OverviewBody["minutes"][number];

interface PlotProps {
  readonly title: string;
  readonly about: string;
  readonly lines: readonly (readonly [
    label: string,
    colour: Colour,
    value: (minute: Minute) => number | undefined,
  ])[];
  /** Draws the first series as bars and formats values as integers. */
  readonly counts?: true;
}

const PLOTS: readonly PlotProps[] = [
  {
    title: "Acquisitions per minute",
    about: "Contended: acquisitions that had to wait, plus waits that timed out.",
    lines: [
      ["Acquisitions", "accent", ({ grants }) => grants],
      ["Contended", "second", ({ contended }) => contended],
    ],
    counts: true,
  },
  {
    title: "Wait time",
    about: "Across all acquisitions, including those that didn't wait.",
    lines: [
      ["p50", "accent", ({ waitP50Ms }) => waitP50Ms],
      ["p99", "second", ({ waitP99Ms }) => waitP99Ms],
    ],
  },
  {
    title: "Lost leases per minute",
    about: "Leases that ended before they were released.",
    lines: [["Lost leases", "bad", ({ losses }) => losses]],
    counts: true,
  },
];

function Plots({ data }: { data: OverviewBody }) {
  const sum = (of: "grants" | "contended" | "losses") =>
    data.minutes.reduce((all, minute) => all + minute[of], 0);
  const [grants, contended, losses] = [sum("grants"), sum("contended"), sum("losses")];
  const worstWaitMs = Math.max(...data.minutes.map(({ waitP99Ms = -1 }) => waitP99Ms));
  if (grants + contended + losses === 0)
    return (
      <Empty title="No locks were acquired in this period.">
        Only requests through this service are counted.
      </Empty>
    );
  return (
    <>
      <dl class="facts big">
        <Fact name="Acquisitions">{count(grants)}</Fact>
        {/* `contended` includes unsuccessful waits, so it can exceed `grants`. */}
        <Fact name="Contention">{percent(contended / Math.max(grants, contended, 1))}</Fact>
        <Fact name="Worst p99 wait">{worstWaitMs < 0 ? "–" : duration(worstWaitMs)}</Fact>
        <Fact name="Lost leases">
          <span data-tone={losses > 0 ? "bad" : undefined}>{count(losses)}</span>
        </Fact>
      </dl>
      {!data.complete && (
        <p class="notice" data-tone="warn">
          The history doesn't cover this whole time range, so the earliest data is missing.
        </p>
      )}
      <div class="plots">
        {PLOTS.map((plot) => (
          <Plot {...plot} minutes={data.minutes} key={plot.title} />
        ))}
      </div>
      <p class="muted small">Refreshes every 30 s while this tab is active.</p>
    </>
  );
}

function Plot({ title, about, lines, counts, minutes }: PlotProps & { minutes: readonly Minute[] }) {
  const format = counts ? count : duration;
  const shown = (value: number | undefined) => (value === undefined ? "–" : format(value));
  const from = minutes[0]?.at ?? 0;
  const many = minutes.length;
  const most = Math.max(1, ...lines.flatMap(([, , value]) => minutes.map((one) => value(one) ?? 0))) * 1.1;
  return (
    <figure class="plot card">
      <figcaption>
        <h2>{title}</h2>
        <p class="muted">{about}</p>
        <Legend of={lines.map(([label, colour]) => [label, ["square", colour]])} />
      </figcaption>
      <Chart from={from} to={from + many * 60_000} values={{ most, format }}>
        <svg class="lines" viewBox={`0 0 ${many} ${most}`} preserveAspectRatio="none" aria-hidden="true">
          {lines.map(([label, colour, value], index) => {
            const values = minutes.map(value);
            const paint = `var(--${colour})`;
            return counts && index === 0 ? (
              <path key={label} d={bars(values)} fill={paint} stroke={paint} />
            ) : (
              <path key={label} d={line(values)} stroke={paint} stroke-width="2" />
            );
          })}
        </svg>
        <div class="minutes">
          {minutes.map((minute, index) => (
            <span
              data-tip={[
                time(minute.at),
                ...lines.map(([label, , value]) => `${label}: ${shown(value(minute))}`),
              ].join("\n")}
              style={{ "--x": index / many }}
              key={minute.at}
            />
          ))}
        </div>
      </Chart>
      <details>
        <summary>View as table</summary>
        {/* biome-ignore lint/a11y/noNoninteractiveTabindex: scrollable content must be reachable by keyboard. */}
        <section class="scroll" tabIndex={0} aria-label={`${title}, as a table`}>
          <Table columns={["Minute", ...lines.map(([label]) => [label, "number"] as const)]}>
            {minutes.map((minute) => (
              <tr key={minute.at}>
                <th scope="row">{time(minute.at)}</th>
                {lines.map(([label, , value]) => (
                  <td class="number" key={label}>
                    {shown(value(minute))}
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

type Values = readonly (number | undefined)[];

/** One x-axis unit is one minute. */
function bars(values: Values): string {
  return values.map((value, index) => (value ? `M${index + 0.15} 0V${value}h.7V0Z` : "")).join("");
}

/** Leaves gaps for missing values. */
function line(values: Values): string {
  return values
    .map((value, index) => {
      const isFirst = values[index - 1] === undefined;
      return value === undefined ? "" : `${isFirst ? "M" : "L"}${index + 0.2} ${value}h.6`;
    })
    .join("");
}
