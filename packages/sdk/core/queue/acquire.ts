import { atMost, instant, sleep } from "../clock.ts";
import type { Claim, Target } from "../commands/target.ts";
import { hasCode, LockTimeoutError, MissedLeaseError } from "../errors.ts";
import { HeldLease } from "../lease/held-lease.ts";
import type { ParsedOptions } from "../lease/options.ts";
import { renew } from "../lease/renewal.ts";
import { Attempt, type Call, type Grant, type WaitContext } from "./attempt.ts";
import { takeTurn, timeout } from "./wait.ts";

/** The pause before retrying a missed grant, so that a faulty server is not flooded. */
export const ASK_ANEW_MS = 50;

/** Takes the target, waiting for it if `waits` is true; otherwise returns `null` if it is not free. */
export async function acquire(
  context: WaitContext,
  target: Target,
  options: ParsedOptions,
  waits: false,
  claim?: Claim,
): Promise<HeldLease | null>;
export async function acquire(
  context: WaitContext,
  target: Target,
  options: ParsedOptions,
  waits: true,
  claim?: Claim,
): Promise<HeldLease>;
export async function acquire(
  context: WaitContext,
  target: Target,
  options: ParsedOptions,
  waits: boolean,
  given?: Claim,
): Promise<HeldLease | null> {
  const { clock, slices } = context;
  const { claimMs, fair, signal, steal, ttlMs, waitMs } = options;
  signal?.throwIfAborted();
  const call: Call = {
    started: instant(clock),
    requests: 0,
    isReturning: slices !== undefined && !given && mayStay(target, options) && slices.returnsTo(target.name),
  };
  const kept = call.isReturning ? slices?.take(target.name) : undefined;
  // Otherwise this client would find the mutex busy because of itself.
  const released = kept ? undefined : slices?.giveUp(target.name);
  if (released) await atMost(clock, Math.min(waitMs, ttlMs), released, signal);
  for (;;) {
    const attempt = new Attempt(context, target, options, call, kept?.claim ?? given);
    if (kept) {
      const { owner, deadline } = kept;
      const again = { fence: kept.fence + 1, owner, deadline, serverNow: Number.POSITIVE_INFINITY };
      return hold(context, attempt, again);
    }
    try {
      const grant =
        waits && waitMs > 0 && !steal
          ? await takeTurn(context, attempt)
          : await attempt.ask(steal ? "barge-steal" : fair ? "try" : "barge-try", ttlMs);
      if (grant) return hold(context, attempt, grant);
      if (waits) throw timeout(context, attempt);
      void attempt.cancel();
      return null;
    } catch (error) {
      const cancelled = attempt.cancel();
      if (!waits || given || !mayAskAnew(attempt, error)) throw reported(context, attempt, error);
      // Release the missed lease first, or let it expire. Otherwise this client would wait for itself.
      await atMost(clock, Math.min(claimMs, attempt.leftMs()), cancelled, signal);
    }
    await sleep(clock, ASK_ANEW_MS, signal);
  }
}

/** Whether a client may keep the mutex for its next call: the server need not know anything special about either. */
function mayStay(
  { kind }: Target,
  { fair, steal, attemptId, metadataJson, lockDelayMs }: ParsedOptions,
): boolean {
  return kind === "mutex" && !fair && !steal && attemptId === undefined && !metadataJson && lockDelayMs === 0;
}

/** Whether the lease had expired when the client learned of it, as in a frozen process, and there is time to retry. */
function mayAskAnew(attempt: Attempt, error: unknown): boolean {
  return error instanceof MissedLeaseError && attempt.leftMs() > 0 && attempt.pollsLeft() > 0;
}

/** Reports the end of a wait without a lease. Returns the error for the caller. */
function reported(context: WaitContext, attempt: Attempt, error: unknown): unknown {
  const { call, options } = attempt;
  const { signal } = options;
  if (signal?.aborted && error === signal.reason) {
    attempt.waited("aborted");
    return error;
  }
  // The end of the wait cut the last request short, or too few polls found a grant too late.
  const isLate = attempt.leftMs() <= 0 || (error instanceof MissedLeaseError && attempt.pollsLeft() <= 0);
  const shown = call.busy && isLate && hasCode(error, "unavailable") ? timeout(context, attempt) : error;
  attempt.waited(shown instanceof LockTimeoutError ? "timeout" : "failed");
  return shown;
}

function hold(context: WaitContext, attempt: Attempt, grant: Grant): HeldLease {
  const { emit, keeper, slices } = context;
  const { started, isReturning } = attempt.call;
  const { fair, ttlMs, metadata, maxHoldMs } = attempt.options;
  const { name, kind, weight, mode } = attempt.target;
  const { fence } = grant;
  attempt.waited("granted");
  const terms = {
    names: [name],
    kind,
    weight,
    mode,
    claim: { attempt: attempt.claim.attempt, owner: grant.owner },
    fences: [fence],
    metadata,
    ttlMs,
    acquiredAt: Math.floor(started.wall),
  };
  // If the fencing token is ahead of the server's clock, the server would grant the next one too early should this process
  // die.
  const mayKeep = isReturning && fence < (grant.serverNow + 1) * 1000;
  const lease = new HeldLease(keeper, terms, grant.deadline, true, mayKeep ? slices : undefined);
  if (!fair) lease.onEnd(() => slices?.left(name));
  renew(keeper, lease, maxHoldMs);
  emit?.({ type: "acquired", name, mode, fence, ttlMs, durationMs: attempt.waitedMs() });
  return lease;
}
