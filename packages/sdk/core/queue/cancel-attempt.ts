import type { AttemptTerms, Claim, Target } from "../commands/acquire-attempt-fields.ts";
import type { LeaseGrant } from "./ensure-full-ttl.ts";
import type { WaitContext } from "./wait-context.ts";

export type GrantToRelease = Pick<LeaseGrant, "fence" | "owner">;

/**
 * Removes what a failed attempt may have left in the store. Resolves once that's removed or `expiresInMs` has passed.
 *
 * @param grantToRelease - A quorum's grant to an attempt with a generated ID. The attempt may have extended its votes,
 * and a cancel request spares those in case a retry relies on them. No retry knows a generated ID, so this grant is
 * released instead.
 */
export function cancelAttempt(
  { commands, manager }: WaitContext,
  lockTargets: readonly Target[],
  claim: Claim,
  terms: AttemptTerms,
  expiresInMs: number,
  grantToRelease: GrantToRelease | undefined,
): Promise<void> {
  if (grantToRelease) {
    const { fence, owner } = grantToRelease;
    const grantedClaim = { ...claim, owner };
    const leases = lockTargets.map(({ name }) => ({ name, fence }));
    return manager.cleanUp.add(
      expiresInMs,
      lockTargets.map(({ name }) => ({ name, claim: grantedClaim })),
      (runOptions) => commands.release(leases, grantedClaim, runOptions),
    );
  }
  return manager.cleanUp.add(
    expiresInMs,
    lockTargets.map((target) => ({ name: target.name, claim, asked: { target, terms } })),
    (runOptions) => commands.takeBack(lockTargets, claim, terms, runOptions),
  );
}
