import type { LockEventBody, LockRow, StuckBody } from "../../../protocol/index.ts";
import { nameInMetadata } from "../../../protocol/shared-types.ts";
import { now } from "../api/clock.ts";
import { useAnswer } from "../state/refresher.ts";
import { linkTo } from "../state/route.ts";
import { describeProblem, stateOfJob } from "../state/runs.ts";
import type { Session } from "../state/session.ts";
import { age, count, plural } from "./format.ts";
import { Text } from "./text.tsx";
import { since } from "./values.tsx";

const ROWS = 5;
const OLD_MS = 60_000;
const RECENT_MS = 86_400_000;
const PACE = { everyMs: 15_000, gapMs: 3000 };

export function Stuck({ session }: { session: Session }) {
  const stuck = useAnswer<StuckBody>(session, "/v1/stuck", {}, PACE);
  const data = stuck.data.value;
  if (data === null) return null;
  const losses = data.losses.filter(({ at }) => now.value - at < RECENT_MS);
  const { mostWaited, longestHeld, waiting, uncheckedQueues } = data.locks;
  if (
    longestHeld.length + mostWaited.length + losses.length + data.jobs.inTrouble === 0 &&
    data.jobs.complete
  )
    return null;
  return (
    <section class="stuck" aria-label="Problems">
      <Card
        title="Longest queues"
        about={waiting === 0 ? "" : `${uncheckedQueues ? "up to " : ""}${count(waiting)} waiting`}
        none="No waiters."
        lines={mostWaited.map((lock) => ({
          name: lock.name,
          tone: "warn",
          value: `${count(lock.waiting - (lock.gone ?? 0))} waiting`,
          about: describeQueue(lock),
        }))}
      />
      <Card
        title="Longest held"
        none="No locks are held."
        lines={longestHeld.map((lock) => ({
          name: lock.name,
          value: lock.holder === undefined ? "" : since(lock.holder.since),
          about: heldBy(lock),
        }))}
      />
      <Card
        title="Recently lost leases"
        none="No leases were lost in the last 24 hours."
        lines={losses.map((event) => ({
          name: event.name,
          tone: "bad",
          value: `${since(event.at)} ago`,
          about: describeLoss(event),
        }))}
      />
      <Card
        title="Jobs with problems"
        about={describeJobs(data)}
        none={data.jobs.total === 0 ? "No jobs." : "No failed or overdue jobs."}
        lines={data.jobs.worst.map((job) => ({
          name: job.job,
          kind: "jobs",
          tone: "bad",
          value: stateOfJob(job) ?? "",
          about: describeProblem(job, since) ?? "",
        }))}
      />
    </section>
  );
}

function describeJobs({ asOf, jobs: { inTrouble, complete, readAt } }: StuckBody): string {
  return [
    ...(inTrouble > ROWS ? [plural(inTrouble, "job")] : []),
    ...(complete ? [] : ["incomplete"]),
    ...(asOf - readAt > OLD_MS ? [`as of ${since(readAt)} ago`] : []),
  ].join(", ");
}

function describeQueue({ waitingSince, gone = 0 }: LockRow): string {
  const others = gone === 0 ? "" : `; plus ${count(gone)} stale`;
  return waitingSince === undefined ? "" : `longest wait: ${age(now.value - waitingSince)}${others}`;
}

function heldBy({ holder }: LockRow): string {
  if (holder === undefined) return "not held";
  return `by ${nameInMetadata(holder.metadata) ?? holder.actor ?? holder.hash.slice(0, 8)}`;
}

function describeLoss({ type, actor, actorLabel = actor, reason }: LockEventBody): string {
  return `${type}${reason === undefined ? "" : `: ${reason}`} (${actorLabel})`;
}

interface CardProps {
  readonly title: string;
  readonly about?: string;
  readonly none: string;
  readonly lines: readonly {
    readonly kind?: "locks" | "jobs";
    readonly name: string;
    readonly value: string;
    readonly tone?: "warn" | "bad";
    readonly about: string;
  }[];
}

function Card({ title, about, none, lines }: CardProps) {
  return (
    <section class="card">
      <h2>
        {title} {about && <span class="muted small">{about}</span>}
      </h2>
      {lines.length === 0 && <p class="muted">{none}</p>}
      <ul>
        {lines.slice(0, ROWS).map(({ kind = "locks", name, value, tone, about }, index) => (
          <li key={index}>
            <a {...linkTo(kind, name)}>
              <span class="stuck-name">
                <Text value={name} />
              </span>
              <span class="stuck-value" data-tone={tone}>
                {value}
              </span>
              <span class="muted small stuck-about">
                <Text value={about} />
              </span>
            </a>
          </li>
        ))}
      </ul>
    </section>
  );
}
