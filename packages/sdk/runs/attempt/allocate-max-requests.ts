import { invalid } from "../../core/errors.ts";
import { checkWhole } from "../../core/validate-arguments.ts";

/** How a call spends `maxRequests`. Without a limit, each share is `Infinity`. */
export interface RequestBudget {
  readonly waiting: number;
  /** The period over which waiting requests are spread during an outage. Default: the whole wait. */
  readonly outageMs?: number;
  readonly renewals: number;
  /** Attempts per call, including the first. */
  readonly maxCallAttempts: number;
}

/**
 * The requests set aside for a call's fixed steps: checking for work, trying the lock, reading its holder, checking
 * again, beginning, listing the job, finishing, and either releasing the lock or recording a failure.
 */
const FIXED_REQUESTS = 9;
/** Begin, finish, and record a failure. */
const REQUESTS_PER_RETRY = 3;
/**
 * The smallest allowed `maxRequests`. It leaves four requests each for waiting, renewals, and retries, because a wait
 * needs four requests to use notifications.
 */
const MIN_REQUESTS = FIXED_REQUESTS + 3 * 4;
const RENEWALS_PER_TTL = 3;

export function splitRequestBudget(maxRequests: number | undefined): RequestBudget {
  const totalRequests =
    maxRequests === undefined
      ? Number.POSITIVE_INFINITY
      : checkWhole("maxRequests", maxRequests, MIN_REQUESTS, 1_000_000);
  const requestsPerCategory = Math.floor((totalRequests - FIXED_REQUESTS) / 3);
  return {
    waiting: requestsPerCategory,
    renewals: requestsPerCategory,
    maxCallAttempts: 1 + Math.floor(requestsPerCategory / REQUESTS_PER_RETRY),
  };
}

/** Returns the longest `lockAtMostForMs` that `ttlWithinBudget` accepts with this TTL. */
export function maxHoldWithinBudget({ renewals }: RequestBudget, ttlMs: number): number {
  return Math.floor((renewals * ttlMs) / RENEWALS_PER_TTL);
}

/**
 * Returns a TTL long enough that the budgeted renewals can keep the lease alive for `lockAtMostForMs`.
 *
 * @throws HoldfastError `invalid-argument` if `requestedTtlMs` needs too many renewals.
 */
export function ttlWithinBudget(
  { renewals }: RequestBudget,
  lockAtMostForMs: number,
  requestedTtlMs: number | undefined,
  defaultTtlMs: number,
): number {
  const minTtlMs = Math.ceil((RENEWALS_PER_TTL * lockAtMostForMs) / renewals);
  if (requestedTtlMs === undefined) return Math.min(Math.max(defaultTtlMs, minTtlMs), lockAtMostForMs);
  if (requestedTtlMs < minTtlMs)
    throw invalid(
      `maxRequests allows only ${renewals} renewals within lockAtMostForMs: omit ttlMs or set it to at least ${minTtlMs}.`,
    );
  return requestedTtlMs;
}
