import { useEffect } from "preact/hooks";
import type { LockEventBody, LockRow, StuckBody } from "../../../protocol/index.ts";
import { displayNameFromMetadata } from "../../../protocol/shared-types.ts";
import { now } from "../api/server-clock.ts";
import { describeProblem, stateOfJob } from "../state/job-run-status.ts";
import { useQuery } from "../state/poller.ts";
import type { Session } from "../state/session.ts";
import { linkTo } from "../state/url-hash-router.ts";
import { formatAge, formatCount, pluralize } from "./formatters.ts";
import { formatElapsed } from "./time-and-lock-labels.tsx";
import { SafeText } from "./untrusted-text.tsx";

const MAX_ROWS = 5;
const STALE_AFTER_MS = 60_000;
const LOST_LEASE_WINDOW_MS = 86_400_000;
const POLL_OPTIONS = { pollIntervalMs: 15_000, minIntervalMs: 3000 };

interface ProblemsPanelProps {
  readonly session: Session;
  /** The rows of the table below the panel, which refreshes sooner. */
  readonly rows: readonly LockRow[] | undefined;
}

export function ProblemsPanel({ session, rows }: ProblemsPanelProps) {
  const problemsQuery = useQuery<StuckBody>(session, "/v1/stuck", {}, POLL_OPTIONS);
  const problems = problemsQuery.data.value;
  // Refresh early only if a card has become empty or stopped being empty, because following every event costs too much.
  const contradicts = (card: readonly LockRow[] | undefined, belongs: (row: LockRow) => boolean): boolean =>
    card !== undefined && rows !== undefined && rows.some(belongs) !== card.length > 0;
  const isHeldStale = contradicts(problems?.locks.longestHeld, ({ holders }) => holders > 0);
  const isQueueStale = contradicts(problems?.locks.mostWaited, ({ waiting, gone = 0 }) => waiting > gone);
  useEffect(() => {
    if (isHeldStale || isQueueStale) problemsQuery.poke();
  }, [isHeldStale, isQueueStale]);
  if (problems === null) return null;
  const recentLostLeases = problems.losses.filter(({ at }) => now.value - at < LOST_LEASE_WINDOW_MS);
  const { mostWaited, longestHeld, waiting, uncheckedQueues } = problems.locks;
  if (
    longestHeld.length + mostWaited.length + recentLostLeases.length + problems.jobs.inTrouble === 0 &&
    problems.jobs.complete
  )
    return null;
  return (
    <section class="stuck" aria-label="Problems">
      <ProblemCard
        title="Longest queues"
        description={waiting === 0 ? "" : `${uncheckedQueues ? "up to " : ""}${formatCount(waiting)} waiting`}
        none="No waiters."
        lines={mostWaited.map((lock) => ({
          name: lock.name,
          tone: "warn",
          value: `${formatCount(lock.waiting - (lock.gone ?? 0))} waiting`,
          description: describeQueue(lock),
        }))}
      />
      <ProblemCard
        title="Longest held"
        none="No locks are held."
        lines={longestHeld.map((lock) => ({
          name: lock.name,
          value: lock.holder === undefined ? "" : formatElapsed(lock.holder.since),
          description: describeHolder(lock),
        }))}
      />
      <ProblemCard
        title="Recently lost leases"
        none="No leases were lost in the last 24 hours."
        lines={recentLostLeases.map((event) => ({
          name: event.name,
          tone: "bad",
          value: `${formatElapsed(event.at)} ago`,
          description: describeLostLease(event),
        }))}
      />
      <ProblemCard
        title="Jobs with problems"
        description={describeJobProblems(problems)}
        none={problems.jobs.total === 0 ? "No jobs." : "No failed or overdue jobs."}
        lines={problems.jobs.worst.map((job) => ({
          name: job.job,
          kind: "jobs",
          tone: "bad",
          value: stateOfJob(job) ?? "",
          description: describeProblem(job) ?? "",
        }))}
      />
    </section>
  );
}

function describeJobProblems({ asOf, jobs: { inTrouble, complete, readAt } }: StuckBody): string {
  return [
    ...(inTrouble > MAX_ROWS ? [pluralize(inTrouble, "job")] : []),
    ...(complete ? [] : ["incomplete"]),
    ...(asOf - readAt > STALE_AFTER_MS ? [`as of ${formatElapsed(readAt)} ago`] : []),
  ].join(", ");
}

function describeQueue({ waitingSince, gone = 0 }: LockRow): string {
  const staleText = gone === 0 ? "" : `; plus ${formatCount(gone)} stale`;
  return waitingSince === undefined ? "" : `longest wait: ${formatAge(now.value - waitingSince)}${staleText}`;
}

function describeHolder({ holder, holders }: LockRow): string {
  if (holder === undefined) return "not held";
  const name = displayNameFromMetadata(holder.metadata) ?? holder.actor ?? holder.hash.slice(0, 8);
  return `by ${name}${holders > 1 ? " and others" : ""}`;
}

function describeLostLease(event: LockEventBody): string {
  const { type, actor, actorLabel = actor, holderName, reason, leaseCount } = event;
  const holders = leaseCount === undefined ? holderName : pluralize(leaseCount, "holder");
  const heldBy = holders === undefined ? "" : `, held by ${holders}`;
  return `${type}${reason === undefined ? "" : `: ${reason}`} (${actorLabel})${heldBy}`;
}

interface ProblemCardProps {
  readonly title: string;
  readonly description?: string;
  readonly none: string;
  readonly lines: readonly {
    readonly kind?: "locks" | "jobs";
    readonly name: string;
    readonly value: string;
    readonly tone?: "warn" | "bad";
    readonly description: string;
  }[];
}

function ProblemCard({ title, description, none, lines }: ProblemCardProps) {
  return (
    <section class="card">
      <h2>
        {title} {description && <span class="muted small">{description}</span>}
      </h2>
      {lines.length === 0 && <p class="muted">{none}</p>}
      <ul>
        {lines.slice(0, MAX_ROWS).map(({ kind = "locks", name, value, tone, description }, index) => (
          <li key={index}>
            <a {...linkTo(kind, name)}>
              <span class="stuck-name">
                <SafeText value={name} />
              </span>
              <span class="stuck-value" data-tone={tone}>
                {value}
              </span>
              <span class="muted small stuck-about">
                <SafeText value={description} />
              </span>
            </a>
          </li>
        ))}
      </ul>
    </section>
  );
}
