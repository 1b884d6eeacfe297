import { type Deadline, elapsedMs, type Instant, leaseValidityMs, msUntil } from "../clock.ts";
import type { Claim } from "../commands/acquire-attempt-fields.ts";
import { expiredEarlyMessage, HoldfastError, MissedLeaseError } from "../errors.ts";
import { combineExtendReplies, type ExtendContext, extendLocks } from "../lease/extend.ts";
import { NEAR_FULL_TTL_FRACTION, typicalGrantDelayMs } from "../lease/lease-info.ts";
import type { RunOptions } from "../store/store.ts";

/** A lease granted for its full TTL, minus network latency. */
export interface LeaseGrant {
  readonly fence: number;
  readonly owner: string;
  readonly deadline: Deadline;
}

interface GrantReply {
  readonly names: readonly string[];
  readonly claim: Claim;
  readonly ttlMs: number;
  readonly sentAt: Instant;
  readonly remainingMs: number;
}

/**
 * Returns a granted lease's deadline, extending the lease first if much of its TTL is gone. Much of the TTL can be gone
 * if:
 *
 * - A legacy lock service returned a reservation's remaining time.
 * - The response was delayed.
 * - A Worker's clock was frozen before the request.
 *
 * @throws MissedLeaseError if the lease has already ended; HoldfastError `unavailable` if the lease is shorter than a
 * round trip or the store doesn't respond.
 */
export async function ensureFullTtl(
  context: ExtendContext,
  reply: GrantReply,
  runOptions: RunOptions,
): Promise<Deadline> {
  const { clock } = context;
  const { names, claim, ttlMs } = reply;
  const [name = ""] = names;
  let { sentAt, remainingMs } = reply;
  const wasReplyDelayed = elapsedMs(clock, sentAt) > typicalGrantDelayMs(ttlMs);
  if (wasReplyDelayed || remainingMs < ttlMs * NEAR_FULL_TTL_FRACTION) {
    const leasesToExtend = names.map((name) => ({ name, ...claim, ttlMs }));
    const extendReply = combineExtendReplies(await extendLocks(context, leasesToExtend, runOptions));
    if (extendReply.error !== undefined) throw extendReply.error;
    if (extendReply.remainingMs === 0) throw new MissedLeaseError(name);
    ({ sentAt, remainingMs } = extendReply);
  }
  const deadline = { from: sentAt, ms: leaseValidityMs(Math.min(remainingMs, ttlMs)) };
  if (msUntil(clock, deadline) <= 0) throw new HoldfastError("unavailable", expiredEarlyMessage(name));
  return deadline;
}
