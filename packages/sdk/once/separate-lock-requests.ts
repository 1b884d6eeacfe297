import { hasCode } from "../core/errors.ts";
import { type Lease, LockTimeoutError } from "../core/index.ts";
import { releaseAfterCallback } from "../core/lease/held-lease.ts";
import {
  createStartRequests,
  leaseOptions,
  type StartRejection,
  unknownStateError,
} from "../runs/attempt/start-requests.ts";
import type { TaskContext } from "../runs/client-context.ts";
import type { TaskRecord } from "../runs/commands/task-commands.ts";
import { fingerprintsDiffer } from "../runs/limits-and-validation.ts";
import type { FailedReply, SucceededReply } from "./commands/combined-lock-commands.ts";
import type { OncePlan } from "./options.ts";
import { toSucceededReply } from "./peek-and-forget.ts";
import type { StartResult, TryStartAttempt } from "./start-result-types.ts";

/** Maximum requests per try: check the key, read the record, and acquire. */
export const SEPARATE_REQUESTS_PER_TRY = 3;

/** Sends one request per step when commands can't piggyback on lock requests (lock service or quorum). */
export function createSeparateStart(context: TaskContext, plan: OncePlan): TryStartAttempt {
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
    let startResult: StartResult | undefined;
    try {
      // The awaited attempt may have finished and released the lock just after the last read.
      const sharedOutcome =
        awaitedAttempt > 0 ? findSharedOutcome(plan, await readRecord(), awaitedAttempt) : undefined;
      if (sharedOutcome) return sharedOutcome;
      const reply = await requests.begin(lease, 1, false);
      startResult = reply.state === "began" ? reply : toStartResult(reply);
      return startResult;
    } finally {
      if (startResult?.state !== "began") await releaseAfterCallback(lease);
    }
  }

  return async (awaitedAttempt) => {
    const precheckReply = await requests.precheck();
    if (precheckReply.state !== "running" && precheckReply.state !== "busy")
      return toStartResult(precheckReply);
    const isRunning = precheckReply.state === "running";
    const needsRecord = plan.acceptsSharedOutcome && !plan.skipsIfRunning;
    // If the key looks free, don't read the record yet, which saves a request. It's read below if the lock turns out to
    // be held.
    const readsRecordFirst = needsRecord && (plan.shareFailure || isRunning || awaitedAttempt > 0);
    let record = readsRecordFirst ? await readRecord() : null;
    const sharedOutcome = findSharedOutcome(plan, record, awaitedAttempt);
    if (sharedOutcome) return sharedOutcome;
    const options = { ...leaseOptions(plan, requests.retryOptions()), waitMs: 0 };
    const leaseOrTimeout = await locks.acquire(plan.lockName, options).catch(catchLockTimeout);
    if (!(leaseOrTimeout instanceof LockTimeoutError)) return beginWithLease(leaseOrTimeout, awaitedAttempt);
    if (needsRecord && !readsRecordFirst) record = await readRecord();
    const attempt = (record?.attempt ?? 0) + (record?.state === "running" ? 0 : 1);
    return {
      state: "busy",
      attempt,
      isRunning,
      freeInMs: leaseOrTimeout.freeInMs,
      heldForMs: leaseOrTimeout.heldForMs,
    };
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
    return isForThisCall ? toSucceededReply(record, once) : undefined;
  }
  if (!plan.shareFailure || error === null || state === "succeeded") return undefined;
  const hasFailed = state === "running" ? attempt > awaitedAttempt : attempt >= awaitedAttempt;
  return hasFailed ? { state: "failed", error, details: record.result } : undefined;
}

function toStartResult(rejection: StartRejection): StartResult {
  if (rejection.state === "succeeded") return rejection;
  if (rejection.state === "mismatch" || rejection.state === "stale") return { state: rejection.state };
  throw unknownStateError();
}
