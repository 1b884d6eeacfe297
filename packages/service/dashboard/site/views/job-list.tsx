import { useSignal } from "@preact/signals";
import { canAccessPrefix } from "../../../protocol/allowed-lock-names.ts";
import { formatCount, pluralize } from "../components/formatters.ts";
import { JobTable } from "../components/job-table.tsx";
import { Pager, SearchField, usePagination } from "../components/list-controls.tsx";
import { RunAgainDialog } from "../components/run-again-dialog.tsx";
import { EmptyState, PageTitle, QueryResult } from "../components/ui-primitives.tsx";
import { listFailedRuns, type Run } from "../state/job-run-status.ts";
import { type JobList, loadJobs } from "../state/load-jobs.ts";
import { usePoller } from "../state/poller.ts";
import type { Session } from "../state/session.ts";
import { viewParams } from "../state/url-hash-router.ts";

const POLL_OPTIONS = { pollIntervalMs: 30_000, minIntervalMs: 5000 };

export function JobsView({ session }: { session: Session }) {
  const { begins: prefix = "" } = viewParams.value;
  const pagination = usePagination();
  const { from: pageCursor } = pagination;
  const jobsQuery = usePoller<JobList>([session, prefix, pageCursor], POLL_OPTIONS, (signal) =>
    loadJobs(session.api, prefix, pageCursor, signal),
  );

  const runsToRerun = useSignal<readonly Run[] | null>(null);
  // Only each job's latest failure. The job page lists the rest.
  const failedRuns = session.canAdminister
    ? (jobsQuery.data.value?.rows ?? []).flatMap(({ runs }) => listFailedRuns(runs).slice(0, 1))
    : [];
  return (
    <>
      <div class="card-head">
        <PageTitle>Jobs</PageTitle>
        {failedRuns.length > 0 && (
          <button type="button" onClick={() => (runsToRerun.value = failedRuns)}>
            Run {pluralize(failedRuns.length, "failed job")}
            {!jobsQuery.data.value?.hasAllProblems && " on this page"} again…
          </button>
        )}
      </div>
      <search class="filters">
        <SearchField choice="begins" label="Job name starts with" maxLength={256} placeholder="nightly" />
      </search>
      <QueryResult from={jobsQuery} rows={6}>
        {(data) => (
          <>
            {data.laterProblemCount > 0 && (
              <p class="notice" data-tone="warn">
                Later pages have {pluralize(data.laterProblemCount, "more job")} with problems.
              </p>
            )}
            {data.rows.length === 0 ? (
              <NoResults
                session={session}
                isFiltered={prefix !== ""}
                first={pageCursor === undefined}
                page={data}
              />
            ) : (
              <JobTable rows={data.rows} />
            )}
            <footer class="table-foot">
              <p class="muted" aria-live="polite">
                {data.rows.length > 0 && summarizePage(data, pagination.before)}
              </p>
              <Pager pages={pagination} cursor={data.cursor} />
              <p class="muted small">Refreshes every 30 s while this tab is active.</p>
            </footer>
          </>
        )}
      </QueryResult>
      {runsToRerun.value !== null && (
        <RunAgainDialog
          session={session}
          runs={runsToRerun.value}
          onClose={() => (runsToRerun.value = null)}
        />
      )}
    </>
  );
}

function summarizePage({ rows, cursor }: JobList, pageIndex: number): string {
  const jobCountText = pluralize(rows.length, "job");
  if (pageIndex === 0 && cursor === undefined) return `${jobCountText}.`;
  return `Page ${formatCount(pageIndex + 1)}: ${jobCountText}${cursor === undefined ? " (last page)" : ""}.`;
}

interface NoResultsProps {
  readonly session: Session;
  readonly isFiltered: boolean;
  readonly first: boolean;
  readonly page: JobList;
}

function NoResults({ session, isFiltered, first: isFirstPage, page }: NoResultsProps) {
  if (page.cursor !== undefined) return <EmptyState title="No jobs on this page. Try the next page." />;
  if (!isFirstPage) return <EmptyState title="No more jobs." />;
  if (!canAccessPrefix(session.me, "cron:"))
    return (
      <EmptyState title={`No ${isFiltered ? "matching " : ""}jobs that your key can access.`}>
        To see a job, your key needs a prefix that covers its lock's name, which is "cron:" and the job's
        name.
      </EmptyState>
    );
  if (isFiltered) return <EmptyState title="No jobs match this prefix." />;
  return (
    <EmptyState title="No jobs have run yet.">
      <div>
        <p>Add these two lines to create a job that runs once per scheduled time:</p>
        <pre class="example">
          <code>
            {"const cron = createCron({ store }); // from holdfast/cron\n"}
            {'await cron.run({ job: "nightly", schedule: "0 2 * * *", timeZone: "UTC" }, () => work());'}
          </code>
        </pre>
      </div>
    </EmptyState>
  );
}
