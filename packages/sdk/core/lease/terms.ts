import type { Claim, LockKind, Target } from "../commands/target.ts";
import type { Json, LeaseMode } from "../values.ts";
import type { LeaseJSON } from "./lease.ts";

/** What was granted: the part of a lease that time does not change. */
export interface LeaseTerms {
  readonly names: readonly string[];
  readonly kind: LockKind;
  readonly weight: number;
  readonly mode: LeaseMode;
  readonly claim: Claim;
  /** One for each name. */
  readonly fences: readonly number[];
  readonly metadata: Json | undefined;
  readonly ttlMs: number;
  readonly acquiredAt: number;
}

/** Whether a lease with these terms includes all that the target asks for. */
export function covers(
  terms: LeaseTerms,
  { name, kind, weight }: Pick<Target, "name" | "kind" | "weight">,
): boolean {
  return terms.names.includes(name) && terms.kind === kind && terms.weight >= weight;
}

export function toLeaseJSON(terms: LeaseTerms, expiresAt: number): LeaseJSON {
  const { names, kind, weight, mode, claim, fences, metadata, acquiredAt, ttlMs } = terms;
  return {
    version: 1,
    name: names[0] ?? "",
    mode,
    owner: claim.owner,
    attemptId: claim.attempt,
    fence: Math.max(...fences),
    ...(names.length > 1 && { names, fences }),
    ...(kind !== "mutex" && { kind, weight }),
    ...(metadata !== undefined && { metadata }),
    acquiredAt,
    expiresAt,
    ttlMs,
  };
}

/** A lease with at least this share of its TTL counts as a whole one. */
export const WHOLE_SHARE = 0.9;
const MAX_USUAL_REPLY_MS = 1000;

/** How much of a lease may pass on its way to the caller. One that has lost more was held up. */
export function usualDelayMs(ttlMs: number): number {
  return Math.max(ttlMs * (1 - WHOLE_SHARE), MAX_USUAL_REPLY_MS);
}
