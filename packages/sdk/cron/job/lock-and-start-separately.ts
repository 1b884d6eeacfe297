import type { Lease } from "../../core/index.ts";
import {
  buildLeaseOptions,
  createStartRequests,
  type StartRejection,
  type StartRequests,
} from "../../runs/attempt/send-begin-requests.ts";
import type { TaskPlan } from "../../runs/attempt/task-plan.ts";
import type { RunsClientContext } from "../../runs/client-context.ts";
import type { DeliveryStartReply } from "../../runs/commands/piggyback-job-commands.ts";
import type { CronCommands } from "../../runs/commands/task-commands.ts";

export interface TryLockResult {
  /** `null` if the lock is busy. */
  readonly lease: Lease | null;
  /** Set if the first `begin` was combined with the acquire. `send` then just returns that response. */
  readonly combinedBegin?: { readonly isFinal: boolean; readonly send: CronCommands["begin"] };
}

export interface JobRequests extends StartRequests {
  /** Returns the reason there's nothing to do, or tries to acquire the lock. */
  arrive(isLastTry: boolean): Promise<(StartRejection & Pick<DeliveryStartReply, "holder">) | TryLockResult>;
  tryLock(): Promise<TryLockResult>;
}

/** Without `combinedRequests`, each step of a run is a separate request. */
export interface JobContext extends RunsClientContext {
  readonly combinedRequests?: (taskPlan: TaskPlan) => JobRequests;
}

/** Used when lock requests can't include job commands, as with the lock service or a quorum. */
export function createSeparateRequests(context: RunsClientContext, taskPlan: TaskPlan): JobRequests {
  const startRequests = createStartRequests(context, taskPlan);
  const tryLock = async () => ({
    lease: await context.locks.tryAcquire(
      taskPlan.lockName,
      buildLeaseOptions(taskPlan, startRequests.retryOptions()),
    ),
  });
  return {
    ...startRequests,
    tryLock,
    async arrive() {
      const precheckReply = await startRequests.precheck();
      return needsLockCheck(precheckReply) ? tryLock() : precheckReply;
    },
  };
}

/** A run recorded as running may have crashed, and only the lock reveals whether it's still alive. */
export function needsLockCheck({ state }: StartRejection): boolean {
  return state === "running" || state === "busy";
}
