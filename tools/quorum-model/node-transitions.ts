import { fencesAbove, fencesOf, minProposal, newestProposal } from "./invariants.ts";
import type { Rules } from "./protocol-rules-and-mutants.ts";
import {
  COLLECTING_VOTES,
  cloneState,
  ENDED,
  endTry,
  FREE,
  HOLDING,
  keepsMajorityWithout,
  nodeOf,
  type State,
  tryOf,
  VOTING,
  WITHDRAWN,
  WRITING_BACK,
} from "./protocol-state.ts";
import type { Visit } from "./state-transition.ts";

// Node steps: handling requests and expiring votes.

/** A node receives a vote request, possibly a duplicate. */
export function vote(state: State, t: number, n: number, rules: Rules, visit: Visit): void {
  const { phase, receivedVotes, withdrawnNodes } = tryOf(state, t);
  const node = nodeOf(state, n);
  if (node.standing !== VOTING || node.holder !== FREE) return;
  if (phase !== COLLECTING_VOTES && phase !== WRITING_BACK && phase !== WITHDRAWN) return;
  if (phase === WITHDRAWN && rules.rejectsWithdrawnTries && withdrawnNodes & (1 << n)) return;
  const awaitsVote = phase === COLLECTING_VOTES && !(receivedVotes & (1 << n));
  // With synchronous timing, a vote that arrives after the token is chosen still counts toward the lease's duration.
  const countsTowardLease = rules.timing === "synchronous" && (awaitsVote || phase === WRITING_BACK);
  const castVote = (fence: number, isReplyDelivered: boolean) => {
    const next = cloneState(state);
    const voter = nodeOf(next, n);
    voter.holder = t;
    voter.record =
      rules.acceptedProposals === "any, and keeps its record" ? Math.max(node.record, fence) : fence;
    if (isReplyDelivered && awaitsVote) receiveVote(next, t, n, fence);
    if (isReplyDelivered && countsTowardLease) tryOf(next, t).standing |= 1 << n;
    visit({ kind: "vote", attempt: t, node: n, fence, told: isReplyDelivered }, next);
  };
  const knownFences = fencesOf(state);
  const minFence = minProposal(node, knownFences);
  // A vote whose response is lost only matters if a write-back follows, so it's modeled just before the write-back.
  const canWriteBack =
    phase === WRITING_BACK &&
    (rules.acceptsWriteBack === "from its voter" || minFence <= tryOf(state, t).fence);
  if (rules.includesAllSteps || phase === WITHDRAWN || canWriteBack) castVote(minFence, false);
  if (!awaitsVote) {
    if (countsTowardLease) castVote(minFence, true);
    return;
  }
  // All tokens below the highest so far are equivalent, so only explore the smallest.
  const { fence: maxFence } = tryOf(state, t);
  const lowerBound = Math.max(node.record, node.minimum);
  if (rules.proposedToken === "the greatest" && maxFence > lowerBound) {
    castVote(maxFence, true);
    return;
  }
  if (minFence < maxFence) castVote(minFence, true);
  if (rules.acceptedProposals !== "above its record")
    for (const fence of fencesAbove(state, knownFences, 0))
      if (
        fence <= lowerBound &&
        fence >= maxFence &&
        (rules.acceptedProposals !== "equal to its record" || fence === lowerBound)
      )
        castVote(fence, true);
  for (const fence of fencesAbove(state, knownFences, lowerBound))
    if (fence >= maxFence) castVote(fence, true);
  if (rules.minimum === "reached" && node.minimum > node.record && knownFences.includes(node.minimum))
    castVote(node.minimum, true);
}

/** The client receives a vote. Only nodes that voted with the highest token are recorded as having the try's token. */
function receiveVote(next: State, t: number, n: number, proposal: number): void {
  const attempt = tryOf(next, t);
  attempt.receivedVotes |= 1 << n;
  if (proposal < attempt.fence) return;
  if (proposal > attempt.fence)
    for (const node of next.nodes) node.tokenHistory = node.tokenHistory.filter((other) => other !== t);
  attempt.fence = proposal;
  nodeOf(next, n).tokenHistory.push(t);
}

