import { hasCode } from "../core/errors.ts";
import { type Lease, LockTimeoutError } from "../core/index.ts";
import { releaseAfterCallback } from "../core/lease/held-lease.ts";
import {
  buildLeaseOptions,
  createStartRequests,
  type StartRejection,
  unknownStateError,
} from "../runs/attempt/send-begin-requests.ts";
import type { TaskContext } from "../runs/client-context.ts";
import type { TaskRecord } from "../runs/commands/task-commands.ts";
import { fingerprintsDiffer } from "../runs/limits-and-validation.ts";
import type { FailedReply, SucceededReply } from "./commands/piggyback-on-lock-requests.ts";
import type { OncePlan } from "./options.ts";
import { toSucceededReply } from "./peek-and-forget.ts";
import type { StartResult, TryStartAttempt } from "./start-result-types.ts";

/** Maximum requests per try: check the key, read the record, and acquire. */
export const SEPARATE_REQUESTS_PER_TRY = 3;

/** Sends one request per step when commands can't piggyback on lock requests (lock service or quorum). */
export function createSeparateStart(taskContext: TaskContext, oncePlan: OncePlan): TryStartAttempt {
  const { commands, locks, host } = taskContext;
  const startRequests = createStartRequests(taskContext, oncePlan);

  async function readKeyRecord(): Promise<TaskRecord | null> {
    try {
      const { records } = await commands.look(
        { tasks: [oncePlan.params.task], results: true },
        { ...startRequests.retryOptions(), signal: oncePlan.signal },
      );
      return records[0] ?? null;
    } catch (error) {
      // The service API key may lack read permission. Without the record, this call misses any shared result and runs
      // the function itself, which is allowed unless `shareFailure` is set.
      if (!oncePlan.shareFailure && hasCode(error, "unauthorized")) return null;
      throw error;
    }
  }

  async function beginWithLease(lease: Lease, awaitedAttemptNumber: number): Promise<StartResult> {
    let startResult: StartResult | undefined;
    try {
      // The awaited attempt may have finished and released the lock just after the last read.
      const sharedOutcome =
        awaitedAttemptNumber > 0
          ? findSharedOutcome(oncePlan, await readKeyRecord(), awaitedAttemptNumber)
          : undefined;
      if (sharedOutcome) return sharedOutcome;
      const reply = await startRequests.begin(lease, 1, false);
      startResult = reply.state === "began" ? reply : toStartResult(reply);
      return startResult;
    } finally {
      if (startResult?.state !== "began") await releaseAfterCallback(lease);
    }
  }

  return async (awaitedAttemptNumber) => {
    const precheckReply = await startRequests.precheck();
    if (precheckReply.state !== "running" && precheckReply.state !== "busy")
      return toStartResult(precheckReply);
    const isRunning = precheckReply.state === "running";
    const needsKeyRecord = oncePlan.acceptsSharedOutcome && !oncePlan.skipsIfRunning;
    // If the key looks free, don't read the record yet, which saves a request. It's read below if the lock turns out to
    // be held.
    const readsBeforeAcquiring =
      needsKeyRecord && (oncePlan.shareFailure || isRunning || awaitedAttemptNumber > 0);
    let keyRecord = readsBeforeAcquiring ? await readKeyRecord() : null;
    const sharedOutcome = findSharedOutcome(oncePlan, keyRecord, awaitedAttemptNumber);
    if (sharedOutcome) return sharedOutcome;
    const options = { ...buildLeaseOptions(oncePlan, startRequests.retryOptions(), host), waitMs: 0 };
    const leaseOrTimeout = await locks.acquire(oncePlan.lockName, options).catch(catchLockTimeout);
    if (!(leaseOrTimeout instanceof LockTimeoutError))
      return beginWithLease(leaseOrTimeout, awaitedAttemptNumber);
    if (needsKeyRecord && !readsBeforeAcquiring) keyRecord = await readKeyRecord();
    const attempt = (keyRecord?.attempt ?? 0) + (keyRecord?.state === "running" ? 0 : 1);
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
  oncePlan: OncePlan,
  keyRecord: TaskRecord | null,
  awaitedAttemptNumber: number,
): SucceededReply | FailedReply | undefined {
  if (!keyRecord || awaitedAttemptNumber === 0) return undefined;
  const { state, attempt, error, once } = keyRecord;
  if (once?.shared) {
    const { shared } = once;
    const isForThisCall =
      shared.attempt >= awaitedAttemptNumber &&
      !fingerprintsDiffer(shared.fingerprint, oncePlan.params.fingerprint);
    return isForThisCall ? toSucceededReply(keyRecord, once) : undefined;
  }
  if (!oncePlan.shareFailure || error === null || state === "succeeded") return undefined;
  const hasFailed = state === "running" ? attempt > awaitedAttemptNumber : attempt >= awaitedAttemptNumber;
  return hasFailed ? { state: "failed", error, details: keyRecord.result } : undefined;
}

function toStartResult(rejection: StartRejection): StartResult {
  if (rejection.state === "succeeded") return rejection;
  if (rejection.state === "mismatch" || rejection.state === "stale") return { state: rejection.state };
  throw unknownStateError();
}
