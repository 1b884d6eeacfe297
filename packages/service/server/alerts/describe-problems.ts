import prettyMs from "pretty-ms";
import type { LockEventBody } from "../../protocol/index.ts";
import { displayNameFromMetadata } from "../../protocol/shared-types.ts";
import { countLiveWaiters, type LockSnapshot } from "../inventory/lock-snapshot.ts";
import type { JobSnapshot } from "../inventory/read-jobs.ts";

// Keys and message text for problems. evaluate-rules.ts decides what counts as a problem.

export type AlertRule = "failed" | "overdue" | "held" | "waited" | "loss";

export interface DetectedProblem {
  /**
   * Identifies the problem for as long as it lasts. A hold's key is based on its fencing token. A queue's or job's key
   * is based on its name.
   */
  readonly key: string;
  /** Distinguishes this problem from a later one with the same key. Unlike `since`, it's stable across checks. */
  readonly occurrence?: number | undefined;
  readonly rule: AlertRule;
  readonly name: string;
  /** Milliseconds since the epoch. */
  readonly since: number;
  /** How many leases a loss stands for. Default: 1. */
  readonly leaseCount?: number | undefined;
  readonly text: string;
}

export function jobAlertKey({ job }: JobSnapshot): string {
  return `job ${job}`;
}

/** All holders of a shared lock share one alert. */
export function longHoldAlertKey({ name, kind, holder }: LockSnapshot): string {
  return kind === "mutex" ? `held ${name} ${holder?.fence ?? holder?.hash}` : `held ${name}`;
}

export function longWaitAlertKey({ name }: LockSnapshot): string {
  return `waited ${name}`;
}

export function jobProblem(rule: AlertRule, jobSnapshot: JobSnapshot, now: number): DetectedProblem {
  const { job, state, error, lastSucceededAt, startedAt } = jobSnapshot;
  const lastSuccessText = lastSucceededAt === null ? "never" : `${formatDuration(now - lastSucceededAt)} ago`;
  const errorText = error ? ` (${error})` : "";
  const overdueText = state === "running" ? "is overdue and still running" : "is overdue";
  const text =
    rule === "failed"
      ? `The job ${job} has failed${errorText}; last success: ${lastSuccessText}.`
      : `The job ${job} ${overdueText}; last success: ${lastSuccessText}${errorText && `; its latest run failed${errorText}`}.`;
  const since = lastSucceededAt ?? startedAt ?? 0;
  return { key: jobAlertKey(jobSnapshot), occurrence: since, rule, name: job, since, text };
}

export function longHoldProblem(lock: LockSnapshot, since: number, now: number): DetectedProblem {
  const { name, kind, holder } = lock;
  const waiterCount = countLiveWaiters(lock);
  const holderName = displayNameFromMetadata(holder?.metadata);
  const heldText = `${name} has been held for ${formatDuration(now - since)}${holderName ? ` by ${holderName}` : ""}`;
  const text = `${heldText}; ${waiterCount || "no"} ${waiterCount > 1 ? "callers are" : "caller is"} waiting for it.`;
  const occurrence = kind === "mutex" ? undefined : holder?.fence;
  return { key: longHoldAlertKey(lock), occurrence, rule: "held", name, since, text };
}

export function longWaitProblem(lock: LockSnapshot, since: number, now: number): DetectedProblem {
  const { name, joinedAt } = lock;
  const waiterCount = countLiveWaiters(lock);
  const text = `${waiterCount} ${waiterCount === 1 ? "waiter" : "waiters"} for ${name}; longest wait: ${formatDuration(now - since)}.`;
  return { key: longWaitAlertKey(lock), occurrence: joinedAt, rule: "waited", name, since, text };
}

export function lostLeaseProblem(event: LockEventBody): DetectedProblem {
  const { id, at: since, name, type, actor, actorLabel = actor, holderName, reason, leaseCount } = event;
  const heldBy = leaseCount ? `${leaseCount} holders` : holderName;
  const subject = leaseCount ? `${leaseCount} leases` : `${holderName ?? actorLabel}'s lease`;
  const [lost, expired] = leaseCount
    ? ["were lost", "expired while their holders were active"]
    : ["was lost", "expired while its holder was active"];
  const text =
    type === "broken"
      ? `${name}: ${actorLabel} force-released the lock${heldBy ? ` held by ${heldBy}` : ""}${reason === undefined ? "" : ` (${reason})`}.`
      : `${name}: ${subject} ${type === "expired" ? expired : lost}.`;
  return { key: `loss ${id}`, rule: "loss", name, since, leaseCount, text };
}

function formatDuration(ms: number): string {
  return prettyMs(Math.max(0, ms), { unitCount: 2, secondsDecimalDigits: 0, hideYear: true });
}