/** A node receives a late request from a finished try. */
export function voteForEndedTry(state: State, n: number, visit: Visit): void {
  const node = nodeOf(state, n);
  if (node.standing !== VOTING || node.holder !== FREE) return;
  const next = cloneState(state);
  const voter = nodeOf(next, n);
  voter.holder = ENDED;
  voter.record = minProposal(node, fencesOf(state));
  visit({ kind: "vote", attempt: ENDED, node: n, fence: voter.record, told: false }, next);
}

/** A node drops a vote because it expired by the node's clock, or was withdrawn. */
export function expire(state: State, n: number, rules: Rules, visit: Visit): void {
  const t = nodeOf(state, n).holder;
  if (t === FREE) return;
  const next = cloneState(state);
  dropVote(next, n, rules);
  if (t !== ENDED && rules.timing === "synchronous") {
    const { phase } = tryOf(next, t);
    // The client measures the TTL from before its request, so a try without a grant has also expired.
    if (phase === COLLECTING_VOTES || phase === WRITING_BACK) endTry(next, t, rules);
    if (phase === HOLDING && !keepsMajorityWithout(tryOf(next, t), n, rules)) return;
  }
  visit({ kind: "expire", attempt: t, node: n, fence: 0, told: false }, next);
}

export function withdraw(state: State, t: number, n: number, rules: Rules, visit: Visit): void {
  const node = nodeOf(state, n);
  const { phase, isRetry, withdrawnNodes } = tryOf(state, t);
  const hitsWrongTry = !rules.ownerPerTry && isRetry && node.holder === t;
  const isTracked = phase === WITHDRAWN && node.standing === VOTING && !(withdrawnNodes & (1 << n));
  if (!hitsWrongTry && !isTracked) return;
  const next = cloneState(state);
  if (node.holder === t) dropVote(next, n, rules);
  if (isTracked) tryOf(next, t).withdrawnNodes |= 1 << n;
  visit({ kind: "withdraw", attempt: hitsWrongTry ? ENDED : t, node: n, fence: 0, told: false }, next);
}

/** A node receives a write-back. A lost acknowledgment is modeled as the client ignoring it. */
export function writeBack(state: State, t: number, n: number, rules: Rules, visit: Visit): void {
  const { phase, fence } = tryOf(state, t);
  const node = nodeOf(state, n);
  if (phase !== WRITING_BACK || !rules.writesBack) return;
  if (node.standing !== VOTING && !(rules.acceptsWriteBackWhileBarred && node.holder === t)) return;
  if (rules.acceptsWriteBack !== "always" && node.holder !== t) return;
  if (rules.acceptsWriteBack === "from its voter, unless greater" && node.record > fence) return;
  const acknowledged = !node.tokenHistory.includes(t);
  const updatesMark = rules.mark === "written back" && node.mark < fence;
  if (!acknowledged && !updatesMark && node.record >= fence) return;
  const next = cloneState(state);
  const targetNode = nodeOf(next, n);
  targetNode.record = Math.max(targetNode.record, fence);
  if (updatesMark) targetNode.mark = fence;
  if (acknowledged) targetNode.tokenHistory.push(t);
  visit({ kind: "raise", attempt: t, node: n, fence, told: acknowledged }, next);
}

/** A node receives a finished try's late write-back, with any token an earlier clock could have produced. */
export function writeBackForEndedTry(state: State, n: number, rules: Rules, visit: Visit): void {
  const { holder, record, standing } = nodeOf(state, n);
  if (standing !== VOTING || holder !== ENDED || !rules.writesBack) return;
  const latestProposal =
    rules.proposedToken === "anything" ? Number.POSITIVE_INFINITY : newestProposal(state);
  for (const fence of fencesAbove(state, fencesOf(state), record)) {
    if (fence >= latestProposal) continue;
    const next = cloneState(state);
    nodeOf(next, n).record = fence;
    visit({ kind: "raise", attempt: ENDED, node: n, fence, told: false }, next);
  }
}

function dropVote(next: State, n: number, rules: Rules): void {
  const node = nodeOf(next, n);
  node.holder = FREE;
  if (!rules.keepsRecord) node.record = 0;
}
