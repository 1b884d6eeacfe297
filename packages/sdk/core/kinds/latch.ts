import type { LocksContext } from "../calls/context.ts";
import { elapsedMs, instant, randomFraction } from "../clock.ts";
import { randomToken } from "../commands/target.ts";
import { HoldfastError } from "../errors.ts";
import { type ParsedOptions, parseOptions } from "../lease/options.ts";
import { DAY_MS, MAX_LATCH_COUNT, MIN_KEEP_MS } from "../limits.ts";
import { OutageDetector } from "../queue/outage-detector.ts";
import { msUntilLastPoll } from "../queue/poll-plan.ts";
import { pollingSchedule } from "../queue/poll-schedule.ts";
import { POLL_WAKE_UP } from "../queue/wake-up-message.ts";
import type { WakeUpStream } from "../queue/wake-up-stream.ts";
import { checkKnown, checkMs, checkWhole } from "../validate.ts";

/** Options for `locks.latch`. */
export interface LatchOptions {
  /** The initial count. All callers must pass the same value. Range: 1 to 100,000. */
  readonly count: number;
  /**
   * How long to keep an open latch before it resets to `count`. A closed latch is deleted after this long without a
   * countdown or wait. If callers pass different values, the longest applies. A latch uses about 100 bytes per counted
   * call. Range: 1,000 to 86,400,000 ms (24 h). Default: 3,600,000 (1 h).
   */
  readonly keepMs?: number;
}

/** Options for a latch's `countDown`. */
export interface CountDownOptions {
  /**
   * Deduplicates countdowns, so a job delivered twice only counts once. Must be 8 to 128 characters from
   * A-Z a-z 0-9 _ . : - . Default: a random ID per call, which makes the SDK's own retries safe.
   */
  readonly attemptId?: string;
  /** Aborts the call, rejecting with the signal's reason. The count may still have been decremented. */
  readonly signal?: AbortSignal;
}

/** Options for a latch's `wait`. */
export interface LatchWaitOptions {
  /**
   * How long to wait, including network time. 0 or less checks once. Maximum: 2,147,483,647, or `Infinity`. Default:
   * 10,000 ms.
   */
  readonly waitMs?: number;
  /** Aborts the wait, rejecting with the signal's reason. */
  readonly signal?: AbortSignal;
}

/** A latch that opens once, for all current and future waiters, when its count reaches zero. */
export interface Latch {
  /**
   * Decrements the count by `n` (1 to 100,000; default 1). An open latch stays open.
   *
   * @returns The remaining count, or 0 if the latch is open.
   * @throws HoldfastError `unavailable` if the store doesn't respond (retrying is safe with an `attemptId`), or
   * `kind-mismatch` if the name belongs to a lock or to a latch with a different `count`.
   */
  countDown(n?: number, options?: CountDownOptions): Promise<number>;
  /**
   * Resolves when the latch is open. All waits on this object share one event stream for notifications. Without a
   * stream, a wait polls at least every 2 seconds, and more often when the remaining count is low.
   *
   * @throws HoldfastError `timeout` if the latch isn't open within `waitMs`, `unavailable`, or `kind-mismatch`; the
   * signal's reason if aborted.
   */
  wait(options?: LatchWaitOptions): Promise<void>;
  /** Returns the remaining count, or 0 if the latch is open. Sends one request. */
  remaining(): Promise<number>;
}

const HOUR_MS = 3_600_000;
/** With notifications, a waiter polls only in case one was missed. */
const HEARTBEAT_MS = 30_000;
/** Maximum polling interval without notifications, ±25%. */
const MAX_PAUSE_MS = 1600;
/** Timeout for one poll including retries, even if the server's `Retry-After` is longer. */
const POLL_LIMIT_MS = 30_000;
/** Timeout for the single poll when `waitMs` is 0. */
const SINGLE_POLL_LIMIT_MS = 5000;

