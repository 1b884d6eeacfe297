import { MAX_TIMER_MS } from "./clock.ts";

// Limits of arguments, for the SDK and for services that forward its commands.

export const DAY_MS = 86_400_000;
export const MIN_TTL_MS = 10;
export const MAX_WAIT_MS: number = MAX_TIMER_MS;
export const MIN_CLAIM_MS = 100;
export const MAX_CLAIM_MS = 60_000;
export const MAX_WAITERS = 1_000_000;
/** The longest metadata, in characters of JSON. */
export const MAX_METADATA_LENGTH = 1024;
/** The longest name, in UTF-16 units. */
export const MAX_NAME_LENGTH = 512;
/** The most names in one lease. */
export const MAX_NAMES = 100;
export const MAX_PERMITS = 1_000_000;
/** The capacity of a read/write lock. A reader takes 1, a writer all of it. */
export const READ_WRITE_CAPACITY = 1_000_000_000;
/** The smallest fencing token that the lock service accepts. A conversion from it only checks the mode of the lease. */
export const MODE_CHECK_FENCE = 1;
export const MAX_LATCH_COUNT = 100_000;
export const MIN_KEEP_MS = 1000;

/** Attempt ids and owner tokens, whether generated or chosen by callers. */
export const TOKEN_PATTERN: RegExp = /^[\w.:-]{8,128}$/;

/** From `min` to `max`, both included. */
export interface Range {
  readonly min: number;
  readonly max: number;
}

type Limited =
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
 * The limits of `createLocks`, for services that check arguments before they pass them on: whole numbers, durations
 * in milliseconds, lengths in UTF-16 units (of metadata as JSON). A wait may also be `Infinity`.
 */
export const LIMITS: Readonly<Record<Limited, Range>> = {
  nameLength: { min: 1, max: MAX_NAME_LENGTH },
  metadataLength: { min: 0, max: MAX_METADATA_LENGTH },
  ttlMs: { min: MIN_TTL_MS, max: DAY_MS },
  lockDelayMs: { min: 0, max: DAY_MS },
  claimMs: { min: MIN_CLAIM_MS, max: MAX_CLAIM_MS },
  waitMs: { min: 0, max: MAX_WAIT_MS },
  maxWaiters: { min: 1, max: MAX_WAITERS },
  permits: { min: 1, max: MAX_PERMITS },
  names: { min: 1, max: MAX_NAMES },
  latchCount: { min: 1, max: MAX_LATCH_COUNT },
  latchKeepMs: { min: MIN_KEEP_MS, max: DAY_MS },
};
