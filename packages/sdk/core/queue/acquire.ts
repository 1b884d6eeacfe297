import { atMost, sleep } from "../clock.ts";
import type { Claim, Target } from "../commands/target.ts";
import { hasCode, LockTimeoutError, MissedLeaseError, withLock } from "../errors.ts";
import { type HeldLease, startLease } from "../lease/held-lease.ts";
import type { ParsedOptions } from "../lease/options.ts";
import { Attempt, createClaim } from "./attempt.ts";
import { Call } from "./call.ts";
import type { WaitContext } from "./context.ts";
import type { Grant } from "./grant.ts";
import { Wait } from "./wait.ts";

/** The pause before retrying a missed grant, so that a faulty server is not flooded. */
export const MISSED_GRANT_PAUSE_MS = 50;
/** A queue entry outlasts its wait by the time that joining took. If that was longer than this, the entry is cancelled. */
const MAX_LAPSE_MS = 1000;

/** Takes the target with one request. Returns `null` if it is not free. */
export async function tryAcquire(
  context: WaitContext,
  target: Target,
  options: ParsedOptions,
): Promise<HeldLease | null> {
  options.signal?.throwIfAborted();
  const attempt = new Attempt(context, target, new Call(context, options), createClaim(context, options));
  try {
    const grant = await attempt.ask();
    if (grant) return hold(context, attempt, grant);
    void attempt.cancel();
    return null;
  } catch (error) {
    void attempt.cancel();
    throw reportFailure(attempt, error);
  }
}

/**
 * Takes the target, and waits for it if it is busy. An attempt whose grant had ended when the client learned of it, as in
 * a frozen process, is followed by a new one.
 *
 * @param claim - For one of several names of a lease. Its caller begins the next attempt.
 */
export async function acquire(
  context: WaitContext,
  target: Target,
  options: ParsedOptions,
  claim?: Claim,
): Promise<HeldLease> {
  const { clock } = context;
  const { claimMs, signal } = options;
  signal?.throwIfAborted();
  const call = new Call(context, options);
  const begin = () => new Attempt(context, target, call, claim ?? createClaim(context, options));
  for (;;) {
    const attempt = begin();
    try {
      return hold(context, attempt, await waitForGrant(context, attempt));
    } catch (error) {
      if (hasLastTry(attempt, error, claim)) return await tryLast(context, attempt, begin());
      const cancelled = attempt.cancel();
      const mayRetry = error instanceof MissedLeaseError && call.leftMs() > 0 && call.pollsLeft() > 0;
      if (claim || !mayRetry) throw reportFailure(attempt, error);
      // Release the missed lease first, or let it expire. Otherwise this client would wait for itself.
      await atMost(clock, Math.min(claimMs, call.leftMs()), cancelled, signal);
    }
    await sleep(clock, MISSED_GRANT_PAUSE_MS, signal);
  }
}

/**
 * Whether a wait that cannot go on tries once more, since the lock may be free: it has missed its grant, or `maxRequests`
 * has held its polls back. It needs no request to leave the queue, since its entry expires with the wait.
 */
function hasLastTry(attempt: Attempt, error: unknown, claim: Claim | undefined): boolean {
  const { call, roundTripMs } = attempt;
  const { attemptId, signal, steal, waitMs } = call.options;
  if (waitMs <= 0 || steal || signal?.aborted) return false;
  if (call.pollsLeft() < 0 || attempt.msUntilLapsed() > MAX_LAPSE_MS) return false;
  const isHeldBack = call.pollsLeft() === 0;
  if (error instanceof LockTimeoutError) return isHeldBack && call.leftMs() <= 0;
  // After a missed grant, the store refuses the attempt's id. An id that the caller has chosen cannot be replaced.
  if (!(error instanceof MissedLeaseError) || claim || attemptId !== undefined) return false;
  return isHeldBack || call.leftMs() <= MISSED_GRANT_PAUSE_MS + 2 * roundTripMs;
}

/** Asks once more, when the store has forgotten the attempt before. Otherwise that one would get the lock. */
async function tryLast(context: WaitContext, before: Attempt, attempt: Attempt): Promise<HeldLease> {
  const { call, target } = attempt;
  try {
    await sleep(context.clock, before.msUntilLapsed(), call.options.signal);
    before.noteLeft();
    const grant = await attempt.ask();
    if (!grant) throw call.timeoutError(target.name);
    return hold(context, attempt, grant);
  } catch (error) {
    void attempt.cancel();
    throw reportFailure(attempt, error);
  }
}

async function waitForGrant(context: WaitContext, attempt: Attempt): Promise<Grant> {
  const { steal, waitMs } = attempt.call.options;
  if (waitMs > 0 && !steal) return await new Wait(context, attempt).run();
  const grant = await attempt.ask();
  if (!grant) throw attempt.call.timeoutError(attempt.target.name);
  return grant;
}

/** Reports the end of a call without a lease. Returns the error for the caller. */
function reportFailure({ call, target }: Attempt, error: unknown): unknown {
  const { signal } = call.options;
  if (signal?.aborted && error === signal.reason) {
    call.reportWait("aborted");
    return error;
  }
  // The end of the wait cut the last request short, or too few polls found a grant too late.
  const isLate = call.leftMs() <= 0 || (error instanceof MissedLeaseError && call.pollsLeft() <= 0);
  const shown = call.busy && isLate && hasCode(error, "unavailable") ? call.timeoutError(target.name) : error;
  call.reportWait(shown instanceof LockTimeoutError ? "timeout" : "failed");
  return withLock(shown, [target.name]);
}

function hold({ emit, keeper }: WaitContext, { call, claim, target }: Attempt, grant: Grant): HeldLease {
  const { ttlMs, metadata, maxHoldMs } = call.options;
  const { name, kind, weight, mode } = target;
  const { fence, owner, deadline } = grant;
  call.reportWait("granted");
  const terms = {
    names: [name],
    kind,
    weight,
    mode,
    claim: { ...claim, owner },
    fences: [fence],
    metadata,
    ttlMs,
    acquiredAt: Math.floor(call.started.wall),
  };
  const lease = startLease(keeper, terms, deadline, { maxHoldMs });
  emit?.({ type: "acquired", name, mode, fence, ttlMs, durationMs: call.waitedMs() });
  return lease;
}
