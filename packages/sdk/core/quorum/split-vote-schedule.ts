import { elapsedMs, instant, raceTimeout, sleep } from "../clock.ts";
import type { RunOptions } from "../store/store.ts";
import type { Quorum } from "./quorum.ts";
import type { FailedTry, SplitVote } from "./split-vote.ts";
import { chooseRetryDelayMs } from "./try-acquire.ts";

/** With up to five nodes, keeps a call within a free Worker's 50 subrequests, including withdrawals. */
const MAX_TRIES = 5;
/** How long to wait for the first try's missing votes, as a multiple of that try's duration. */
const LATE_VOTE_WAIT_FACTOR = 2;

/** Decides whether and when a call repeats a split vote. */
export class SplitVoteSchedule {
  /** The time from the start of the first try to the start of the current one. */
  earlierTriesMs = 0;
  #tryCount = 1;
  readonly #quorum: Quorum;
  readonly #options: RunOptions;
  readonly #spentMs: () => number;

  constructor(quorum: Quorum, options: RunOptions) {
    const startedAt = instant(quorum.clock);
    this.#quorum = quorum;
    this.#options = options;
    this.#spentMs = () => elapsedMs(quorum.clock, startedAt);
  }

  canRetry(): boolean {
    // It takes a second try to tell a possible winner from a loser, however short the budget is.
    return this.#tryCount === 1 || (this.#tryCount < MAX_TRIES && this.#remainingMs() > 0);
  }

  async waitForNextTry(failedTry: FailedTry, split: SplitVote): Promise<void> {
    const { clock } = this.#quorum;
    const { signal } = this.#options;
    // A distant node's vote often shows that the rival won. Waiting for it before withdrawing would block other callers.
    if (this.#tryCount === 1) {
      const lateVoteWaitMs = Math.min(LATE_VOTE_WAIT_FACTOR * this.#spentMs(), this.#remainingMs());
      await raceTimeout(clock, lateVoteWaitMs, failedTry.allVotes, signal);
    }
    const backoffMs = Math.min(
      chooseRetryDelayMs(this.#quorum, failedTry, this.#tryCount - 1),
      this.#remainingMs(),
    );
    await sleep(clock, backoffMs + this.#expiryWaitMs(failedTry, split), signal);
    this.#tryCount++;
    this.earlierTriesMs = Math.ceil(this.#spentMs());
  }

  /** Crashed callers never withdraw their votes. If the caller has time, save the last try for when they expire. */
  #expiryWaitMs({ freeInMs }: FailedTry, { possibleWinner }: SplitVote): number {
    const hasTime = this.#spentMs() + freeInMs < (this.#options.patienceMs ?? 0);
    return !possibleWinner && this.#tryCount === MAX_TRIES - 1 && hasTime ? freeInMs : 0;
  }

  #remainingMs(): number {
    return (this.#options.budgetMs ?? Number.POSITIVE_INFINITY) - this.#spentMs();
  }
}
