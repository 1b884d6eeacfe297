import type { AttemptTerms, Claim } from "../commands/acquire-attempt-fields.ts";
import type { AcquireAllReply } from "../commands/decode-replies.ts";
import type { RunOptions } from "../store/store.ts";
import { acquireMajority } from "./acquire-majority.ts";
import type { QuorumClient } from "./quorum.ts";
import { findSplitVote, hasRivalOutlastedTry, type SplitVote, SplitVoteError } from "./split-vote.ts";
import { SplitVoteSchedule } from "./split-vote-schedule.ts";
import { chooseRetryDelayMs, createTry } from "./try-acquire.ts";

/**
 * Acquires all the locks or none, for a caller that gives up after `held`. A split vote is repeated, because all its
 * callers would otherwise give up on a free lock.
 *
 * If missing nodes leave it unclear whether a rival won, later tries check that rival's vote. A loser withdraws its
 * vote, and a winner keeps it.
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
  const schedule = new SplitVoteSchedule(client, options);
  let previousSplit: SplitVote | undefined;
  let unsettled = false;
  for (;;) {
    const acquireTry = createTry(client, names, claim, terms);
    const outcome = await acquireMajority(client, acquireTry, previousSplit?.firstNode, 1, options);
    if (outcome.status === "ended") return outcome;
    // The caller times its lease from the first try. Reporting the lost time makes it extend a lease that's too short.
    if (outcome.status === "granted")
      return { ...outcome, remainingMs: Math.max(outcome.remainingMs - schedule.earlierTriesMs, 0) };

    const { rejectedBy, votes: _votes, allVotes: _allVotes, ...busyReply } = outcome;
    unsettled ||= busyReply.unsettled === true;
    const retryInMs = chooseRetryDelayMs(client, busyReply, rejectedBy ? 0 : 1);
    const heldReply = { ...busyReply, unsettled, retryInMs };

    const findSplit = () => findSplitVote(client, outcome, acquireTry.claim.owner, previousSplit);
    const split = findSplit();
    if (!split || (!previousSplit && hasRivalOutlastedTry(client, split))) return heldReply;
    if (!schedule.canRetry()) {
      if (split.hasRivalKeptVote) return heldReply;
      throw new SplitVoteError();
    }

    await schedule.waitForNextTry(outcome, split);
    // Votes that arrived during the wait may show that the rival won.
    if (!findSplit()) return heldReply;
    previousSplit = split;
  }
}
