import { elapsedMs, instant, raceTimeout, sleep } from "../clock.ts";
import type { AttemptTerms, Claim } from "../commands/acquire-attempt-fields.ts";
import type { AcquireAllReply } from "../commands/decode-replies.ts";
import type { RunOptions } from "../store/store.ts";
import { acquireMajority } from "./acquire-majority.ts";
import type { QuorumClient } from "./quorum.ts";
import { findSplitVote, findUnchangedVote, type SplitVote, SplitVoteError } from "./split-vote.ts";
import { chooseRetryDelayMs, createTry } from "./try-acquire.ts";

/** Keeps a call within a free Worker's 50 subrequests, including withdrawals. */
const MAX_TRIES = 5;
/** How long to wait for the first try's missing votes, as a multiple of that try's duration. */
const LATE_VOTE_WAIT_FACTOR = 2;

/**
 * Acquires all the locks or none, for a caller that gives up after `held`. A split vote is repeated, because all its
 * callers would otherwise give up on a free lock.
 *
 * If missing nodes leave it unclear whether a rival won, the next try starts with a node that voted for that rival. A
 * loser withdraws its vote, and a winner keeps it.
 *
 * @throws HoldfastError `unavailable` if too few nodes vote, or the vote stays split.
 */
export async function acquireUnlessHeld(
  client: QuorumClient,
  names: readonly string[],
  claim: Claim,
  terms: AttemptTerms,
  options: RunOptions,
): Promise<Exclude<AcquireAllReply, { status: "apart" }>> {
  const { clock, nodeTimeoutMs } = client;
  const { budgetMs = Number.POSITIVE_INFINITY, patienceMs = 0, signal } = options;
  const startedAt = instant(clock);
  const capToBudget = (ms: number): number => Math.min(ms, budgetMs - elapsedMs(clock, startedAt));
  let rival: SplitVote["possibleWinner"];
  let unsettled = false;
  for (let tryCount = 1; ; tryCount++) {
    const earlierTriesMs = tryCount === 1 ? 0 : Math.ceil(elapsedMs(clock, startedAt));
    const acquireTry = createTry(client, names, claim, terms);
    const outcome = await acquireMajority(client, acquireTry, rival?.node, 1, options);
    if (outcome.status === "ended") return outcome;
    // The caller times its lease from the first try. Reporting the lost time makes it extend a lease that's too short.
    if (outcome.status === "granted")
      return { ...outcome, remainingMs: Math.max(outcome.remainingMs - earlierTriesMs, 0) };
    const { rejectedBy, votes, allVotes, ...busyReply } = outcome;
    unsettled ||= busyReply.unsettled === true;
    const retryInMs = chooseRetryDelayMs(client, busyReply, rejectedBy ? 0 : 1);
    const heldReply = { ...busyReply, unsettled, retryInMs };

    const unchangedVote = rival && findUnchangedVote(rival, votes);
    const splitVote = unchangedVote ?? findSplitVote(client, outcome, acquireTry.claim.owner);
    rival = splitVote?.possibleWinner;
    if (!splitVote) return heldReply;
    // A try waits at most `nodeTimeoutMs` for its votes, so an older vote belongs to a winner. After a split, though, it
    // could belong to a loser whose withdrawal is slow.
    if (tryCount === 1 && rival && rival.heldForMs > nodeTimeoutMs) return heldReply;

    const spentMs = elapsedMs(clock, startedAt);
    // It takes a second try to tell a possible winner from a loser, however short the budget is.
    if (tryCount === MAX_TRIES || (tryCount > 1 && spentMs >= budgetMs)) {
      if (unchangedVote) return heldReply;
      throw new SplitVoteError();
    }
    // A distant node's vote often shows that the rival won. Waiting for it before withdrawing would block other callers.
    if (tryCount === 1)
      await raceTimeout(clock, capToBudget(LATE_VOTE_WAIT_FACTOR * spentMs), allVotes, signal);
    // Crashed callers never withdraw their votes. If the caller has time, save the last try for when they expire.
    const shouldAwaitExpiry =
      !rival && tryCount === MAX_TRIES - 1 && spentMs + busyReply.freeInMs < patienceMs;
    const backoffMs = capToBudget(chooseRetryDelayMs(client, busyReply, tryCount - 1));
    await sleep(clock, backoffMs + (shouldAwaitExpiry ? busyReply.freeInMs : 0), signal);
    if (!unchangedVote && !findSplitVote(client, outcome, acquireTry.claim.owner)) return heldReply;
  }
}
