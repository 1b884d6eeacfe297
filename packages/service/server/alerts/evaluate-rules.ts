import type { LockEventBody } from "../../protocol/index.ts";
import { isElectionLock, type LockSnapshot, mayHideOlderHolder } from "../inventory/lock-snapshot.ts";
import { hasFailed, type JobSnapshot } from "../inventory/read-jobs.ts";
import type { AlertsOptions } from "../options/alerts.ts";
import {
  type AlertRule,
  type Finding,
  jobProblem,
  jobProblemKey,
  longHoldKey,
  longHoldProblem,
  longWaitKey,
  longWaitProblem,
} from "./describe-problems.ts";

/**
 * The only place that decides when alerts open and resolve. Both require evidence; otherwise an alert is unchanged.
 *
 *       opens when                                 resolves when
 * job   it's overdue, or has failed or             it has since succeeded and has no current problem
 *       crashed since its last success
 * hold  the oldest holder has held for heldMs      that holder is gone and no other has held that long
 * wait  a live waiter has waited for waitedMs      none has waited half that long, so a slow queue alerts once
 */

export interface CheckResult {
  readonly startedAt: number;
  readonly now: number;
  readonly locks: readonly LockSnapshot[];
  readonly jobs: readonly JobSnapshot[];
  readonly tenant: string | undefined;
  readonly losses: readonly LockEventBody[];
  /** Whether all locks and all jobs were read. If not, a missing one may still exist. */
  readonly complete: { readonly locks: boolean; readonly jobs: boolean };
}

export type OpenProblem = Pick<Finding, "key" | "rule" | "since">;

/**
 * `unwatched` means the problem is no longer monitored, because its job is gone or its rule is disabled. It doesn't
 * count as resolved.
 */
export type ProblemState = "open" | "resolved" | "unwatched";

export const DEFAULT_HELD_MS = 3_600_000;
export const DEFAULT_WAITED_MS = 300_000;
/** Tolerance for database latency, which makes a holder's `since` vary between reads. */
const SAME_HOLDER_TOLERANCE_MS = 1000;

/** Returns all problems that warrant an alert, including those already reported. */
export function findProblems({ now, locks, jobs }: CheckResult, options: AlertsOptions): Finding[] {
  const { heldMs = DEFAULT_HELD_MS, waitedMs = DEFAULT_WAITED_MS } = options;
  const problems: Finding[] = [];
  for (const job of jobs) {
    const rule = findViolatedRule(job, options);
    if (rule) problems.push(jobProblem(rule, job, now));
  }
  for (const lock of locks.filter((candidateLock) => !isElectionLock(candidateLock))) {
    const { holder, waitingSince } = lock;
    if (heldMs !== false && holder && now - holder.since >= heldMs)
      problems.push(longHoldProblem(lock, holder.since, now));
    if (waitedMs !== false && waitingSince !== undefined && now - waitingSince >= waitedMs)
      problems.push(longWaitProblem(lock, waitingSince, now));
  }
  return problems;
}

function findViolatedRule(
  job: JobSnapshot,
  { failed = true, overdue = true }: AlertsOptions,
): AlertRule | undefined {
  if (overdue && job.overdue) return "overdue";
  return failed && hasFailed(job) ? "failed" : undefined;
}

export function findProblemStates(
  openProblems: readonly OpenProblem[],
  check: CheckResult,
  options: AlertsOptions,
): Map<string, ProblemState> {
  if (openProblems.length === 0) return new Map();
  const jobs = new Map(check.jobs.map((job) => [jobProblemKey(job), job]));
  const locks = new Map<string, LockSnapshot>();
  for (const lock of check.locks) locks.set(longHoldKey(lock), lock).set(longWaitKey(lock), lock);
  const findState = (problem: OpenProblem) =>
    problem.rule === "failed" || problem.rule === "overdue"
      ? findJobState(problem, jobs.get(problem.key), check, options)
      : findLockState(problem, locks.get(problem.key), check, options);
  return new Map(openProblems.map((problem) => [problem.key, findState(problem)]));
}

function findJobState(
  { since }: OpenProblem,
  job: JobSnapshot | undefined,
  { complete }: CheckResult,
  options: AlertsOptions,
): ProblemState {
  if (!job) return complete.jobs ? "unwatched" : "open";
  const hasSucceeded = (job.lastSucceededAt ?? 0) > since;
  return hasSucceeded && !findViolatedRule(job, options) ? "resolved" : "open";
}

function findLockState(
  { rule, since }: OpenProblem,
  lock: LockSnapshot | undefined,
  { now, complete }: CheckResult,
  { heldMs = DEFAULT_HELD_MS, waitedMs = DEFAULT_WAITED_MS }: AlertsOptions,
): ProblemState {
  const thresholdMs = rule === "held" ? heldMs : waitedMs;
  if (thresholdMs === false) return "unwatched";
  if (!lock) return complete.locks ? "resolved" : "open";
  if (rule === "waited") return now - (lock.waitingSince ?? now) >= thresholdMs / 2 ? "open" : "resolved";
  if (mayHideOlderHolder(lock)) return "open";
  const heldSince = lock.holder?.since ?? Infinity;
  return heldSince <= since + SAME_HOLDER_TOLERANCE_MS || now - heldSince >= thresholdMs
    ? "open"
    : "resolved";
}
