import { elapsedMs, instant } from "../core/clock.ts";
import { randomToken } from "../core/commands/attempt-types.ts";
import type { Lease } from "../core/index.ts";
import { releaseAfterCallback } from "../core/lease/held-lease.ts";
import { beginWithAcquire, finishWithRelease } from "../runs/attempt/piggyback-on-lock.ts";
import { createFinishSender, type SendFinish } from "../runs/attempt/record-outcome.ts";
import { startRetryWindow } from "../runs/attempt/retry-window.ts";
import { unknownStateError } from "../runs/attempt/start-requests.ts";
import type { OwnDatabase, TaskContext } from "../runs/client-context.ts";
import type { OnceCommands } from "./commands/combined-lock-commands.ts";
import type { OncePlan } from "./options.ts";
import type { TryStartAttempt } from "./start-result-types.ts";

/**
 * Saves requests by starting an attempt in the request that acquires the lock, and finishing the attempt in the request
 * that releases the lock.
 */
export function createCombinedStart(
  context: TaskContext,
  database: OwnDatabase,
  commands: OnceCommands,
  plan: OncePlan,
): TryStartAttempt {
  const { clock } = context;
  const { task, lockAtMostForMs, keepForMs, fingerprint } = plan.params;
  const retryOptions = startRetryWindow(clock, plan);

  function combinedFinish(lease: Lease, attempt: number, beganAt: number): SendFinish {
    const startInstant = instant(clock);
    return finishWithRelease(
      lease,
      createFinishSender(context, plan, lease.fence, 1),
      (record, ...releaseArgs) => {
        const endedAt = beganAt + Math.round(elapsedMs(clock, startInstant));
        return commands.finishAndRelease({ task, keepForMs, attempt, endedAt, ...record }, ...releaseArgs);
      },
    );
  }

  return async (awaitedAttempt) => {
    plan.signal?.throwIfAborted();
    const callIdentity = { task, id: randomToken(clock) };
    const { shareFailure } = plan;
    const request = {
      ...callIdentity,
      lockAtMostForMs,
      keepForMs,
      fingerprint,
      awaitedAttempt,
      shareFailure,
    };
    let holderTimes = { freeInMs: 0, heldForMs: 0 };
    const { lease, work: beginReply } = await beginWithAcquire(context, database, plan, {
      retryWindow: retryOptions(),
      async send(...acquireArgs) {
        const reply = await commands.acquireAndBegin(request, ...acquireArgs);
        if (reply.lock !== "skipped" && "freeInMs" in reply.lock) holderTimes = reply.lock;
        return reply;
      },
      withdrawStart: (options) => commands.withdrawStart(callIdentity, options),
    });
    if (beginReply.state !== "began") {
      if (lease) await releaseAfterCallback(lease);
      return beginReply.state === "busy"
        ? { ...beginReply, freeInMs: holderTimes.freeInMs, heldForMs: holderTimes.heldForMs }
        : beginReply;
    }
    if (!lease) throw unknownStateError();
    const { attempt, interrupted, now } = beginReply;
    return { state: "began", lease, attempt, interrupted, finish: combinedFinish(lease, attempt, now) };
  };
}
