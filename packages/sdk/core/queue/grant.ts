import { type Deadline, elapsedMs, type Instant, msUntil, reliableMs } from "../clock.ts";
import type { Claim } from "../commands/target.ts";
import { HoldfastError, MissedLeaseError, overTooSoon } from "../errors.ts";
import { combineAnswers, type ExtendContext, extendNames } from "../lease/extend.ts";
import { usualDelayMs, WHOLE_SHARE } from "../lease/terms.ts";
import type { RunOptions } from "../store/store.ts";

/** A lease that the store holds for its whole TTL, less the time on the way. */
export interface Grant {
  readonly fence: number;
  readonly owner: string;
  readonly deadline: Deadline;
}

interface GrantReply {
  readonly names: readonly string[];
  readonly claim: Claim;
  readonly ttlMs: number;
  readonly sentAt: Instant;
  /** How long the store said that the lease lasts. */
  readonly remainingMs: number;
}

/**
 * Returns the deadline of a lease that the store has granted. If much of the TTL is missing, the lease is extended
 * first: a legacy lock service answers with the rest of a reservation, a reply can be held up, and the clock of a Worker
 * may have stood still before the request.
 *
 * @throws MissedLeaseError if the lease has ended meanwhile; HoldfastError `unavailable` if it is shorter than a round
 * trip, or the store does not answer.
 */
export async function secureDeadline(
  context: ExtendContext,
  reply: GrantReply,
  run: RunOptions,
): Promise<Deadline> {
  const { clock } = context;
  const { names, claim, ttlMs } = reply;
  const [name = ""] = names;
  let { sentAt, remainingMs } = reply;
  const wasHeldUp = elapsedMs(clock, sentAt) > usualDelayMs(ttlMs);
  if (wasHeldUp || remainingMs < ttlMs * WHOLE_SHARE) {
    const rows = names.map((name) => ({ name, ...claim, ttlMs }));
    const answer = combineAnswers(await extendNames(context, rows, run));
    if (answer.error !== undefined) throw answer.error;
    if (answer.remainingMs === 0) throw new MissedLeaseError(name);
    ({ sentAt, remainingMs } = answer);
  }
  const deadline = { from: sentAt, ms: reliableMs(Math.min(remainingMs, ttlMs)) };
  if (msUntil(clock, deadline) <= 0) throw new HoldfastError("unavailable", overTooSoon(name));
  return deadline;
}
