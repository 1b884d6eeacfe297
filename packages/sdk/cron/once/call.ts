import { hasCode } from "../../core/errors.ts";
import { leave } from "../../core/lease/held-lease.ts";
import type { Context } from "../context.ts";
import { runAttempt } from "../run/attempt.ts";
import type { Finish } from "../run/record.ts";
import { MAX_STALE_LEASES, mismatchError, unknownStateError } from "../run/start.ts";
import type { OnceOutcome, OncePlan, OnceRun } from "./options.ts";
import { outcomeOfRepetition, outcomeOfRun, resultStorer, sharedFailure } from "./outcome.ts";
import type { Busy, Start, TryStart } from "./requests.ts";
import type { Wait } from "./wait.ts";

/** One call of `once`: try to start, wait while another call runs, and then run or return what it has left. */
export async function callOnce<T>(
  context: Context,
  plan: OncePlan<T>,
  tryStart: TryStart,
  wait: Wait,
  fn: (run: OnceRun) => T | Promise<T>,
): Promise<OnceOutcome<T>> {
  const start = await startWhenFree(plan, tryStart, wait).finally(wait.close);
  switch (start.state) {
    case "began":
      try {
        const started = { ...start, finish: withoutErrorIfCancelled(start.finish, plan.signal) };
        return outcomeOfRun(await runAttempt(context, plan, started, fn, resultStorer(plan)));
      } finally {
        await leave(start.lease);
      }
    case "succeeded":
      return outcomeOfRepetition(plan, start);
    case "failed":
      throw sharedFailure(start.error);
    case "mismatch":
      throw mismatchError(plan);
    case "stale":
      throw unknownStateError();
  }
}

/** The error of a cancelled call concerns its caller alone. With no error to share, a waiting call runs next. */
function withoutErrorIfCancelled(finish: Finish, signal: AbortSignal | undefined): Finish {
  return (record, options) => finish(signal?.aborted ? { ...record, error: null } : record, options);
}

async function startWhenFree(plan: OncePlan, tryStart: TryStart, wait: Wait): Promise<Exclude<Start, Busy>> {
  let busy: Busy | undefined;
  let awaitedAttempt = 0;
  let staleLeases = 0;
  for (;;) {
    const start = await tryStart(awaitedAttempt).catch((error: unknown) => {
      // An outage does not end a wait that has time left. The attempt may have ended, so the next poll comes soon.
      if (busy && isOutage(error) && !wait.isOver()) return { ...busy, isRunning: false };
      throw error;
    });
    if (start.state === "stale" && ++staleLeases < MAX_STALE_LEASES) continue;
    if (start.state !== "busy") return start;
    busy = start;
    if (plan.shareFailure) awaitedAttempt ||= busy.attempt;
    await wait.pause(busy);
  }
}

/** During a failover, the database is read-only. */
function isOutage(error: unknown): boolean {
  return (
    hasCode(error, "unavailable", "refused") && (error.code === "unavailable" || error.reason === "read-only")
  );
}
