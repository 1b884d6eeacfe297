import type { LockEventBody } from "../../protocol/index.ts";
import { isElectionLock, isOldestHolderUnknown, type LockSnapshot } from "../inventory/lock-snapshot.ts";
import { hasFailed, type JobSnapshot } from "../inventory/read-jobs.ts";
import type { AlertsOptions } from "../options/alerts.ts";
import {
  type AlertRule,
  type DetectedProblem,
  jobAlertKey,
  jobProblem,
  longHoldAlertKey,
  longHoldProblem,
  longWaitAlertKey,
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

export interface AlertCheckResult {
  readonly startedAt: number;
  readonly now: number;
  readonly locks: readonly LockSnapshot[];
  readonly jobs: readonly JobSnapshot[];
  readonly tenant: string | undefined;
  readonly losses: readonly LockEventBody[];
  /** Whether all locks and all jobs were read. If not, a missing one may still exist. */
  readonly complete: { readonly locks: boolean; readonly jobs: boolean };
}

export type OpenProblem = Pick<DetectedProblem, "key" | "rule" | "since">;

/**
 * `unwatched` means the problem is no longer monitored, because its job is gone or its rule is disabled. It doesn't
 * count as resolved.
 */
export type ProblemState = "open" | "resolved" | "unwatched";

export const DEFAULT_HOLD_THRESHOLD_MS = 3_600_000;
export const DEFAULT_WAIT_THRESHOLD_MS = 300_000;
/** Tolerance for database latency, which makes a holder's `since` vary between reads. */
const SAME_HOLDER_TOLERANCE_MS = 1000;

/** Returns all problems that warrant an alert, including those already reported. */
export function findProblems(
  { now, locks, jobs }: AlertCheckResult,
  options: AlertsOptions,
): DetectedProblem[] {
  const { heldMs = DEFAULT_HOLD_THRESHOLD_MS, waitedMs = DEFAULT_WAIT_THRESHOLD_MS } = options;
  const problems: DetectedProblem[] = [];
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
  checkResult: AlertCheckResult,
  options: AlertsOptions,
): Map<string, ProblemState> {
  if (openProblems.length === 0) return new Map();
  const jobs = new Map(checkResult.jobs.map((job) => [jobAlertKey(job), job]));
  const locks = new Map<string, LockSnapshot>();
  for (const lock of checkResult.locks)
    locks.set(longHoldAlertKey(lock), lock).set(longWaitAlertKey(lock), lock);
  const findProblemState = (problem: OpenProblem) =>
    problem.rule === "failed" || problem.rule === "overdue"
      ? findJobProblemState(problem, jobs.get(problem.key), checkResult, options)
      : findLockProblemState(problem, locks.get(problem.key), checkResult, options);
  return new Map(openProblems.map((problem) => [problem.key, findProblemState(problem)]));
}

function findJobProblemState(
  { since }: OpenProblem,
  job: JobSnapshot | undefined,
  { complete }: AlertCheckResult,
  options: AlertsOptions,
): ProblemState {
  if (!job) return complete.jobs ? "unwatched" : "open";
  const hasSucceeded = (job.lastSucceededAt ?? 0) > since;
  return hasSucceeded && !findViolatedRule(job, options) ? "resolved" : "open";
}

function findLockProblemState(
  { rule, since }: OpenProblem,
  lock: LockSnapshot | undefined,
  { now, complete }: AlertCheckResult,
  { heldMs = DEFAULT_HOLD_THRESHOLD_MS, waitedMs = DEFAULT_WAIT_THRESHOLD_MS }: AlertsOptions,
): ProblemState {
  const thresholdMs = rule === "held" ? heldMs : waitedMs;
  if (thresholdMs === false) return "unwatched";
  if (!lock) return complete.locks ? "resolved" : "open";
  if (rule === "waited") return now - (lock.waitingSince ?? now) >= thresholdMs / 2 ? "open" : "resolved";
  if (isOldestHolderUnknown(lock)) return "open";
  const heldSince = lock.holder?.since ?? Infinity;
  return heldSince <= since + SAME_HOLDER_TOLERANCE_MS || now - heldSince >= thresholdMs
    ? "open"
    : "resolved";
}
