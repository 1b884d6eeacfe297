import { useSignal } from "@preact/signals";
import { now } from "../api/clock.ts";
import { Chart } from "../components/chart.tsx";
import { Choice } from "../components/fields.tsx";
import { daysAndTimes, duration, plural } from "../components/format.ts";
import { Latest, Problem, ScheduleText } from "../components/job-table.tsx";
import { RunCalendar } from "../components/run-calendar.tsx";
import { RunTable } from "../components/run-table.tsx";
import { Legend, Mark, RUN_MARKS } from "../components/status-icons.tsx";
import { Text } from "../components/text.tsx";
import { FromNow } from "../components/values.tsx";
import { Empty, Fact, Loaded, Title } from "../components/view.tsx";
import { buildCalendar, fittingUnit, slotName, type Unit } from "../state/calendar.ts";
import { type JobDetails, loadJob } from "../state/jobs.ts";
import { useRefresher } from "../state/refresher.ts";
import { linkTo } from "../state/route.ts";
import { type Run, tookMs } from "../state/runs.ts";
import type { Session } from "../state/session.ts";

const PACE = { everyMs: 10_000, gapMs: 2000 };
const CHOICES = [
  ["Minutes", "minutes"],
  ["Hours", "hours"],
  ["Days", "days"],
] as const;

export function JobView({ session, name }: { session: Session; name: string }) {
  const history = useRefresher<JobDetails>([session, name], PACE, (signal) =>
    loadJob(session.api, name, signal),
  );
  return (
    <>
      <nav aria-label="Back">
        <a href="#/jobs">← All jobs</a>
      </nav>
      <div class="lock-head">
        <Title>
          <Text value={name} title={false} />
        </Title>
      </div>
      <Loaded from={history}>
        {(data) => (
          <>
            {data.runs.length === 0 ? (
              <Empty title="This job has no history.">
                It has never run, or its runs are no longer stored.
              </Empty>
            ) : (
              <>
                <Problem job={data} />
                <Summary history={data} name={name} />
                <Runs runs={data.runs} session={session} />
              </>
            )}
            <p class="muted small">Refreshes every 10 s while this tab is active.</p>
          </>
        )}
      </Loaded>
    </>
  );
}

function Summary({ history, name }: { history: JobDetails; name: string }) {
  return (
    <dl class="facts">
      <Fact name="Latest run">
        <Latest job={history} />
      </Fact>
      <Fact name="Last success">
        <FromNow at={history.lastSucceededAt} none="none" />
      </Fact>
      <Fact name="Next run">
        <FromNow at={history.nextAt} none="unknown" />
      </Fact>
      <Fact name="Schedule">
        <ScheduleText {...history} />
      </Fact>
      <Fact name="Lock">
        <a {...linkTo("locks", `cron:${name}`)}>View lock</a>
      </Fact>
    </dl>
  );
}

function Runs({ runs, session }: { runs: readonly Run[]; session: Session }) {
  const chosenUnit = useSignal<Unit | null>(null);
  const chosen = useSignal<number | null>(null);
  const unit = chosenUnit.value ?? fittingUnit(runs, now.value);
  const calendar = buildCalendar(runs, unit, now.value);
  const slot = calendar.slots.find(({ from }) => from === chosen.value);
  const choose = (from: number | null) => (chosen.value = from);
  return (
    <>
      <section class="card" aria-labelledby="calendar">
        <div class="card-head">
          <h2 id="calendar">Calendar</h2>
          <Choice
            label="Group by"
            options={CHOICES}
            value={unit}
            onChoose={(picked) => {
              chosenUnit.value = picked;
              chosen.value = null;
            }}
          />
        </div>
        {calendar.slots.length === 0 ? (
          <Empty title="No runs in this period." />
        ) : (
          <RunCalendar calendar={calendar} unit={unit} chosen={slot?.from ?? null} onChoose={choose} />
        )}
        <Legend of={Object.entries(RUN_MARKS)} />
        <p class="muted small">
          Runs are grouped by scheduled time, in your time zone. Select a cell to list its runs.
          {calendar.older > 0 && ` ${plural(calendar.older, "older run")} not shown.`}
        </p>
      </section>
      {listEnded(runs).length > 0 && (
        <section class="card" aria-labelledby="durations">
          <h2 id="durations">Durations</h2>
          <RunPlot runs={runs} />
        </section>
      )}
      <section class="card" aria-labelledby="runs">
        <div class="card-head">
          <h2 id="runs">{slot === undefined ? "Runs" : `Runs for ${slotName(unit, slot.from)}`}</h2>
          {slot !== undefined && (
            <button type="button" onClick={() => choose(null)}>
              Show all {runs.length}
            </button>
          )}
        </div>
        <RunTable runs={slot?.runs ?? runs} session={session} />
      </section>
    </>
  );
}

interface Ended {
  readonly run: Run;
  readonly ms: number;
}

function RunPlot({ runs }: { runs: readonly Run[] }) {
  const ended = listEnded(runs);
  const most = Math.max(1, ...ended.map(({ ms }) => ms)) * 1.1;
  const [first = 0, last = first] = [ended[0]?.run.startedAt, ended.at(-1)?.run.startedAt];
  const marginMs = Math.max(5000, (last - first) * 0.03);
  const [from, to] = [first - marginMs, last + marginMs];
  // Draw failures last so successes don't cover them.
  const isFine = ({ run }: Ended) => Number(run.state === "succeeded");
  return (
    <Chart label={summary(ended)} from={from} to={to} values={{ most, format: duration }}>
      {ended
        .toSorted((a, b) => isFine(b) - isFine(a))
        .map(({ run, ms }) => (
          <span
            class="ran"
            data-tip={`${duration(ms)}\n${run.state}${run.attempt > 1 ? `, attempt ${run.attempt}` : ""}\n${daysAndTimes.format(run.startedAt)}`}
            style={{ "--x": (run.startedAt - from) / (to - from), height: `${(100 * ms) / most}%` }}
            key={run.id}
          >
            <Mark of={RUN_MARKS[run.state]} />
          </span>
        ))}
    </Chart>
  );
}

function listEnded(runs: readonly Run[]): Ended[] {
  return runs
    .flatMap((run) => {
      const ms = tookMs(run);
      return ms === undefined ? [] : [{ run, ms }];
    })
    .sort((a, b) => a.run.startedAt - b.run.startedAt);
}

function summary(ended: readonly Ended[]): string {
  const lengths = ended.map(({ ms }) => ms).sort((a, b) => a - b);
  const [shortest = 0] = lengths;
  const middle = lengths[lengths.length >> 1] ?? 0;
  return `Durations of ${ended.length} runs: ${duration(shortest)} to ${duration(lengths.at(-1) ?? 0)}, median ${duration(middle)}. See the Runs table for details.`;
}
