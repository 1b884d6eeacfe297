import { detectCrossSlot, hasOneSlot } from "../../core/commands/cluster-slots.ts";
import type { RunOptions } from "../../core/index.ts";
import { beginWithAcquire, finishWithRelease } from "../../runs/attempt/piggyback-on-lock.ts";
import { attemptFields, type SendFinish } from "../../runs/attempt/record-outcome.ts";
import { type StartSuccess, unknownStateError } from "../../runs/attempt/start-requests.ts";
import type { TaskPlan } from "../../runs/attempt/task-plan.ts";
import type { OwnDatabase, RunsClientContext } from "../../runs/client-context.ts";
import type { CombinedJobCommands, DeliveryStartReply } from "../../runs/commands/piggyback-job-commands.ts";
import type { BeginAsk } from "../../runs/commands/task-commands.ts";
import { isUnsupportedCommand } from "./legacy.ts";
import { type JobRequests, needsLock, separateRequests } from "./separate-lock-requests.ts";

/**
 * Sends `begin` in the same request as `acquire`, and `finish` in the same request as `release`. When the call waits
 * for the lock or retries, each step is still a separate request.
 */
export function combinedRequests(
  context: RunsClientContext,
  database: OwnDatabase,
  commands: CombinedJobCommands,
  plan: TaskPlan,
): JobRequests {
  const fallbackRequests = separateRequests(context, plan);
  // A per-occurrence lock is in a different cluster slot from the job's records.
  if (plan.params.lock === "task" && !hasOneSlot(database.store)) return fallbackRequests;
  // A `begin` command consumes an attempt even if its response is lost. If only one attempt is allowed, use separate
  // requests so that `begin` isn't sent until the store has responded to an earlier request.
  if (plan.params.attempts === 1) return fallbackRequests;
  let canCombine = true;

  /**
   * Switches to separate requests if the error means that the store needs them. Such an error leaves the store
   * unchanged.
   */
  function stopCombining(error: unknown): void {
    if (!isUnsupportedCommand(error) && !detectCrossSlot(database.store, error)) throw error;
    canCombine = false;
  }

  async function arrive(isFinal: boolean): ReturnType<JobRequests["arrive"]> {
    const request = { ...fallbackRequests.buildRequest(isFinal), wouldQueue: plan.waits.busy };
    const { lease, work: beginReply } = await beginWithAcquire<DeliveryStartReply | null>(
      context,
      database,
      plan,
      {
        retryWindow: fallbackRequests.retryOptions(),
        send: (...acquireArgs) =>
          commands.acquireAndBegin(request, ...acquireArgs).catch((error: unknown) => {
            stopCombining(error);
            return { lock: "skipped", work: null };
          }),
        withdrawStart: (options) => commands.withdrawStart(request, options),
      },
    );
    if (!beginReply) return fallbackRequests.arrive(isFinal);
    if (!lease) {
      if (beginReply.state === "began") throw unknownStateError();
      return needsLock(beginReply) ? { lease } : beginReply;
    }
    // The attempt has already begun, so `send` only adds the job to the job list. That write is deferred to `send` so
    // that it happens while the lease is being renewed.
    const send = async (beginRequest: BeginAsk, options: RunOptions) => {
      if (beginReply.isUnlisted) await commands.listJob?.(beginRequest, options);
      return beginReply;
    };
    return { lease, combinedBegin: { isFinal, send } };
  }

  function combinedFinish({ lease, finish: finishSeparately }: StartSuccess, round: number): SendFinish {
    const attemptIdentity = attemptFields(context, plan, lease.fence, round);
    return async (record, options, beforeRelease) => {
      // If a retry may follow, send `finish` without releasing the lock, because the retry needs the lease.
      const mayRetry = record.state !== "succeeded" && plan.backoff !== undefined;
      if (mayRetry || !canCombine) return finishSeparately(record, options);
      const finish = finishWithRelease(lease, finishSeparately, async (finishFields, ...releaseArgs) => {
        const reply = await commands.finishAndRelease(
          { ...attemptIdentity, ...finishFields },
          ...releaseArgs,
        );
        // Emit `run-ended` before the release event, the same order as when finish and release are two requests.
        beforeRelease?.(reply.work);
        return reply;
      });
      return finish(record, options).catch((error: unknown) => {
        stopCombining(error);
        return finishSeparately(record, options);
      });
    };
  }

  return {
    ...fallbackRequests,
    arrive,
    async begin(lease, round, ...rest) {
      const startResult = await fallbackRequests.begin(lease, round, ...rest);
      return startResult.state === "began"
        ? { ...startResult, finish: combinedFinish(startResult, round) }
        : startResult;
    },
  };
}
