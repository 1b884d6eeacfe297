import { useSignal } from "@preact/signals";
import { now } from "../api/server-clock.ts";
import {
  isLatestRun,
  listFailedRuns,
  type Run,
  runDurationMs,
  summarizeError,
} from "../state/job-run-status.ts";
import type { Session } from "../state/session.ts";
import { formatAge, formatCount, formatDuration } from "./formatters.ts";
import { RunAgainDialog } from "./run-again-dialog.tsx";
import { RUN_ICONS, StatusLabel } from "./status-icons.tsx";
import { AbsoluteTime } from "./time-and-lock-labels.tsx";
import { Table, useCollapsedRows } from "./ui-primitives.tsx";
import { ErrorText, MetadataBlock, SafeText } from "./untrusted-text.tsx";

const INITIAL_ROWS = 25;
/** Longer or multiline errors are collapsed. */
const MAX_ERROR_LENGTH = 140;

export function RunTable({ runs, session }: { runs: readonly Run[]; session: Session }) {
  const runsToRerun = useSignal<readonly Run[] | null>(null);
  const failedRuns = session.canAdminister ? listFailedRuns(runs) : [];
  const canRunAgain = (run: Run) =>
    failedRuns.includes(run) ||
    (session.canAdminister && run.state === "succeeded" && isLatestRun(run, runs));
  const { shown, showMoreButton } = useCollapsedRows(
    runs,
    INITIAL_ROWS,
    `Show all ${formatCount(runs.length)}`,
  );
  return (
    <>
      {failedRuns.length > 1 && (
        <button type="button" class="small-button" onClick={() => (runsToRerun.value = failedRuns)}>
          Run all {formatCount(failedRuns.length)} failed occurrences again…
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
          <RunTableRow
            run={run}
            key={run.id}
            onRunAgain={canRunAgain(run) ? () => (runsToRerun.value = [run]) : undefined}
          />
        ))}
      </Table>
      {runsToRerun.value !== null && (
        <RunAgainDialog
          session={session}
          runs={runsToRerun.value}
          onClose={() => (runsToRerun.value = null)}
        />
      )}
      {showMoreButton}
    </>
  );
}

function RunTableRow({ run, onRunAgain }: { run: Run; onRunAgain: (() => void) | undefined }) {
  const host = run.host === null ? <span class="muted">–</span> : <SafeText value={run.host} />;
  return (
    <tr>
      <th scope="row" class="occurrence">
        {run.scheduledAt === null ? (
          <SafeText value={run.occurrence} />
        ) : (
          <AbsoluteTime at={run.scheduledAt} />
        )}
        {run.host !== null && <span class="narrow muted small">{host}</span>}
      </th>
      <td class="became">
        <StatusLabel mark={RUN_ICONS[run.state]} text={run.state} />
        {run.state === "skipped" && <span class="muted">: {describeSkip(run)}</span>}
        <RunDetails run={run} />
        {onRunAgain && (
          <button type="button" class="small-button" onClick={onRunAgain}>
            Run again…
          </button>
        )}
      </td>
      <td class="wide number">
        {run.attempt === 0 || run.state === "skipped" ? "" : formatCount(run.attempt)}
      </td>
      <td class="wide">
        {run.state === "missed" ? <span class="muted">never</span> : <AbsoluteTime at={run.startedAt} />}
      </td>
      <td class="number">
        <RunDuration run={run} />
      </td>
      <td class="wide actor">{host}</td>
    </tr>
  );
}

function RunDuration({ run }: { run: Run }) {
  const durationMs = runDurationMs(run);
  if (durationMs !== undefined) return <>{formatDuration(durationMs)}</>;
  if (run.state !== "running") return <span class="muted">–</span>;
  return (
    <>
      {formatAge(now.value - run.startedAt)}
      <span class="block muted small">so far</span>
    </>
  );
}

function RunDetails({ run: { error, metadata } }: { run: Run }) {
  if (error === null && metadata === null) return null;
  const firstLine = summarizeError(error ?? "");
  const isTruncated = error !== null && (error !== firstLine || firstLine.length > MAX_ERROR_LENGTH);
  return (
    <>
      {error !== null && (
        <p class="run-error">
          <SafeText value={isTruncated ? `${firstLine.slice(0, MAX_ERROR_LENGTH)}…` : error} title={false} />
        </p>
      )}
      {(isTruncated || metadata !== null) && (
        <details>
          <summary>
            {isTruncated ? (metadata === null ? "Full error" : "Full error and metadata") : "Metadata"}
          </summary>
          {isTruncated && <ErrorText error={error} />}
          {metadata !== null && <MetadataBlock value={metadata} />}
        </details>
      )}
    </>
  );
}

const SKIP_REASONS: Readonly<Record<NonNullable<Run["why"]>, string>> = {
  succeeded: "already succeeded",
  running: "already running elsewhere",
  "too-soon": "too soon after another run",
  overlap: "another run of this job was in progress",
  exhausted: "no attempts left",
};

function describeSkip(run: Run): string {
  return run.why === undefined ? "" : SKIP_REASONS[run.why];
}
