import { MAX_TIMER_MS } from "./clock.ts";

// Argument limits, shared by the SDK and services that forward its commands.

export const DAY_MS = 86_400_000;
export const MIN_TTL_MS = 10;
export const MAX_WAIT_MS: number = MAX_TIMER_MS;
export const MIN_CLAIM_MS = 100;
export const MAX_CLAIM_MS = 60_000;
export const MAX_WAITERS = 1_000_000;
/** In characters of JSON. */
export const MAX_METADATA_LENGTH = 1024;
/** In UTF-16 code units. */
export const MAX_NAME_LENGTH = 512;
/** Maximum number of locks per lease. */
export const MAX_LOCKS_PER_LEASE = 100;
export const MAX_PERMITS = 1_000_000;
/** The capacity of a read/write lock. A reader uses 1, and a writer uses all of it. */
export const READ_WRITE_CAPACITY = 1_000_000_000;
/**
 * The lowest fencing token the lock service accepts, which no lease has. With this token, a `convert` request checks
 * the lease's mode, and a force release reports which leases exist. Neither changes anything.
 */
export const READ_ONLY_FENCE = 1;
export const MAX_LATCH_COUNT = 100_000;
export const MIN_LATCH_KEEP_MS = 1000;

/** Matches valid attempt IDs and owner tokens, whether generated or caller-supplied. */
export const TOKEN_PATTERN: RegExp = /^[\w.:-]{8,128}$/;

/** An inclusive range from `min` to `max`. */
export interface Range {
  readonly min: number;
  readonly max: number;
}

type LimitName =
  | "nameLength"
  | "metadataLength"
  | "ttlMs"
  | "lockDelayMs"
  | "claimMs"
  | "waitMs"
  | "maxWaiters"
  | "permits"
  | "names"
  | "latchCount"
  | "latchKeepMs";

/**
 * The limits that `createLocks` enforces, for services that validate arguments before forwarding them. Values are
 * integers, durations are in milliseconds, and lengths are in UTF-16 code units (metadata is measured as JSON).
 * `waitMs` can also be `Infinity`.
 */
export const LIMITS: Readonly<Record<LimitName, Range>> = {
  nameLength: { min: 1, max: MAX_NAME_LENGTH },
  metadataLength: { min: 0, max: MAX_METADATA_LENGTH },
  ttlMs: { min: MIN_TTL_MS, max: DAY_MS },
  lockDelayMs: { min: 0, max: DAY_MS },
  claimMs: { min: MIN_CLAIM_MS, max: MAX_CLAIM_MS },
  waitMs: { min: 0, max: MAX_WAIT_MS },
  maxWaiters: { min: 1, max: MAX_WAITERS },
  permits: { min: 1, max: MAX_PERMITS },
  names: { min: 1, max: MAX_LOCKS_PER_LEASE },
  latchCount: { min: 1, max: MAX_LATCH_COUNT },
  latchKeepMs: { min: MIN_LATCH_KEEP_MS, max: DAY_MS },
};
