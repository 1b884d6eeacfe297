import { elapsedMs, instant } from "../core/clock.ts";
import { randomToken } from "../core/commands/target.ts";
import type { Lease } from "../core/index.ts";
import { releaseAfterCallback } from "../core/lease/held-lease.ts";
import { beginWithAcquire, finishWithRelease } from "../runs/attempt/combined-requests.ts";
import { type Finish, finishCommand } from "../runs/attempt/record.ts";
import { startRetryWindow } from "../runs/attempt/retry-window.ts";
import { unknownStateError } from "../runs/attempt/start.ts";
import type { OwnDatabase, TaskContext } from "../runs/context.ts";
import type { OnceCommands } from "./commands/once-commands.ts";
import type { OncePlan } from "./options.ts";
import type { TryStart } from "./requests.ts";

/**
 * Saves requests by starting an attempt in the request that acquires the lock, and finishing the attempt in the request
 * that releases the lock.
 */
export function startCombined(
  context: TaskContext,
  database: OwnDatabase,
  commands: OnceCommands,
  plan: OncePlan,
): TryStart {
  const { clock } = context;
  const { task, lockAtMostForMs, keepForMs, fingerprint } = plan.params;
  const retryOptions = startRetryWindow(clock, plan);

  function combinedFinish(lease: Lease, attempt: number, beganAt: number): Finish {
    const startInstant = instant(clock);
    return finishWithRelease(lease, finishCommand(context, plan, lease.fence, 1), (record, ...release) => {
      const endedAt = beganAt + Math.round(elapsedMs(clock, startInstant));
      return commands.finishAndRelease({ task, keepForMs, attempt, endedAt, ...record }, ...release);
    });
  }

  return async (awaitedAttempt) => {
    plan.signal?.throwIfAborted();
    const call = { task, id: randomToken(clock) };
    const { shareFailure } = plan;
    const request = { ...call, lockAtMostForMs, keepForMs, fingerprint, awaitedAttempt, shareFailure };
    let holder = { freeInMs: 0, heldForMs: 0 };
    const { lease, work } = await beginWithAcquire(context, database, plan, {
      retryWindow: retryOptions(),
      async send(...acquire) {
        const reply = await commands.acquireAndBegin(request, ...acquire);
        if (reply.lock !== "skipped" && "freeInMs" in reply.lock) holder = reply.lock;
        return reply;
      },
      withdrawStart: (options) => commands.withdrawStart(call, options),
    });
    if (work.state !== "began") {
      if (lease) await releaseAfterCallback(lease);
      return work.state === "busy"
        ? { ...work, freeInMs: holder.freeInMs, heldForMs: holder.heldForMs }
        : work;
    }
    if (!lease) throw unknownStateError();
    const { attempt, interrupted, now } = work;
    return { state: "began", lease, attempt, interrupted, finish: combinedFinish(lease, attempt, now) };
  };
}
