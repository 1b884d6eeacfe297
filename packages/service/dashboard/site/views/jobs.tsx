import { useSignal } from "@preact/signals";
import { Pager, Search, usePages } from "../components/fields.tsx";
import { count, plural } from "../components/format.ts";
import { JobTable } from "../components/job-table.tsx";
import { RunAgainDialog } from "../components/run-again.tsx";
import { Empty, Loaded, Title } from "../components/view.tsx";
import { type JobList, loadJobs } from "../state/jobs.ts";
import { useRefresher } from "../state/refresher.ts";
import { choices } from "../state/route.ts";
import { listFailures, type Run } from "../state/runs.ts";
import type { Session } from "../state/session.ts";

const PACE = { everyMs: 30_000, gapMs: 5000 };

export function JobsView({ session }: { session: Session }) {
  const { begins: prefix = "" } = choices.value;
  const pages = usePages(prefix);
  const { from } = pages;
  const page = useRefresher<JobList>([session, prefix, from], PACE, (signal) =>
    loadJobs(session.api, prefix, from, signal),
  );

  const again = useSignal<readonly Run[] | null>(null);
  // Only each job's latest failure. The job page lists the rest.
  const failures = session.mayAdminister
    ? (page.data.value?.rows ?? []).flatMap(({ runs }) => listFailures(runs).slice(0, 1))
    : [];
  return (
    <>
      <div class="card-head">
        <Title>Jobs</Title>
        {failures.length > 0 && (
          <button type="button" onClick={() => (again.value = failures)}>
            Run {plural(failures.length, "failed job")} again…
          </button>
        )}
      </div>
      <search class="filters">
        <Search choice="begins" label="Job name starts with" most={256} placeholder="nightly" />
      </search>
      <Loaded from={page} rows={6}>
        {(data) => (
          <>
            {data.rows.length === 0 ? (
              <NothingFound searched={prefix !== ""} first={from === undefined} page={data} />
            ) : (
              <JobTable rows={data.rows} />
            )}
            <footer class="table-foot">
              <p class="muted" aria-live="polite">
                {data.rows.length > 0 && summary(data, pages.before)}
              </p>
              <Pager pages={pages} cursor={data.cursor} />
              <p class="muted small">Refreshes every 30 s while this tab is active.</p>
            </footer>
          </>
        )}
      </Loaded>
      {again.value !== null && (
        <RunAgainDialog session={session} runs={again.value} onClose={() => (again.value = null)} />
      )}
    </>
  );
}

function summary({ rows, cursor }: JobList, before: number): string {
  const jobs = plural(rows.length, "job");
  if (before === 0 && cursor === undefined) return `${jobs}.`;
  return `Page ${count(before + 1)}: ${jobs}${cursor === undefined ? " (last page)" : ""}.`;
}

interface NothingProps {
  readonly searched: boolean;
  readonly first: boolean;
  readonly page: JobList;
}

function NothingFound({ searched, first, page }: NothingProps) {
  if (page.cursor !== undefined) return <Empty title="No jobs on this page. Try the next page." />;
  if (searched) return <Empty title="No jobs match this prefix." />;
  if (!first) return <Empty title="There are no longer any jobs on this page." />;
  return (
    <Empty title="No jobs have run yet.">
      <div>
        <p>Add these two lines to create a job that runs once per scheduled time:</p>
        <pre class="example">
          <code>
            {"const cron = createCron({ store }); // from holdfast/cron\n"}
            {'await cron.run({ job: "nightly", schedule: "0 2 * * *" }, () => work());'}
          </code>
        </pre>
      </div>
    </Empty>
  );
}
