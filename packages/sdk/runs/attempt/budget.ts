import { checkWhole } from "../../core/check.ts";
import { invalid } from "../../core/errors.ts";

/** How a call spends `maxRequests`. Without a limit, each share is `Infinity`. */
export interface RequestBudget {
  readonly waiting: number;
  /** The time over which the requests for waiting are spread in an outage. Default: the whole wait. */
  readonly outageMs?: number;
  readonly renewals: number;
  /** Attempts within the call, the first one included. */
  readonly rounds: number;
}

/** Ask, try the lock, read its holder, ask again, begin, list the job, finish, and release or note a failure. */
const FIXED_REQUESTS = 9;
/** Begin, finish, and note a failure. */
const REQUESTS_PER_RETRY = 3;
/** A wait needs four requests to be notified. */
const MIN_REQUESTS = FIXED_REQUESTS + 3 * 4;
/** A lease is renewed after each third of its TTL. */
const RENEWALS_PER_TTL = 3;

/** Waiting, renewals and retries each get a third of what the fixed requests leave. */
export function splitBudget(maxRequests: number | undefined): RequestBudget {
  const total =
    maxRequests === undefined
      ? Number.POSITIVE_INFINITY
      : checkWhole("maxRequests", maxRequests, MIN_REQUESTS, 1_000_000);
  const share = Math.floor((total - FIXED_REQUESTS) / 3);
  return { waiting: share, renewals: share, rounds: 1 + Math.floor(share / REQUESTS_PER_RETRY) };
}

/**
 * Returns a TTL whose renewals last for `lockAtMostForMs`: the given one, or else at least the default.
 *
 * @throws HoldfastError `invalid-argument` if the given one needs more renewals.
 */
export function ttlWithin(
  { renewals }: RequestBudget,
  lockAtMostForMs: number,
  givenMs: number | undefined,
  defaultMs: number,
): number {
  const minMs = Math.ceil((RENEWALS_PER_TTL * lockAtMostForMs) / renewals);
  if (givenMs === undefined) return Math.min(Math.max(defaultMs, minMs), lockAtMostForMs);
  if (givenMs < minMs)
    throw invalid(
      `maxRequests allows ${renewals} renewals within lockAtMostForMs: use a ttlMs of ${minMs} or more, or leave it out.`,
    );
  return givenMs;
}
