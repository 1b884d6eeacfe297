import { useSignal } from "@preact/signals";
import { now } from "../api/server-clock.ts";
import { Chart } from "../components/chart.tsx";
import { dateTimeFormat, formatDuration, pluralize } from "../components/formatters.ts";
import { JobLockLinks } from "../components/job-lock-links.tsx";
import { LatestRun, Problem, ScheduleText } from "../components/job-table.tsx";
import { ToggleGroup } from "../components/list-controls.tsx";
import { RunCalendar } from "../components/run-calendar.tsx";
import { RunTable } from "../components/run-table.tsx";
import { Legend, RUN_ICONS, StatusIcon } from "../components/status-icons.tsx";
import { RelativeTime } from "../components/time-and-lock-labels.tsx";
import { DetailItem, EmptyState, PageTitle, QueryResult } from "../components/ui-primitives.tsx";
import { SafeText } from "../components/untrusted-text.tsx";
import { type Run, runDurationMs } from "../state/job-run-status.ts";
import { type JobDetails, loadJob } from "../state/load-jobs.ts";
import { usePoller } from "../state/poller.ts";
import {
  buildCalendar,
  type CalendarUnit,
  chooseCalendarUnit,
  formatSlotTime,
} from "../state/run-calendar-grid.ts";
import type { Session } from "../state/session.ts";
import { linkToList } from "../state/url-hash-router.ts";

const POLL_OPTIONS = { pollIntervalMs: 10_000, minIntervalMs: 2000 };
const UNIT_OPTIONS = [
  ["Minutes", "minutes"],
  ["Hours", "hours"],
  ["Days", "days"],
] as const;

export function JobView({ session, name }: { session: Session; name: string }) {
  const historyQuery = usePoller<JobDetails>([session, name], POLL_OPTIONS, (signal) =>
    loadJob(session.api, name, signal),
  );
  return (
    <>
      <nav aria-label="Back">
        <a {...linkToList("jobs")}>← All jobs</a>
      </nav>
      <div class="lock-head">
        <PageTitle>
          <SafeText value={name} title={false} />
        </PageTitle>
      </div>
      <QueryResult from={historyQuery}>
        {(data) => (
          <>
            {data.runs.length === 0 ? (
              <EmptyState title="This job has no history.">
                It has never run, or its runs are no longer stored.
              </EmptyState>
            ) : (
              <>
                <Problem job={data} />
                <JobSummary session={session} history={data} name={name} />
                <RunHistory runs={data.runs} session={session} />
              </>
            )}
            <p class="muted small">Runs refresh every 10 s while this tab is active.</p>
          </>
        )}
      </QueryResult>
    </>
  );
}

function JobSummary({ session, history, name }: { session: Session; history: JobDetails; name: string }) {
  return (
    <dl class="facts">
      <DetailItem name="Latest run">
        <LatestRun job={history} />
      </DetailItem>
      <DetailItem name="Last success">
        <RelativeTime at={history.lastSucceededAt} none="none" />
      </DetailItem>
      <DetailItem name="Next run">
        <RelativeTime at={history.nextAt} none="unknown" />
      </DetailItem>
      <DetailItem name="Schedule">
        <ScheduleText {...history} />
      </DetailItem>
      <DetailItem name="Lock">
        <JobLockLinks session={session} job={name} runs={history.runs} />
      </DetailItem>
    </dl>
  );
}

