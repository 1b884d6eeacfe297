import type { HoldfastError, Lease, Locks } from "../../core/index.ts";
import { isHeldLease } from "../../core/lease/held-lease.ts";
import { clientInternals } from "../internals.ts";
import { asError } from "../transport/error-responses.ts";

/** Reports each renewal until the lease ends, passing an error on failure. */
export function watchRenewals(locks: Locks, lease: Lease, onOutcome: (error?: HoldfastError) => void): void {
  const internals = clientInternals.get(locks);
  if (!internals || !isHeldLease(lease)) return;
  const { leaseState } = lease;
  let successes = 0;
  async function onExtending(extended: Promise<unknown>): Promise<void> {
    const successesBefore = successes;
    try {
      await extended;
      successes++;
      onOutcome();
    } catch (error) {
      // Ignore the failure if another renewal succeeded while this request was pending.
      if (successes === successesBefore) onOutcome(asError(error));
    }
  }
  leaseState.onEnd(internals.watchAttempt(leaseState.terms.claim.attempt, { onExtending }));
}
