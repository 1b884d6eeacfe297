import {
  type AcquireWork,
  carriesWork,
  releaseWith,
  type TakenWith,
  tryAcquireWith,
} from "../../core/calls/work.ts";
import type { ReleaseArguments } from "../../core/commands/work.ts";
import { hasCode } from "../../core/errors.ts";
import type { Lease, RunOptions } from "../../core/index.ts";
import { isWorkerd } from "../../core/request-scope.ts";
import type { FinishedWithRelease } from "../commands/carried-commands.ts";
import type { OwnDatabase, TaskContext } from "../context.ts";
import { withResolvers } from "../with-resolvers.ts";
import type { Plan } from "./plan.ts";
import { type EndRecord, type Finish, withdraw, withdrawSparingly } from "./record.ts";
import { leaseOptions } from "./start.ts";

// Runs a `once` or job attempt in two requests, piggybacking its start on the acquire and its end on the release.

/** Returns the database if its locks support piggybacking. Other clients send one request per step (`start.ts`). */
export function carryingDatabase({ database }: TaskContext): OwnDatabase | undefined {
  return database && carriesWork(database.locks) ? database : undefined;
}

interface CarriedStart<Reply> {
  /** How long to keep retrying during an outage. */
  readonly patience: RunOptions;
  readonly send: AcquireWork<Reply>;
  readonly withdrawStart: (options: RunOptions) => Promise<unknown>;
}

/** Tries to acquire the task's lock and start an attempt in one request. Doesn't wait. */
export async function beginWithGrant<Reply>(
  context: TaskContext,
  { locks }: OwnDatabase,
  plan: Plan,
  { patience, send, withdrawStart }: CarriedStart<Reply>,
): Promise<TakenWith<Reply>> {
  const isSparing = "job" in plan.ask.task && (isWorkerd() || Number.isFinite(plan.budget.waiting));
  const mayCancel = withResolvers<boolean>();
  let wasSent = false;
  const noteAndSend: AcquireWork<Reply> = (...acquire) => {
    wasSent = true;
    return send(...acquire);
  };
  try {
    const options = leaseOptions(plan, patience);
    const taken = await tryAcquireWith(
      locks,
      plan.lockName,
      options,
      noteAndSend,
      isSparing ? mayCancel.promise : undefined,
    );
    mayCancel.resolve(true);
    return taken;
  } catch (error) {
    // The store may have started the attempt anyway, which the next call would mistake for a crash.
    if (wasSent && isSparing && hasCode(error, "unavailable")) {
      context.background(withdrawSparingly(context.clock, plan.ttlMs, withdrawStart).then(mayCancel.resolve));
    } else {
      if (wasSent) withdraw(context, withdrawStart);
      mayCancel.resolve(true);
    }
    throw error;
  }
}

/** Records an attempt's outcome while releasing its lease, falling back to `finishAlone`. */
export function finishWithRelease(
  lease: Lease,
  finishAlone: Finish,
  send: (record: EndRecord, ...release: ReleaseArguments) => Promise<FinishedWithRelease>,
): Finish {
  return (record, options) => {
    // Finish without releasing if the function never ran, or the lease is already lost or released.
    if (record.state === "withdrawn" || lease.remainingMs() === 0) return finishAlone(record, options);
    return releaseWith(lease, (...release) => send(record, ...release));
  };
}
