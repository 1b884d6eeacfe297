import type { Claim, LockKind, Target } from "../commands/target.ts";
import type { Json, LeaseMode } from "../values.ts";
import type { LeaseJSON } from "./lease.ts";

/** What was granted: the part of a lease that doesn't depend on elapsed time. */
export interface LeaseTerms {
  readonly names: readonly string[];
  readonly kind: LockKind;
  readonly weight: number;
  readonly mode: LeaseMode;
  readonly claim: Claim;
  /** One per lock name. */
  readonly fences: readonly number[];
  readonly metadata: Json | undefined;
  readonly ttlMs: number;
  readonly acquiredAt: number;
}

/** Whether a lease with these terms satisfies the target. */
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

/** A lease with at least this fraction of its TTL left is treated as full-length. */
export const WHOLE_SHARE = 0.9;
const MAX_USUAL_REPLY_MS = 1000;

/** How much of a lease can normally elapse before it reaches the caller. Anything more indicates a stall. */
export function usualDelayMs(ttlMs: number): number {
  return Math.max(ttlMs * (1 - WHOLE_SHARE), MAX_USUAL_REPLY_MS);
}
