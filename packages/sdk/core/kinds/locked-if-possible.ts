import { checkMs, checkObject } from "../check.ts";
import { elapsedMs, instant, sleep, systemClock } from "../clock.ts";
import { type HoldfastError, hasCode, invalid } from "../errors.ts";
import type { Lease } from "../lease/lease.ts";
import { PATIENCE, type RequestOptions, type WithPatience } from "../lease/options.ts";
import { FirstRequest } from "./first-request.ts";
import type { Mutexes } from "./mutexes.ts";
import { isDown, isExhausted, timedOutAfterRetries } from "./outage.ts";

/** The options of `lockedIfPossible`. */
export interface LockedIfPossibleOptions extends RequestOptions {
  /**
   * How long the database can fail or stay unresponsive before one last request confirms the outage. A slower database
   * looks like an outage, so keep this well above your worst latency. It doesn't limit the wait for a busy lock. 500 to
   * 60,000 ms; default 2,000.
   */
  readonly answerWithinMs?: number;
}

type Work<T> = (lease: Lease | undefined) => T | Promise<T>;

const USAGE = "lockedIfPossible(locks, name, options, fn)";
/** The shortest time limit for a request: one slow round trip. */
const MIN_LIMIT_MS = 500;
/** How many times the check starts over because this process was held up. After that, the call rejects. */
const MAX_RESTARTS = 3;

/**
 * Use this only for locks that save work, never for locks that protect data: during an outage, every caller runs `fn`
 * concurrently.
 *
 * It works like `locks.request`, but fails open. If the database is down, full, or out of quota, it logs a warning and
 * calls `fn` with `undefined` instead of a lease. A database that's slower than `answerWithinMs` is treated as down.
 * `fn` runs at most once, and never without a lease after the call has found the lock busy.
 *
 * @throws The error from `fn`, the signal's reason, and any error from `request` that isn't an outage: for example,
 * LockTimeoutError for a busy lock, `unauthorized` for a wrong token, or `unavailable` for a rate limit.
 * @example
 * ```ts
 * const response = await lockedIfPossible(locks, "render:home", (lease) => fetch(url, { signal: lease?.signal ?? null }));
 * ```
 */
export function lockedIfPossible<T>(
  locks: Pick<Mutexes, "request">,
  name: string,
  options: LockedIfPossibleOptions,
  fn: (lease: Lease | undefined) => T | Promise<T>,
): Promise<T>;
/** The same, with the default options. Use it only for locks that save work. */
export function lockedIfPossible<T>(
  locks: Pick<Mutexes, "request">,
  name: string,
  fn: (lease: Lease | undefined) => T | Promise<T>,
): Promise<T>;
export async function lockedIfPossible<T>(
  locks: Pick<Mutexes, "request">,
  name: string,
  ...args: unknown[]
): Promise<T> {
  if (typeof locks?.request !== "function")
    throw invalid(`lockedIfPossible needs locks, such as createLocks(), as its first argument: ${USAGE}.`);
  const fn = args.pop() as Work<T>;
  if (typeof fn !== "function")
    throw invalid(`lockedIfPossible needs a function as its last argument: ${USAGE}.`);
  const [given = {}] = args as [LockedIfPossibleOptions?];
  checkObject(given, "option");
  const { answerWithinMs = 2000, ...options } = given;
  checkMs("answerWithinMs", answerWithinMs, MIN_LIMIT_MS, 60_000);

  const outcome = await requestUnlessDown(locks, name, options, answerWithinMs, fn);
  if ("result" in outcome) return outcome.result;
  console.warn(`holdfast: running without the lock ${JSON.stringify(name)}: ${outcome.outage.message}`);
  return await fn(undefined);
}

/**
 * Runs `fn` under the lock, or returns the outage that prevented it. An outage takes two failed calls in a row, because a
 * blocked thread or a Worker's stale clock can use up the time limit of one call without leaving a trace.
 */
async function requestUnlessDown<T>(
  locks: Pick<Mutexes, "request">,
  name: string,
  given: RequestOptions,
  answerWithinMs: number,
  fn: Work<T>,
): Promise<{ readonly result: T } | { readonly outage: HoldfastError }> {
  const started = instant(systemClock);
  // A failed call is canceled in the background by its attempt ID, which would end a later lease with the same ID.
  const { attemptId: _, ...reusable } = given;
  const remaining = (): RequestOptions =>
    given.waitMs === undefined
      ? reusable
      : { ...reusable, waitMs: given.waitMs - elapsedMs(systemClock, started) };
  let hasStarted = false;
  const work = (lease: Lease) => {
    hasStarted = true;
    return fn(lease);
  };

  let options = given;
  /** Set while the next call is the one that confirms an outage. */
  let confirmWithinMs: number | undefined;
  for (let restarts = 0; ; ) {
    const isConfirming = confirmWithinMs !== undefined;
    const first = new FirstRequest(confirmWithinMs ?? answerWithinMs, { retries: !isConfirming });
    const limited: WithPatience = { ...options, [PATIENCE]: first.limits };
    try {
      return { result: await locks.request(name, limited, work) };
    } catch (error) {
      if (hasStarted || !first.wasOnlyRequest) throw error;
      given.signal?.throwIfAborted();

      if (isExhausted(error)) {
        // A full database rejects joining the queue, but it can still tell a call that doesn't wait that the lock is held.
        try {
          const limits = new FirstRequest(answerWithinMs, { retries: false }).limits;
          const probe: WithPatience = { ...reusable, waitMs: 0, [PATIENCE]: limits };
          return { result: await locks.request(name, probe, work) };
        } catch (next) {
          if (hasStarted || !hasCode(next, "refused", "unavailable")) throw next;
          given.signal?.throwIfAborted();
          return { outage: error };
        }
      }
      if (!isDown(error, first)) {
        // Not an outage, so a temporary failure such as a rate limit gets the rest of the wait, as in `request`.
        const rest = remaining();
        if (!isTemporary(error) || (rest.waitMs !== undefined && rest.waitMs <= 0)) throw error;
        return { result: await locks.request(name, rest, fn) };
      }
      if (first.isLate()) {
        if (++restarts > MAX_RESTARTS) throw error;
        confirmWithinMs = undefined;
      } else if (isConfirming) return { outage: error };
      else {
        confirmWithinMs = timedOutAfterRetries(error)
          ? answerWithinMs
          : Math.max(answerWithinMs / 4, MIN_LIMIT_MS);
        // Requests that fail quickly must not turn a brief interruption into an outage.
        await sleep(systemClock, answerWithinMs - first.elapsedMs(), given.signal);
      }
      options = remaining();
    }
  }
}

function isTemporary(error: unknown): boolean {
  return hasCode(error, "unavailable") || (hasCode(error, "refused") && error.reason === "read-only");
}
