import type { LockEventBody } from "../../protocol/index.ts";
import { nameInMetadata } from "../../protocol/plain.ts";
import { hasFailed, type SeenJob } from "../inventory/jobs.ts";
import { isLeadership, liveWaiters, mayHideOlderHolder, type SeenLock } from "../inventory/seen-lock.ts";
import type { AlertsOptions } from "../options/alerts.ts";

export interface Check {
  readonly now: number;
  readonly locks: readonly SeenLock[];
  readonly jobs: readonly SeenJob[];
  readonly tenant: string | undefined;
  readonly losses: readonly LockEventBody[];
  /** Whether all locks and all jobs were read. Otherwise a problem that was not found may still last. */
  readonly complete: { readonly locks: boolean; readonly jobs: boolean };
}

export type Rule = "failed" | "overdue" | "held" | "waited" | "loss";

/** Something to report. It lasts as long as a check finds it, except for losses. */
export interface Finding {
  /** The same as long as the problem lasts: with the fencing token for a hold, the name for a queue or a job. */
  readonly key: string;
  /** Distinguishes it from a later problem with the same key. Unlike `since`, it is the same at every check. */
  readonly occurrence?: number | undefined;
  readonly rule: Rule;
  readonly name: string;
  /** In ms since the epoch. */
  readonly since: number;
  readonly text: string;
}

export const HELD_MS = 3_600_000;
export const WAITED_MS = 300_000;

type IsReported = (key: string) => boolean;

/**
 * @param reported - The keys of open alerts, each with a time by which its problem had begun. What was reported is over
 *   a little later, so that it is not reported again and again.
 */
export function findProblems(
  { now, locks, jobs }: Check,
  options: AlertsOptions,
  reported: ReadonlyMap<string, number>,
): Finding[] {
  const isReported = (key: string) => reported.has(key);
  const { heldMs = HELD_MS, waitedMs = WAITED_MS, failed = true, overdue = true } = options;
  const mine = locks.filter((lock) => !isLeadership(lock));
  return [
    ...jobs.flatMap((job) => {
      // A problem lasts until the job succeeds, not until its next attempt begins or is missed.
      const isUndecided = job.state === "running" || job.state === "missed";
      const begunBy = reported.get(`job ${job.job}`);
      const hasNotSucceeded = begunBy !== undefined && (job.lastSucceededAt ?? 0) <= begunBy;
      if (isUndecided && hasNotSucceeded) return [jobProblem("failed", job, now)];
      const rule = overdue && job.overdue ? "overdue" : failed && hasFailed(job) ? "failed" : undefined;
      return rule ? [jobProblem(rule, job, now)] : [];
    }),
    ...mine.flatMap((lock) => (heldMs === false ? [] : heldTooLong(lock, now, heldMs, isReported))),
    ...mine.flatMap((lock) => (waitedMs === false ? [] : waitedTooLong(lock, now, waitedMs, isReported))),
  ];
}

function jobProblem(rule: Rule, seen: SeenJob, now: number): Finding {
  const { job, state, error, lastSucceededAt, startedAt } = seen;
  const last = lastSucceededAt === null ? "never" : `${lasting(now - lastSucceededAt)} ago`;
  const reason = hasFailed(seen) && (state === "abandoned" ? "it was cut off" : error);
  const why = reason ? ` (${reason})` : "";
  const text =
    rule === "failed"
      ? `The job ${job} has failed${why}; last success: ${last}.`
      : `The job ${job} is overdue; last success: ${last}${why && `; its latest run failed${why}`}.`;
  const since = lastSucceededAt ?? startedAt ?? 0;
  return { key: `job ${job}`, occurrence: since, rule, name: job, since, text };
}

function heldTooLong(lock: SeenLock, now: number, heldMs: number, isReported: IsReported): Finding[] {
  const { name, kind, holder } = lock;
  const waiting = liveWaiters(lock);
  const isAlone = kind === "mutex";
  const key = isAlone ? `held ${name} ${holder?.fence ?? holder?.hash}` : `held ${name}`;
  // The oldest of several holders is not always known, and then the reported one may be behind the one that is seen.
  if (mayHideOlderHolder(lock) && isReported(key))
    return [{ key, rule: "held", name, since: now, text: `${name} may still be held.` }];
  if (!holder || now - holder.since < heldMs) return [];
  const by = nameInMetadata(holder.metadata);
  const held = `${name} has been held for ${lasting(now - holder.since)}${by ? ` by ${by}` : ""}`;
  const text = `${held}; ${waiting || "nobody"} ${waiting > 1 ? "wait" : "waits"} for it.`;
  return [
    { key, occurrence: isAlone ? undefined : holder.fence, rule: "held", name, since: holder.since, text },
  ];
}

function waitedTooLong(lock: SeenLock, now: number, waitedMs: number, isReported: IsReported): Finding[] {
  const { name, waitingSince: since } = lock;
  const waiting = liveWaiters(lock);
  const key = `waited ${name}`;
  if (since === undefined || now - since < (isReported(key) ? waitedMs / 2 : waitedMs)) return [];
  const text = `${waiting} ${waiting === 1 ? "waits" : "wait"} for ${name}, the first for ${lasting(now - since)}.`;
  return [{ key, occurrence: lock.joinedAt, rule: "waited", name, since, text }];
}

export function lossProblem(event: LockEventBody): Finding {
  const { id, at: since, name, type, actor, actorLabel = actor, holderName, reason } = event;
  const owner = holderName ?? actorLabel;
  const text =
    type === "broken"
      ? `${name}: ${actorLabel} broke the lock${holderName ? ` of ${holderName}` : ""}${reason === undefined ? "" : ` (${reason})`}.`
      : `${name}: the lease of ${owner} ${type === "expired" ? "expired while its holder was active" : "was lost"}.`;
  return { key: `loss ${id}`, rule: "loss", name, since, text };
}

function lasting(ms: number): string {
  const minutes = Math.floor(ms / 60_000);
  if (minutes < 120) return `${minutes} min`;
  const hours = Math.floor(minutes / 60);
  return hours < 48 ? `${hours} h` : `${Math.floor(hours / 24)} days`;
}
