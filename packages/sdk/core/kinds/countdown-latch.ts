import { DAY_MS, MAX_LATCH_COUNT, MIN_LATCH_KEEP_MS } from "../argument-limits.ts";
import type { LocksContext } from "../calls/client-context.ts";
import { elapsedMs, instant, randomFraction } from "../clock.ts";
import { HoldfastError, invalid } from "../errors.ts";
import { type ParsedOptions, parseOptions } from "../lease/parse-options.ts";
import { OutageDetector } from "../queue/outage-detector.ts";
import { msUntilLastPoll } from "../queue/poll-planner.ts";
import { scheduleWithoutNotifications } from "../queue/poll-schedule.ts";
import { POLL_NOW_MESSAGE } from "../queue/wake-up-message.ts";
import type { WakeUpStream } from "../queue/wake-up-stream.ts";
import { randomToken } from "../random-token.ts";
import { checkKnown, checkMs, checkWhole } from "../validate-arguments.ts";

/** Options for `locks.latch`. */
export interface LatchOptions {
  /** The initial count. All callers must pass the same value. Range: 1 to 100,000. */
  readonly count: number;
  /**
   * How long the latch is remembered. It resets to `count` this long after it opens or, while it's closed, after this
   * long without a countdown or wait. Set it higher than the longest such gap. If callers pass different values, the
   * longest applies. A latch uses about 100 bytes per counted call. Range: 1,000 to 86,400,000 ms (24 h).
   */
  readonly keepMs: number;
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

/** With notifications, a waiter polls only in case one was missed. */
const HEARTBEAT_POLL_MS = 30_000;
/** Maximum polling interval without notifications, ±25%. */
const MAX_POLL_INTERVAL_MS = 1600;
/** Timeout for one poll including retries, even if the server's `Retry-After` is longer. */
const POLL_TIMEOUT_MS = 30_000;
/** Timeout for the single poll when `waitMs` is 0. */
const SINGLE_POLL_TIMEOUT_MS = 5000;

export function createLatch(
  context: LocksContext,
  getWakeUpStream: () => WakeUpStream,
  name: string,
  options: LatchOptions,
): Latch {
  const { clock } = context;
  const { count, keepMs } = checkKnown(options, ["count", "keepMs"], "latch option");
  checkWhole("count", count, 1, MAX_LATCH_COUNT);
  if (keepMs === undefined)
    throw invalid(
      "a latch needs the keepMs option, because it forgets its count after that long without a countdown or wait: " +
        "locks.latch(name, { count, keepMs: 86_400_000 }).",
    );
  checkMs("keepMs", keepMs, MIN_LATCH_KEEP_MS, DAY_MS);
  const readCountRequest = { count, keepMs, attempt: "", n: 0 };

  async function waitUntilOpen({ waitMs, signal }: ParsedOptions): Promise<void> {
    signal?.throwIfAborted();
    const startedAt = instant(clock);
    const remainingWaitMs = () => waitMs - elapsedMs(clock, startedAt);
    const wakeUpStream = getWakeUpStream();
    const inbox = wakeUpStream.listen(randomToken(clock));
    const pollSchedule = scheduleWithoutNotifications(clock, 2 * MAX_POLL_INTERVAL_MS, false);
    const outageDetector = new OutageDetector(context.current);
    const onSend = () => outageDetector.onSend();
    let remainingCount: number | undefined;
    let isSubscribing = false;

    /** Opens the stream, then triggers a poll in case the latch opened before the subscription started. */
    async function subscribeThenPoll(): Promise<void> {
      if (isSubscribing || wakeUpStream.open || !wakeUpStream.supported) return;
      isSubscribing = true;
      await wakeUpStream.ready();
      isSubscribing = false;
      if (wakeUpStream.open) inbox.put(POLL_NOW_MESSAGE);
    }

    try {
      do {
        const minTimeoutMs = remainingCount === undefined ? SINGLE_POLL_TIMEOUT_MS : 0;
        const budgetMs = Math.max(Math.min(remainingWaitMs(), POLL_TIMEOUT_MS), minTimeoutMs);
        const sentAt = instant(clock);
        remainingCount = await context.commands.latch(name, readCountRequest, {
          signal,
          budgetMs,
          patienceMs: remainingWaitMs(),
          onSend,
        });
        outageDetector.onReply();
        if (remainingCount === 0) return;
        if (remainingWaitMs() <= 0) break;
        void subscribeThenPoll();
        const pollDelayMs = wakeUpStream.open
          ? HEARTBEAT_POLL_MS * (0.75 + randomFraction(clock) / 4)
          : pollSchedule.next({ position: remainingCount, freeInMs: Number.POSITIVE_INFINITY });
        const lastPollInMs = msUntilLastPoll(remainingWaitMs(), elapsedMs(clock, sentAt));
        // Poll at least every `keepMs / 3`. Otherwise, if a notification is lost, the latch could open and be deleted
        // between two polls.
        await inbox.next(Math.min(pollDelayMs, keepMs / 3, lastPollInMs), signal);
      } while (remainingWaitMs() > 0);
    } catch (error) {
      // The last poll may have failed only because the wait ended. That's reported as a timeout below.
      const isPastDeadline = remainingCount !== undefined && remainingWaitMs() <= 0 && !signal?.aborted;
      if (!isPastDeadline || (error as Partial<HoldfastError>).code !== "unavailable") throw error;
      outageDetector.cause = error;
    } finally {
      inbox.close();
    }
    throw (
      outageDetector.error() ??
      new HoldfastError(
        "timeout",
        `the latch ${JSON.stringify(name)} didn't open within ${waitMs} ms: ${remainingCount} of ${count} counts left.`,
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
      await context.closeController.run(parseOptions(checkedOptions, context.defaults, false), waitUntilOpen);
    },
    remaining: async () => context.commands.latch(name, { ...readCountRequest, keepMs: 0 }, {}),
  };
}
