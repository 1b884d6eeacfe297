import { useSignal } from "@preact/signals";
import { now } from "../api/clock.ts";
import { headline, isLatestRun, listFailures, type Run, tookMs } from "../state/runs.ts";
import type { Session } from "../state/session.ts";
import { age, count, duration } from "./format.ts";
import { RunAgainDialog } from "./run-again.tsx";
import { RUN_MARKS, State } from "./status-icons.tsx";
import { ErrorText, Metadata, Text } from "./text.tsx";
import { At } from "./values.tsx";
import { Table, useFolded } from "./view.tsx";

const FIRST = 25;
/** Longer or multiline errors are collapsed. */
const SHORT = 140;

export function RunTable({ runs, session }: { runs: readonly Run[]; session: Session }) {
  const again = useSignal<readonly Run[] | null>(null);
  const failures = session.mayAdminister ? listFailures(runs) : [];
  const mayRunAgain = (run: Run) =>
    failures.includes(run) || (session.mayAdminister && run.state === "succeeded" && isLatestRun(run, runs));
  const { shown, more } = useFolded(runs, FIRST, `Show all ${count(runs.length)}`);
  return (
    <>
      {failures.length > 1 && (
        <button type="button" class="small-button" onClick={() => (again.value = failures)}>
          Run all {count(failures.length)} failed occurrences again…
        </button>
      )}
      <Table
        class="events runs"
        caption="Job runs, newest first"
        columns={[
          "Occurrence",
          "State",
          ["Attempt", "wide number"],
          ["Started", "wide"],
          ["Duration", "number"],
          ["Host", "wide"],
        ]}
      >
        {shown.map((run) => (
          <Row run={run} key={run.id} onAgain={mayRunAgain(run) ? () => (again.value = [run]) : undefined} />
        ))}
      </Table>
      {again.value !== null && (
        <RunAgainDialog session={session} runs={again.value} onClose={() => (again.value = null)} />
      )}
      {more}
    </>
  );
}

function Row({ run, onAgain }: { run: Run; onAgain: (() => void) | undefined }) {
  const host = run.host === null ? <span class="muted">–</span> : <Text value={run.host} />;
  return (
    <tr>
      <th scope="row" class="occurrence">
        {run.scheduledAt === null ? <Text value={run.occurrence} /> : <At at={run.scheduledAt} />}
        {run.host !== null && <span class="narrow muted small">{host}</span>}
      </th>
      <td class="became">
        <State mark={RUN_MARKS[run.state]} text={run.state} />
        {run.state === "skipped" && <span class="muted">: {why(run)}</span>}
        <Details run={run} />
        {onAgain && (
          <button type="button" class="small-button" onClick={onAgain}>
            Run again…
          </button>
        )}
      </td>
      <td class="wide number">{run.attempt === 0 || run.state === "skipped" ? "" : count(run.attempt)}</td>
      <td class="wide">
        {run.state === "missed" ? <span class="muted">never</span> : <At at={run.startedAt} />}
      </td>
      <td class="number">
        <Took run={run} />
      </td>
      <td class="wide actor">{host}</td>
    </tr>
  );
}

function Took({ run }: { run: Run }) {
  const ms = tookMs(run);
  if (ms !== undefined) return <>{duration(ms)}</>;
  if (run.state !== "running") return <span class="muted">–</span>;
  return (
    <>
      {age(now.value - run.startedAt)}
      <span class="block muted small">so far</span>
    </>
  );
}

function Details({ run: { error, metadata } }: { run: Run }) {
  if (error === null && metadata === null) return null;
  const first = headline(error ?? "");
  const cut = error !== null && (error !== first || first.length > SHORT);
  return (
    <>
      {error !== null && (
        <p class="run-error">
          <Text value={cut ? `${first.slice(0, SHORT)}…` : error} title={false} />
        </p>
      )}
      {(cut || metadata !== null) && (
        <details>
          <summary>
            {cut ? (metadata === null ? "Full error" : "Full error and metadata") : "Metadata"}
          </summary>
          {cut && <ErrorText error={error} />}
          {metadata !== null && <Metadata value={metadata} />}
        </details>
      )}
    </>
  );
}

const WHY: Readonly<Record<NonNullable<Run["why"]>, string>> = {
  succeeded: "already succeeded",
  running: "already running elsewhere",
  "too-soon": "too soon after another run",
  overlap: "another run of this job was in progress",
  exhausted: "no attempts left",
};

function why(run: Run): string {
  return run.why === undefined ? "" : WHY[run.why];
}
