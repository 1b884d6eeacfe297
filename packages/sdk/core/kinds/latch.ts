import type { LocksContext } from "../calls/context.ts";
import { checkKnown, checkMs, checkWhole } from "../check.ts";
import { elapsedMs, instant, randomFraction } from "../clock.ts";
import { randomToken } from "../commands/target.ts";
import { HoldfastError } from "../errors.ts";
import { type ParsedOptions, parseOptions } from "../lease/options.ts";
import { DAY_MS, MAX_LATCH_COUNT, MIN_KEEP_MS } from "../limits.ts";
import { pollingPace } from "../queue/pace.ts";
import { msUntilLastPoll } from "../queue/poll-plan.ts";
import { POLL } from "../queue/wake-up.ts";
import type { WakeUps } from "../queue/wake-ups.ts";

/** The options of `locks.latch`. */
export interface LatchOptions {
  /** The number to count down from. All callers must pass the same. 1 to 100,000. */
  readonly count: number;
  /**
   * How long an open latch is kept. After that, the name starts again at `count`. A closed latch is deleted after this
   * time without a count or a wait. If callers differ, the longest time applies. A latch takes about 100 bytes per
   * counted call. 1,000 to 86,400,000 ms (24 h); default 3,600,000 (1 h).
   */
  readonly keepMs?: number;
}

/** The options of a latch's `countDown`. */
export interface CountDownOptions {
  /**
   * Identifies what is counted, so that a job that is delivered twice counts once. 8 to 128 of the characters A-Z a-z
   * 0-9 _ . : - . Default: a random id per call, which makes the SDK's own retries safe.
   */
  readonly attemptId?: string;
  /** Cancels the call, which rejects with the signal's reason. The latch may have been counted down. */
  readonly signal?: AbortSignal;
}

/** The options of a latch's `wait`. */
export interface LatchWaitOptions {
  /**
   * How long to wait, network time included. 0 or less checks once. At most 2,147,483,647, or `Infinity`. Default
   * 10,000 ms.
   */
  readonly waitMs?: number;
  /** Cancels the wait, which rejects with the signal's reason. */
  readonly signal?: AbortSignal;
}

/** Opens once, for all current and later waiters, when it has been counted down to zero. */
export interface Latch {
  /**
   * Counts down by `n`, 1 to 100,000; default 1. An open latch stays open.
   *
   * @returns the remaining count: 0 when the latch is open.
   * @throws HoldfastError `unavailable` when the store did not answer (with an `attemptId`, repeating the call is
   * safe), `kind-mismatch` when the name is a lock, or a latch with another `count`.
   */
  countDown(n?: number, options?: CountDownOptions): Promise<number>;
  /**
   * Resolves when the latch is open. All waits of this object share one event stream for notifications. Without a
   * stream it polls at least every 2 seconds, and more often when the remaining count is small.
   *
   * @throws HoldfastError `timeout` when it was not open after `waitMs`, `unavailable`, `kind-mismatch`; the signal's
   * reason when it aborts.
   */
  wait(options?: LatchWaitOptions): Promise<void>;
  /** Returns the remaining count: 0 when the latch is open. One request. */
  remaining(): Promise<number>;
}

const HOUR_MS = 3_600_000;
/** With notifications, a waiter polls only in case one was missed. */
const HEARTBEAT_MS = 30_000;
/** Without notifications, the longest pause between two polls, ±25 %. */
const MAX_PAUSE_MS = 1600;
/** Time limit of one poll with its retries, even if the server's `Retry-After` is longer. */
const POLL_LIMIT_MS = 30_000;
/** Time limit of the single poll with `waitMs: 0`. */
const SINGLE_POLL_LIMIT_MS = 5000;

export function latch(
  context: LocksContext,
  currentWakeUps: () => WakeUps,
  name: string,
  options: LatchOptions,
): Latch {
  const { clock } = context;
  const { count, keepMs = HOUR_MS } = checkKnown(options, ["count", "keepMs"], "latch option");
  checkWhole("count", count, 1, MAX_LATCH_COUNT);
  checkMs("keepMs", keepMs, MIN_KEEP_MS, DAY_MS);
  const read = { count, keepMs, attempt: "", n: 0 };

  /** Polls after each notification and from time to time. */
  async function wait({ waitMs, signal }: ParsedOptions): Promise<void> {
    signal?.throwIfAborted();
    const started = instant(clock);
    const leftMs = () => waitMs - elapsedMs(clock, started);
    const wakeUps = currentWakeUps();
    const inbox = wakeUps.listen(randomToken(clock));
    const polling = pollingPace(clock, 2 * MAX_PAUSE_MS, false);
    let remaining: number | undefined;
    let subscribing = false;

    /** Opens the stream, then causes a poll: the latch may have opened before, without a notification. */
    async function subscribe(): Promise<void> {
      if (subscribing || wakeUps.open || !wakeUps.supported) return;
      subscribing = true;
      await wakeUps.ready();
      subscribing = false;
      if (wakeUps.open) inbox.put(POLL);
    }

    try {
      do {
        // However short the wait is, its first poll gets as long for an answer as that of a call which does not wait.
        const leastMs = remaining === undefined ? SINGLE_POLL_LIMIT_MS : 0;
        const budgetMs = Math.max(Math.min(leftMs(), POLL_LIMIT_MS), leastMs);
        const sentAt = instant(clock);
        remaining = await context.commands.latch(name, read, { signal, budgetMs, patienceMs: leftMs() });
        if (remaining === 0) return;
        if (leftMs() <= 0) break;
        void subscribe();
        const pauseMs = wakeUps.open
          ? HEARTBEAT_MS * (0.75 + randomFraction(clock) / 4)
          : polling.next({ position: remaining, freeInMs: Number.POSITIVE_INFINITY });
        const lastPollInMs = msUntilLastPoll(leftMs(), elapsedMs(clock, sentAt));
        // If a notification is lost, poll before the open latch is deleted.
        await inbox.next(Math.min(pauseMs, keepMs / 3, lastPollInMs), signal);
      } while (leftMs() > 0);
    } catch (error) {
      // The last poll failed only because the wait ended.
      const isLate = remaining !== undefined && leftMs() <= 0 && !signal?.aborted;
      if (!isLate || (error as Partial<HoldfastError>).code !== "unavailable") throw error;
    } finally {
      inbox.close();
    }
    throw new HoldfastError(
      "timeout",
      `the latch ${JSON.stringify(name)} was not open after ${waitMs} ms: ${remaining} of ${count} are missing.`,
    );
  }

  return {
    async countDown(n = 1, options = {}) {
      checkWhole("n", n, 1, MAX_LATCH_COUNT);
      const given = checkKnown(options, ["attemptId", "signal"], "countDown option");
      const { signal, attemptId = randomToken(clock) } = parseOptions(given, context.defaults, false);
      return context.commands.latch(name, { count, keepMs, attempt: attemptId, n }, { signal });
    },
    async wait(options = {}) {
      const given = checkKnown(options, ["waitMs", "signal"], "wait option");
      await context.closing.run(parseOptions(given, context.defaults, false), wait);
    },
    remaining: async () => context.commands.latch(name, { ...read, keepMs: 0 }, {}),
  };
}
