import {
  type PiggybackAcquireResult,
  releaseWithPiggyback,
  type SendPiggybackAcquire,
  supportsPiggyback,
  tryAcquireWithPiggyback,
} from "../../core/calls/piggyback-on-lock-requests.ts";
import type { ReleaseArguments } from "../../core/commands/piggyback-scripts.ts";
import { hasCode } from "../../core/errors.ts";
import type { Lease, RunOptions } from "../../core/index.ts";
import { isWorkerd } from "../../core/request-scope.ts";
import type { OwnDatabase, TaskContext } from "../client-context.ts";
import type { FinishAndReleaseReply } from "../commands/piggyback-task-commands.ts";
import { withResolvers } from "../promise-with-resolvers.ts";
import {
  type OutcomeRecord,
  type SendFinish,
  withdrawAttempt,
  withdrawWithBackoff,
} from "./record-outcome.ts";
import { buildLeaseOptions } from "./send-begin-requests.ts";
import type { TaskPlan } from "./task-plan.ts";

// Runs a `once` or job attempt in two requests, piggybacking its start on the acquire and its end on the release.

/**
 * Returns the database if its locks support piggybacking. Other clients send one request per step
 * (`send-begin-requests.ts`).
 */
export function findPiggybackDatabase({ database }: TaskContext): OwnDatabase | undefined {
  return database && supportsPiggyback(database.locks) ? database : undefined;
}

interface CombinedStartOptions<Reply> {
  /** How long to keep retrying during an outage. */
  readonly retryWindow: RunOptions;
  readonly send: SendPiggybackAcquire<Reply>;
  readonly withdrawStart: (options: RunOptions) => Promise<unknown>;
}

/** Doesn't wait for the task's lock. */
export async function beginWithAcquire<Reply>(
  taskContext: TaskContext,
  { locks }: OwnDatabase,
  taskPlan: TaskPlan,
  { retryWindow, send, withdrawStart }: CombinedStartOptions<Reply>,
): Promise<PiggybackAcquireResult<Reply>> {
  const hasRequestLimit =
    "job" in taskPlan.params.task && (isWorkerd() || Number.isFinite(taskPlan.budget.waiting));
  const cancelDecision = withResolvers<boolean>();
  let wasStartSent = false;
  const sendAndMarkSent: SendPiggybackAcquire<Reply> = (...acquireArgs) => {
    wasStartSent = true;
    return send(...acquireArgs);
  };
  try {
    const options = buildLeaseOptions(taskPlan, retryWindow);
    const acquireResult = await tryAcquireWithPiggyback(
      locks,
      taskPlan.lockName,
      options,
      sendAndMarkSent,
      hasRequestLimit ? cancelDecision.promise : undefined,
    );
    cancelDecision.resolve(true);
    return acquireResult;
  } catch (error) {
    // The store may have started the attempt despite the error. Withdraw it, or the next call would mistake it for a
    // crash.
    if (wasStartSent && hasRequestLimit && hasCode(error, "unavailable")) {
      taskContext.background(
        withdrawWithBackoff(taskContext.clock, taskPlan.ttlMs, withdrawStart).then(cancelDecision.resolve),
      );
    } else {
      if (wasStartSent) withdrawAttempt(taskContext, withdrawStart);
      cancelDecision.resolve(true);
    }
    throw error;
  }
}

export function finishWithRelease(
  lease: Lease,
  finishSeparately: SendFinish,
  send: (outcomeRecord: OutcomeRecord, ...releaseArgs: ReleaseArguments) => Promise<FinishAndReleaseReply>,
): SendFinish {
  return (outcomeRecord, options) => {
    if (outcomeRecord.state === "withdrawn" || lease.remainingMs() === 0)
      return finishSeparately(outcomeRecord, options);
    return releaseWithPiggyback(lease, (...releaseArgs) => send(outcomeRecord, ...releaseArgs));
  };
}