export function createLatch(
  context: LocksContext,
  currentWakeUps: () => WakeUpStream,
  name: string,
  options: LatchOptions,
): Latch {
  const { clock } = context;
  const { count, keepMs = HOUR_MS } = checkKnown(options, ["count", "keepMs"], "latch option");
  checkWhole("count", count, 1, MAX_LATCH_COUNT);
  checkMs("keepMs", keepMs, MIN_KEEP_MS, DAY_MS);
  const readRequest = { count, keepMs, attempt: "", n: 0 };

  async function wait({ waitMs, signal }: ParsedOptions): Promise<void> {
    signal?.throwIfAborted();
    const startedAt = instant(clock);
    const leftMs = () => waitMs - elapsedMs(clock, startedAt);
    const wakeUps = currentWakeUps();
    const inbox = wakeUps.listen(randomToken(clock));
    const polling = pollingSchedule(clock, 2 * MAX_PAUSE_MS, false);
    const outage = new OutageDetector(context.current);
    const onSend = () => outage.onSend();
    let remaining: number | undefined;
    let subscribing = false;

    /** Opens the stream, then triggers a poll in case the latch opened before the subscription started. */
    async function subscribe(): Promise<void> {
      if (subscribing || wakeUps.open || !wakeUps.supported) return;
      subscribing = true;
      await wakeUps.ready();
      subscribing = false;
      if (wakeUps.open) inbox.put(POLL_WAKE_UP);
    }

    try {
      do {
        const minBudgetMs = remaining === undefined ? SINGLE_POLL_LIMIT_MS : 0;
        const budgetMs = Math.max(Math.min(leftMs(), POLL_LIMIT_MS), minBudgetMs);
        const sentAt = instant(clock);
        remaining = await context.commands.latch(name, readRequest, {
          signal,
          budgetMs,
          patienceMs: leftMs(),
          onSend,
        });
        outage.onReply();
        if (remaining === 0) return;
        if (leftMs() <= 0) break;
        void subscribe();
        const pauseMs = wakeUps.open
          ? HEARTBEAT_MS * (0.75 + randomFraction(clock) / 4)
          : polling.next({ position: remaining, freeInMs: Number.POSITIVE_INFINITY });
        const lastPollInMs = msUntilLastPoll(leftMs(), elapsedMs(clock, sentAt));
        // Poll at least every `keepMs / 3`. Otherwise, if a notification is lost, the latch could open and be deleted
        // between two polls.
        await inbox.next(Math.min(pauseMs, keepMs / 3, lastPollInMs), signal);
      } while (leftMs() > 0);
    } catch (error) {
      // The last poll may have failed only because the wait ended. That's reported as a timeout below.
      const isPastDeadline = remaining !== undefined && leftMs() <= 0 && !signal?.aborted;
      if (!isPastDeadline || (error as Partial<HoldfastError>).code !== "unavailable") throw error;
      outage.cause = error;
    } finally {
      inbox.close();
    }
    throw (
      outage.error() ??
      new HoldfastError(
        "timeout",
        `the latch ${JSON.stringify(name)} didn't open within ${waitMs} ms: ${remaining} of ${count} counts left.`,
      )
    );
  }

  return {
    async countDown(n = 1, options = {}) {
      checkWhole("n", n, 1, MAX_LATCH_COUNT);
      const checkedOptions = checkKnown(options, ["attemptId", "signal"], "countDown option");
      const { signal, attemptId = randomToken(clock) } = parseOptions(
        checkedOptions,
        context.defaults,
        false,
      );
      return context.commands.latch(name, { count, keepMs, attempt: attemptId, n }, { signal });
    },
    async wait(options = {}) {
      const checkedOptions = checkKnown(options, ["waitMs", "signal"], "wait option");
      await context.closing.run(parseOptions(checkedOptions, context.defaults, false), wait);
    },
    remaining: async () => context.commands.latch(name, { ...readRequest, keepMs: 0 }, {}),
  };
}
