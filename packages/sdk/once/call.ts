import { hasCode } from "../core/errors.ts";
import { releaseAfterCallback } from "../core/lease/held-lease.ts";
import { MAX_STALE_LEASES, mismatchError, unknownStateError } from "../runs/attempt/start.ts";
import type { TaskContext } from "../runs/context.ts";
import { recreateThrow, toThrownResponse } from "../runs/results/thrown-success.ts";
import type { SucceededReply } from "./commands/once-commands.ts";
import { recreateFailure } from "./failure.ts";
import type { OncePlan } from "./options.ts";
import type { OnceOutcome, OnceRun, OnceSkipped } from "./outcome.ts";
import type { Busy, StartResult, TryStart } from "./requests.ts";
import { runOnce } from "./run.ts";
import { decode } from "./stored-result.ts";
import type { Wait } from "./wait.ts";

export async function callOnce<T>(
  context: TaskContext,
  plan: OncePlan<T>,
  tryStart: TryStart,
  wait: Wait,
  fn: (run: OnceRun) => T | Promise<T>,
): Promise<OnceOutcome<T> | OnceSkipped> {
  const start = await startWhenFree(plan, tryStart, wait).finally(wait.close);
  switch (start.state) {
    case "began":
      try {
        return await runOnce(context, plan, start, fn);
      } finally {
        await releaseAfterCallback(start.lease);
      }
    case "succeeded":
      return replayOutcome(plan, start);
    case "failed": {
      const failure = recreateFailure(start);
      if (failure instanceof Error) throw failure;
      return { outcome: "remembered", result: failure as T };
    }
    case "busy":
      return { outcome: "skipped", retryAfterMs: start.freeInMs };
    case "mismatch":
      throw mismatchError(plan);
    case "stale":
      throw unknownStateError();
  }
}

function replayOutcome<T>(plan: OncePlan<T>, stored: SucceededReply): OnceOutcome<T> {
  const decoded = decode<T>(stored);
  if (!("thrown" in decoded)) return { outcome: "remembered", ...decoded };
  plan.rethrow?.(toThrownResponse(decoded.thrown));
  throw recreateThrow(decoded.thrown);
}

async function startWhenFree(plan: OncePlan, tryStart: TryStart, wait: Wait): Promise<StartResult> {
  let busy: Busy | undefined;
  let awaitedAttempt = 0;
  let staleLeases = 0;
  for (;;) {
    const start = await tryStart(awaitedAttempt).catch((error: unknown) => {
      // If the store goes down while this call is waiting, keep waiting until time runs out. The other call may finish
      // during the outage, so set `isRunning` to false, which makes this call poll again soon.
      if (busy && isOutage(error) && !wait.isOver()) return { ...busy, isRunning: false };
      throw error;
    });
    if (start.state === "stale" && ++staleLeases < MAX_STALE_LEASES) continue;
    if (start.state !== "busy" || plan.skipsIfRunning) return start;
    busy = start;
    if (plan.acceptsShared) awaitedAttempt ||= busy.attempt;
    await wait.pause(busy);
  }
}

/** A read-only error also counts as an outage, because the database is read-only during a failover. */
function isOutage(error: unknown): boolean {
  return (
    hasCode(error, "unavailable", "refused") && (error.code === "unavailable" || error.reason === "read-only")
  );
}
