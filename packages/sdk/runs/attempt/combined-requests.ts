import {
  type LeaseWithWork,
  releaseWith,
  type SendAcquireWithWork,
  supportsWork,
  tryAcquireWith,
} from "../../core/calls/piggyback.ts";
import type { ReleaseArguments } from "../../core/commands/piggyback.ts";
import { hasCode } from "../../core/errors.ts";
import type { Lease, RunOptions } from "../../core/index.ts";
import { isWorkerd } from "../../core/request-scope.ts";
import type { FinishedWithRelease } from "../commands/combined-commands.ts";
import type { OwnDatabase, TaskContext } from "../context.ts";
import { withResolvers } from "../with-resolvers.ts";
import type { Plan } from "./plan.ts";
import { type EndRecord, type Finish, withdraw, withdrawWithBackoff } from "./record.ts";
import { leaseOptions } from "./start.ts";

// Runs a `once` or job attempt in two requests, piggybacking its start on the acquire and its end on the release.

/** Returns the database if its locks support piggybacking. Other clients send one request per step (`start.ts`). */
export function combinedDatabase({ database }: TaskContext): OwnDatabase | undefined {
  return database && supportsWork(database.locks) ? database : undefined;
}

interface CombinedStart<Reply> {
  /** How long to keep retrying during an outage. */
  readonly retryWindow: RunOptions;
  readonly send: SendAcquireWithWork<Reply>;
  readonly withdrawStart: (options: RunOptions) => Promise<unknown>;
}

/** Doesn't wait for the task's lock. */
export async function beginWithAcquire<Reply>(
  context: TaskContext,
  { locks }: OwnDatabase,
  plan: Plan,
  { retryWindow, send, withdrawStart }: CombinedStart<Reply>,
): Promise<LeaseWithWork<Reply>> {
  const hasRequestLimit = "job" in plan.params.task && (isWorkerd() || Number.isFinite(plan.budget.waiting));
  const mayCancel = withResolvers<boolean>();
  let wasSent = false;
  const trackedSend: SendAcquireWithWork<Reply> = (...acquireArgs) => {
    wasSent = true;
    return send(...acquireArgs);
  };
  try {
    const options = leaseOptions(plan, retryWindow);
    const acquired = await tryAcquireWith(
      locks,
      plan.lockName,
      options,
      trackedSend,
      hasRequestLimit ? mayCancel.promise : undefined,
    );
    mayCancel.resolve(true);
    return acquired;
  } catch (error) {
    // The store may have started the attempt despite the error. Withdraw it, or the next call would mistake it for a
    // crash.
    if (wasSent && hasRequestLimit && hasCode(error, "unavailable")) {
      context.background(
        withdrawWithBackoff(context.clock, plan.ttlMs, withdrawStart).then(mayCancel.resolve),
      );
    } else {
      if (wasSent) withdraw(context, withdrawStart);
      mayCancel.resolve(true);
    }
    throw error;
  }
}

export function finishWithRelease(
  lease: Lease,
  finishSeparately: Finish,
  send: (record: EndRecord, ...releaseArgs: ReleaseArguments) => Promise<FinishedWithRelease>,
): Finish {
  return (record, options) => {
    if (record.state === "withdrawn" || lease.remainingMs() === 0) return finishSeparately(record, options);
    return releaseWith(lease, (...releaseArgs) => send(record, ...releaseArgs));
  };
}
