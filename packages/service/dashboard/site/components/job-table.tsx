import { describeProblem, findLatestRun, stateOfJob } from "../state/job-run-status.ts";
import type { JobRow } from "../state/load-jobs.ts";
import { linkTo } from "../state/url-hash-router.ts";
import { RUN_ICONS, StatusIcon, StatusLabel } from "./status-icons.tsx";
import { formatElapsed, RelativeTime } from "./time-and-lock-labels.tsx";
import { Table } from "./ui-primitives.tsx";
import { SafeText } from "./untrusted-text.tsx";

export function JobTable({ rows }: { rows: readonly JobRow[] }) {
  return (
    <Table
      class="locks jobs"
      caption="Jobs"
      columns={[
        "Job",
        ["Schedule", "wide", "168px"],
        ["Recent deliveries", "widest", "236px"],
        ["Latest run", "", "min(320px, 58vw)"],
        ["Last success", "wide", "124px"],
        ["Next run", "wide", "130px"],
      ]}
    >
      {rows.map((row) => (
        <JobTableRow row={row} key={row.job} />
      ))}
    </Table>
  );
}

function JobTableRow({ row }: { row: JobRow }) {
  return (
    <tr>
      <th scope="row">
        <a class="row-link" {...linkTo("jobs", row.job)}>
          <SafeText value={row.job} />
        </a>
        <span class="narrow muted small">
          <ScheduleText {...row} />
        </span>
      </th>
      <td class="wide">
        <ScheduleText {...row} />
      </td>
      <td class="widest">
        <RecentDeliveries job={row} />
      </td>
      <td>
        <LatestRun job={row} />
        <Problem job={row} />
      </td>
      <td class="wide">
        <RelativeTime at={row.lastSucceededAt} none="none" />
      </td>
      <td class="wide">
        <RelativeTime at={row.nextAt} none="–" />
      </td>
    </tr>
  );
}

type JobStatusFields = Pick<JobRow, "overdue" | "lastSucceededAt" | "state" | "error" | "runs">;

/** If the job is overdue and its latest run succeeded, shows `missed`, because an old success would be misleading. */
export function LatestRun({ job }: { job: JobStatusFields }) {
  const latestRun = findLatestRun(job.runs);
  const jobState = stateOfJob(job);
  if (jobState === null || latestRun === undefined) return null;
  if (jobState === "missed") return <StatusLabel mark={RUN_ICONS[jobState]} text={jobState} />;
  return (
    <>
      <StatusLabel mark={RUN_ICONS[jobState]} text={jobState} />{" "}
      <span class="muted small">
        {latestRun.state === "running" ? (
          `for ${formatElapsed(latestRun.startedAt)}`
        ) : (
          <RelativeTime at={latestRun.startedAt} />
        )}
      </span>
    </>
  );
}

export function Problem({ job }: { job: JobStatusFields }) {
  const problemText = describeProblem(job);
  if (problemText === undefined) return null;
  return (
    <p class="run-error">
      <SafeText value={problemText} />
    </p>
  );
}

export function ScheduleText({ schedule, timeZone }: Pick<JobRow, "schedule" | "timeZone">) {
  if (schedule === null) return <span class="muted">unknown</span>;
  return (
    <>
      <code class="schedule">
        <SafeText value={schedule} />
      </code>{" "}
      {timeZone !== null && (
        <span class="muted small">
          <SafeText value={timeZone} />
        </span>
      )}
    </>
  );
}

/** Oldest first. */
function RecentDeliveries({ job }: { job: JobStatusFields }) {
  const runStates = job.runs.map(({ state }) => state);
  if (stateOfJob(job) === "missed") runStates.unshift("missed");
  return (
    <span class="deliveries" role="img" aria-label={runStates.toReversed().join(", ")}>
      {runStates.toReversed().map((state, index) => (
        <StatusIcon of={RUN_ICONS[state]} key={index} />
      ))}
    </span>
  );
}