function RunHistory({ runs, session }: { runs: readonly Run[]; session: Session }) {
  const selectedUnit = useSignal<CalendarUnit | null>(null);
  const selectedSlotStart = useSignal<number | null>(null);
  const unit = selectedUnit.value ?? chooseCalendarUnit(runs, now.value);
  const calendar = buildCalendar(runs, unit, now.value);
  const selectedSlot = calendar.slots.find(({ from }) => from === selectedSlotStart.value);
  const selectSlot = (slotStart: number | null) => (selectedSlotStart.value = slotStart);
  return (
    <>
      <section class="card" aria-labelledby="calendar">
        <div class="card-head">
          <h2 id="calendar">Calendar</h2>
          <ToggleGroup
            label="Group by"
            options={UNIT_OPTIONS}
            value={unit}
            onChoose={(newUnit) => {
              selectedUnit.value = newUnit;
              selectedSlotStart.value = null;
            }}
          />
        </div>
        {calendar.slots.length === 0 ? (
          <EmptyState title="No runs in this period." />
        ) : (
          <RunCalendar
            calendar={calendar}
            unit={unit}
            selectedSlotStart={selectedSlot?.from ?? null}
            onChoose={selectSlot}
          />
        )}
        <Legend of={Object.entries(RUN_ICONS)} />
        <p class="muted small">
          Runs are grouped by scheduled time, in your time zone. Select a cell to list its runs.
          {calendar.olderRunCount > 0 && ` ${pluralize(calendar.olderRunCount, "older run")} not shown.`}
        </p>
      </section>
      {listEndedRuns(runs).length > 0 && (
        <section class="card" aria-labelledby="durations">
          <h2 id="durations">Durations</h2>
          <RunDurationChart runs={runs} />
        </section>
      )}
      <section class="card" aria-labelledby="runs">
        <div class="card-head">
          <h2 id="runs">
            {selectedSlot === undefined ? "Runs" : `Runs for ${formatSlotTime(unit, selectedSlot.from)}`}
          </h2>
          {selectedSlot !== undefined && (
            <button type="button" onClick={() => selectSlot(null)}>
              Show all {runs.length}
            </button>
          )}
        </div>
        <RunTable runs={selectedSlot?.runs ?? runs} session={session} />
      </section>
    </>
  );
}

interface EndedRun {
  readonly run: Run;
  readonly ms: number;
}

function RunDurationChart({ runs }: { runs: readonly Run[] }) {
  const endedRuns = listEndedRuns(runs);
  const maxDurationMs = Math.max(1, ...endedRuns.map(({ ms }) => ms)) * 1.1;
  const [firstStartedAt = 0, lastStartedAt = firstStartedAt] = [
    endedRuns[0]?.run.startedAt,
    endedRuns.at(-1)?.run.startedAt,
  ];
  const chartPaddingMs = Math.max(5000, (lastStartedAt - firstStartedAt) * 0.03);
  const [chartStart, chartEnd] = [firstStartedAt - chartPaddingMs, lastStartedAt + chartPaddingMs];
  // Draw failures last so successes don't cover them.
  const drawOrderRank = ({ run }: EndedRun) => Number(run.state === "succeeded");
  return (
    <Chart
      label={summarizeDurations(endedRuns)}
      from={chartStart}
      to={chartEnd}
      yAxis={{ max: maxDurationMs, format: formatDuration }}
    >
      {endedRuns
        .toSorted((a, b) => drawOrderRank(b) - drawOrderRank(a))
        .map(({ run, ms }) => (
          <span
            class="ran"
            data-tip={`${formatDuration(ms)}\n${run.state}${run.attempt > 1 ? `, attempt ${run.attempt}` : ""}\n${dateTimeFormat.format(run.startedAt)}`}
            style={{
              "--x": (run.startedAt - chartStart) / (chartEnd - chartStart),
              height: `${(100 * ms) / maxDurationMs}%`,
            }}
            key={run.id}
          >
            <StatusIcon of={RUN_ICONS[run.state]} />
          </span>
        ))}
    </Chart>
  );
}

function listEndedRuns(runs: readonly Run[]): EndedRun[] {
  return runs
    .flatMap((run) => {
      const ms = runDurationMs(run);
      return ms === undefined ? [] : [{ run, ms }];
    })
    .sort((a, b) => a.run.startedAt - b.run.startedAt);
}

function summarizeDurations(endedRuns: readonly EndedRun[]): string {
  const durations = endedRuns.map(({ ms }) => ms).sort((a, b) => a - b);
  const [shortestMs = 0] = durations;
  const medianMs = durations[durations.length >> 1] ?? 0;
  return `Durations of ${endedRuns.length} runs: ${formatDuration(shortestMs)} to ${formatDuration(durations.at(-1) ?? 0)}, median ${formatDuration(medianMs)}. See the Runs table for details.`;
}
