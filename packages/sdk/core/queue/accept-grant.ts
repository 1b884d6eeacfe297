import type { Claim } from "../commands/acquire-attempt-fields.ts";
import { MissedLeaseError } from "../errors.ts";
import type { ExtendContext } from "../lease/extend.ts";

/**
 * Tells the transport that a grant belongs to this call. `holdfast/client` gives up its own grants when it closes or its
 * page unloads. It only releases accepted ones and withdraws the rest, because a release could end a retry's lease.
 *
 * @throws MissedLeaseError if the transport has already given the grant up.
 */
export function acceptGrant({ commands }: ExtendContext, names: readonly string[], claim: Claim): void {
  for (const name of names) if (commands.onAccept?.(name, claim) === false) throw new MissedLeaseError(name);
}
