import { releaseWith, tryAcquireWith } from "../core/calls/work.ts";
import { elapsedMs, instant } from "../core/clock.ts";
import { randomToken } from "../core/commands/target.ts";
import type { AcquireArguments } from "../core/commands/work.ts";
import type { Lease } from "../core/index.ts";
import { leave } from "../core/lease/held-lease.ts";
import { beginWait } from "../runs/attempt/patience.ts";
import { type Finish, finishCommand, withdraw } from "../runs/attempt/record.ts";
import { leaseOptions, unknownStateError } from "../runs/attempt/start.ts";
import type { OwnDatabase, TaskContext } from "../runs/context.ts";
import type { OnceCallId, OnceCommands } from "./commands/once-commands.ts";
import type { OncePlan } from "./options.ts";
import type { Start, TryStart } from "./requests.ts";

/** Begins with the grant and finishes with the release: one request each. */
export function startWithLock(
  context: TaskContext,
  locks: OwnDatabase["locks"],
  commands: OnceCommands,
  plan: OncePlan,
): TryStart {
  const { clock } = context;
  const { task, lockAtMostForMs, keepForMs, fingerprint } = plan.ask;
  const whileWaiting = beginWait(clock, plan);

  function finishWithRelease(lease: Lease, attempt: number, beganAt: number): Finish {
    const began = instant(clock);
    const finishAlone = finishCommand(context, plan, lease.fence, 1);
    return (record, options) => {
      // The function never ran, the lease is lost, or the function has released it.
      if (record.state === "withdrawn" || lease.remainingMs() === 0) return finishAlone(record, options);
      const endedAt = beganAt + Math.round(elapsedMs(clock, began));
      const ask = { task, keepForMs, attempt, endedAt, ...record };
      return releaseWith(lease, (...release) => commands.finishAndRelease(ask, ...release));
    };
  }

  async function tryStart(call: OnceCallId, awaitedAttempt: number): Promise<Start> {
    const ask = {
      ...call,
      lockAtMostForMs,
      keepForMs,
      fingerprint,
      awaitedAttempt,
      shareFailure: plan.shareFailure,
    };
    let holder = { freeInMs: 0, heldForMs: 0 };
    async function send(...acquire: AcquireArguments) {
      const reply = await commands.acquireAndBegin(ask, ...acquire);
      if (reply.lock !== "skipped" && "freeInMs" in reply.lock) holder = reply.lock;
      return reply;
    }
    const options = leaseOptions(plan, whileWaiting());
    const { lease, work } = await tryAcquireWith(locks, plan.lockName, options, send);
    if (work.state !== "began") {
      if (lease) await leave(lease);
      return work.state === "busy"
        ? { ...work, freeInMs: holder.freeInMs, heldForMs: holder.heldForMs }
        : work;
    }
    if (!lease) throw unknownStateError();
    const { attempt, interrupted, now } = work;
    return { state: "began", lease, attempt, interrupted, finish: finishWithRelease(lease, attempt, now) };
  }

  return async (awaitedAttempt) => {
    plan.signal?.throwIfAborted();
    const call = { task, id: randomToken(clock) };
    try {
      return await tryStart(call, awaitedAttempt);
    } catch (error) {
      // The store may have started the attempt all the same. The next call would take it for a crash.
      withdraw(context, (options) => commands.withdrawStart(call, options));
      throw error;
    }
  };
}
