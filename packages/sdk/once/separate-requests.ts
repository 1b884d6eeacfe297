import { hasCode } from "../core/errors.ts";
import { type Lease, LockTimeoutError } from "../core/index.ts";
import { releaseAfterCallback } from "../core/lease/held-lease.ts";
import {
  createStartRequests,
  leaseOptions,
  type StartRejection,
  unknownStateError,
} from "../runs/attempt/start.ts";
import type { TaskRecord } from "../runs/commands/task-commands.ts";
import type { TaskContext } from "../runs/context.ts";
import { fingerprintsDiffer } from "../runs/validate.ts";
import type { FailedReply, SucceededReply } from "./commands/once-commands.ts";
import type { OncePlan } from "./options.ts";
import { asSucceeded } from "./peek-and-forget.ts";
import type { StartResult, TryStart } from "./requests.ts";

/** Maximum requests per try: check the key, read the record, and acquire. */
export const SEPARATE_REQUESTS_PER_TRY = 3;

/** Sends one request per step when commands can't piggyback on lock requests (lock service or quorum). */
export function startSeparately(context: TaskContext, plan: OncePlan): TryStart {
  const { commands, locks } = context;
  const requests = createStartRequests(context, plan);

  async function readRecord(): Promise<TaskRecord | null> {
    try {
      const { records } = await commands.look(
        { tasks: [plan.params.task], results: true },
        { ...requests.retryOptions(), signal: plan.signal },
      );
      return records[0] ?? null;
    } catch (error) {
      // The service API key may lack read permission. Without the record, this call misses any shared result and runs
      // the function itself, which is allowed unless `shareFailure` is set.
      if (!plan.shareFailure && hasCode(error, "unauthorized")) return null;
      throw error;
    }
  }

  async function beginWithLease(lease: Lease, awaitedAttempt: number): Promise<StartResult> {
    let start: StartResult | undefined;
    try {
      // The awaited attempt may have finished and released the lock just after the last read.
      const shared =
        awaitedAttempt > 0 ? findSharedOutcome(plan, await readRecord(), awaitedAttempt) : undefined;
      if (shared) return shared;
      const reply = await requests.begin(lease, 1, false);
      start = reply.state === "began" ? reply : toFinalStart(reply);
      return start;
    } finally {
      if (start?.state !== "began") await releaseAfterCallback(lease);
    }
  }

  return async (awaitedAttempt) => {
    const precheck = await requests.precheck();
    if (precheck.state !== "running" && precheck.state !== "busy") return toFinalStart(precheck);
    const isRunning = precheck.state === "running";
    const needsRecord = plan.acceptsShared && !plan.skipsIfRunning;
    // If the key looks free, don't read the record yet, which saves a request. It's read below if the lock turns out to
    // be held.
    const readsFirst = needsRecord && (plan.shareFailure || isRunning || awaitedAttempt > 0);
    let record = readsFirst ? await readRecord() : null;
    const shared = findSharedOutcome(plan, record, awaitedAttempt);
    if (shared) return shared;
    const options = { ...leaseOptions(plan, requests.retryOptions()), waitMs: 0 };
    const lease = await locks.acquire(plan.lockName, options).catch(catchLockTimeout);
    if (!(lease instanceof LockTimeoutError)) return beginWithLease(lease, awaitedAttempt);
    if (needsRecord && !readsFirst) record = await readRecord();
    const attempt = (record?.attempt ?? 0) + (record?.state === "running" ? 0 : 1);
    return { state: "busy", attempt, isRunning, freeInMs: lease.freeInMs, heldForMs: lease.heldForMs };
  };
}

function catchLockTimeout(error: unknown): LockTimeoutError {
  if (error instanceof LockTimeoutError) return error;
  throw error;
}

/**
 * Finds the outcome that the awaited attempt, or a later one, shared with waiters. That outcome stays in the record
 * even after the next attempt starts.
 */
function findSharedOutcome(
  plan: OncePlan,
  record: TaskRecord | null,
  awaitedAttempt: number,
): SucceededReply | FailedReply | undefined {
  if (!record || awaitedAttempt === 0) return undefined;
  const { state, attempt, error, once } = record;
  if (once?.shared) {
    const { shared } = once;
    const isForThisCall =
      shared.attempt >= awaitedAttempt && !fingerprintsDiffer(shared.fingerprint, plan.params.fingerprint);
    return isForThisCall ? asSucceeded(record, once) : undefined;
  }
  if (!plan.shareFailure || error === null || state === "succeeded") return undefined;
  const hasFailed = state === "running" ? attempt > awaitedAttempt : attempt >= awaitedAttempt;
  return hasFailed ? { state: "failed", error, details: record.result } : undefined;
}

function toFinalStart(rejection: StartRejection): StartResult {
  if (rejection.state === "succeeded") return rejection;
  if (rejection.state === "mismatch" || rejection.state === "stale") return { state: rejection.state };
  throw unknownStateError();
}
