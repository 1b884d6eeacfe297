import type { HoldfastError, Lease, Locks } from "../../core/index.ts";
import { isHeldLease } from "../../core/lease/held-lease.ts";
import { clientInternals } from "../client-internals.ts";
import { toHoldfastError } from "../transport/error-responses.ts";

/** Reports each renewal until the lease ends, passing an error on failure. */
export function watchRenewals(
  locks: Locks,
  lease: Lease,
  onRenewalResult: (error?: HoldfastError) => void,
): void {
  const internals = clientInternals.get(locks);
  if (!internals || !isHeldLease(lease)) return;
  const { leaseState } = lease;
  let renewalCount = 0;
  async function onExtending(extendPromise: Promise<unknown>): Promise<void> {
    const renewalCountBefore = renewalCount;
    try {
      await extendPromise;
      renewalCount++;
      onRenewalResult();
    } catch (error) {
      // Ignore the failure if another renewal succeeded while this request was pending.
      if (renewalCount === renewalCountBefore) onRenewalResult(toHoldfastError(error));
    }
  }
  leaseState.onEnd(internals.watchAttempt(leaseState.terms.claim.attempt, { onExtending }));
}
