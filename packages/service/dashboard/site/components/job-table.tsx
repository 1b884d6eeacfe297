import type { JobRow } from "../state/jobs.ts";
import { linkTo } from "../state/route.ts";
import { describeProblem, findLatest, stateOfJob } from "../state/runs.ts";
import { Mark, RUN_MARKS, State } from "./status-icons.tsx";
import { Text } from "./text.tsx";
import { FromNow, since } from "./values.tsx";
import { Table } from "./view.tsx";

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
        <Row row={row} key={row.job} />
      ))}
    </Table>
  );
}

function Row({ row }: { row: JobRow }) {
  return (
    <tr>
      <th scope="row">
        <a class="row-link" {...linkTo("jobs", row.job)}>
          <Text value={row.job} />
        </a>
        <span class="narrow muted small">
          <ScheduleText {...row} />
        </span>
      </th>
      <td class="wide">
        <ScheduleText {...row} />
      </td>
      <td class="widest">
        <Deliveries job={row} />
      </td>
      <td>
        <Latest job={row} />
        <Problem job={row} />
      </td>
      <td class="wide">
        <FromNow at={row.lastSucceededAt} none="none" />
      </td>
      <td class="wide">
        <FromNow at={row.nextAt} none="–" />
      </td>
    </tr>
  );
}

type Job = Pick<JobRow, "overdue" | "lastSucceededAt" | "runs">;

/** If the job is overdue and its latest run didn't fail, shows `missed`, because an old success would be misleading. */
export function Latest({ job }: { job: Job }) {
  const latest = findLatest(job.runs);
  const state = stateOfJob(job);
  if (state === null || latest === undefined) return null;
  if (state === "missed") return <State mark={RUN_MARKS[state]} text={state} />;
  return (
    <>
      <State mark={RUN_MARKS[state]} text={state} />{" "}
      <span class="muted small">
        {latest.state === "running" ? `for ${since(latest.startedAt)}` : <FromNow at={latest.startedAt} />}
      </span>
    </>
  );
}

export function Problem({ job }: { job: Job }) {
  const text = describeProblem(job, since);
  if (text === undefined) return null;
  return (
    <p class="run-error">
      <Text value={text} />
    </p>
  );
}

export function ScheduleText({ schedule, timeZone }: Pick<JobRow, "schedule" | "timeZone">) {
  if (schedule === null) return <span class="muted">unknown</span>;
  return (
    <>
      <code class="schedule">
        <Text value={schedule} />
      </code>{" "}
      {timeZone !== null && (
        <span class="muted small">
          <Text value={timeZone} />
        </span>
      )}
    </>
  );
}

/** Oldest first. */
function Deliveries({ job }: { job: Job }) {
  const states = job.runs.map(({ state }) => state);
  if (stateOfJob(job) === "missed") states.unshift("missed");
  return (
    <span class="deliveries" role="img" aria-label={states.toReversed().join(", ")}>
      {states.toReversed().map((state, index) => (
        <Mark of={RUN_MARKS[state]} key={index} />
      ))}
    </span>
  );
}
