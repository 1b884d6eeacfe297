import type { Claim, LockKind, Target } from "../commands/acquire-attempt-fields.ts";
import type { Json, LeaseMode } from "../types.ts";
import type { Lease, LeaseJSON } from "./lease.ts";

/** What was granted: the part of a lease that doesn't depend on elapsed time. */
export interface LeaseInfo {
  readonly names: readonly string[];
  readonly kind: LockKind;
  readonly weight: number;
  readonly mode: LeaseMode;
  readonly claim: Claim;
  /** Whether the caller chose the attempt ID. Another call with that ID gets the same lease. */
  readonly hasCustomAttemptId?: boolean;
  /** Whether `acquireAll` is still adding locks. That may raise their tokens, so it checks them itself at the end. */
  readonly isPartial?: boolean;
  /** One per lock name. */
  readonly fences: readonly number[];
  readonly metadata: Json | undefined;
  readonly ttlMs: number;
  readonly acquiredAt: number;
  /** When an adopted lease was due to expire, by its sender's clock. */
  readonly reportedExpiresAt?: number;
}

export function coversLockTarget(
  leaseInfo: LeaseInfo,
  { name, kind, weight }: Pick<Target, "name" | "kind" | "weight">,
): boolean {
  return leaseInfo.names.includes(name) && leaseInfo.kind === kind && leaseInfo.weight >= weight;
}

export function toLeaseJSON(leaseInfo: LeaseInfo, expiresAt: number): LeaseJSON {
  const { names, kind, weight, mode, claim, fences, metadata, acquiredAt, ttlMs } = leaseInfo;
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

/** What a log shows of a lease. It has no `version`, so `adopt` rejects it. */
export function describeLease({ name, names, mode, fence, metadata, acquiredAt, expiresAt }: Lease): object {
  return { name, ...(names.length > 1 && { names }), mode, fence, metadata, acquiredAt, expiresAt };
}

/** A lease with at least this fraction of its TTL left is treated as full-length. */
export const NEAR_FULL_TTL_FRACTION = 0.9;
const MAX_TYPICAL_REPLY_MS = 1000;

/** How much of the TTL can normally elapse before the caller receives the lease. Anything more indicates a stall. */
export function typicalGrantDelayMs(ttlMs: number): number {
  return Math.max(ttlMs * (1 - NEAR_FULL_TTL_FRACTION), MAX_TYPICAL_REPLY_MS);
}
