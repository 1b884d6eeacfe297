import type { Rules } from "./configurations.ts";
import { fencesBeyond, fencesOf, leastProposal, newestProposal } from "./properties.ts";
import {
  ASKING,
  canDoWithout,
  copy,
  ENDED,
  FREE,
  forget,
  HOLDING,
  nodeOf,
  type State,
  tryOf,
  VOTING,
  WITHDRAWN,
  WRITING,
} from "./state.ts";
import type { Visit } from "./transition.ts";

// Node steps: handling requests and expiring votes.

/** A node receives a vote request, possibly a duplicate. */
export function vote(state: State, t: number, n: number, rules: Rules, visit: Visit): void {
  const { phase, heard, withdrawn } = tryOf(state, t);
  const node = nodeOf(state, n);
  if (node.standing !== VOTING || node.holder !== FREE) return;
  if (phase !== ASKING && phase !== WRITING && phase !== WITHDRAWN) return;
  if (phase === WITHDRAWN && rules.forbids && withdrawn & (1 << n)) return;
  const asks = phase === ASKING && !(heard & (1 << n));
  // With synchronous timing, a vote that arrives after the token is chosen still counts toward the lease's duration.
  const confirms = rules.timing === "synchronous" && (asks || phase === WRITING);
  const give = (fence: number, told: boolean) => {
    const next = copy(state);
    const voter = nodeOf(next, n);
    voter.holder = t;
    voter.record = rules.takes === "any, and keeps its record" ? Math.max(node.record, fence) : fence;
    if (told && asks) hear(next, t, n, fence);
    if (told && confirms) tryOf(next, t).standing |= 1 << n;
    visit({ kind: "vote", attempt: t, node: n, fence, told }, next);
  };
  const known = fencesOf(state);
  const least = leastProposal(node, known);
  // A vote whose response is lost only matters if a write-back follows, so it's modeled just before the write-back.
  const canRaise = phase === WRITING && (rules.raises === "from its voter" || least <= tryOf(state, t).fence);
  if (rules.thorough || phase === WITHDRAWN || canRaise) give(least, false);
  if (!asks) {
    if (confirms) give(least, true);
    return;
  }
  // All tokens below the highest so far are equivalent, so only explore the smallest.
  const { fence: greatest } = tryOf(state, t);
  const bound = Math.max(node.record, node.minimum);
  if (rules.proposes === "the greatest" && greatest > bound) {
    give(greatest, true);
    return;
  }
  if (least < greatest) give(least, true);
  if (rules.takes !== "above its record")
    for (const fence of fencesBeyond(state, known, 0))
      if (fence <= bound && fence >= greatest && (rules.takes !== "equal to its record" || fence === bound))
        give(fence, true);
  for (const fence of fencesBeyond(state, known, bound)) if (fence >= greatest) give(fence, true);
  if (rules.minimum === "reached" && node.minimum > node.record && known.includes(node.minimum))
    give(node.minimum, true);
}

/** The client receives a vote. Only nodes that voted with the highest token are recorded as having the try's token. */
function hear(next: State, t: number, n: number, proposal: number): void {
  const attempt = tryOf(next, t);
  attempt.heard |= 1 << n;
  if (proposal < attempt.fence) return;
  if (proposal > attempt.fence)
    for (const node of next.nodes) node.fenced = node.fenced.filter((other) => other !== t);
  attempt.fence = proposal;
  nodeOf(next, n).fenced.push(t);
}

/** A node receives a late request from a finished try. */
export function voteOfEnded(state: State, n: number, visit: Visit): void {
  const node = nodeOf(state, n);
  if (node.standing !== VOTING || node.holder !== FREE) return;
  const next = copy(state);
  const voter = nodeOf(next, n);
  voter.holder = ENDED;
  voter.record = leastProposal(node, fencesOf(state));
  visit({ kind: "vote", attempt: ENDED, node: n, fence: voter.record, told: false }, next);
}

/** A node drops a vote because it expired by the node's clock, or was withdrawn. */
export function expire(state: State, n: number, rules: Rules, visit: Visit): void {
  const t = nodeOf(state, n).holder;
  if (t === FREE) return;
  const next = copy(state);
  drop(next, n, rules);
  if (t !== ENDED && rules.timing === "synchronous") {
    const { phase } = tryOf(next, t);
    // The client measures the TTL from before its request, so a try without a grant has also expired.
    if (phase === ASKING || phase === WRITING) forget(next, t, rules);
    if (phase === HOLDING && !canDoWithout(tryOf(next, t), n, rules)) return;
  }
  visit({ kind: "expire", attempt: t, node: n, fence: 0, told: false }, next);
}

export function withdraw(state: State, t: number, n: number, rules: Rules, visit: Visit): void {
  const node = nodeOf(state, n);
  const { phase, again, withdrawn } = tryOf(state, t);
  const mistaken = !rules.ownerPerTry && again && node.holder === t;
  const remembered = phase === WITHDRAWN && node.standing === VOTING && !(withdrawn & (1 << n));
  if (!mistaken && !remembered) return;
  const next = copy(state);
  if (node.holder === t) drop(next, n, rules);
  if (remembered) tryOf(next, t).withdrawn |= 1 << n;
  visit({ kind: "withdraw", attempt: mistaken ? ENDED : t, node: n, fence: 0, told: false }, next);
}

/** A node receives a write-back. A lost acknowledgment is modeled as the client ignoring it. */
export function raise(state: State, t: number, n: number, rules: Rules, visit: Visit): void {
  const { phase, fence } = tryOf(state, t);
  const node = nodeOf(state, n);
  if (phase !== WRITING || !rules.writesBack) return;
  if (node.standing !== VOTING && !(rules.raisesWhileBarred && node.holder === t)) return;
  if (rules.raises !== "always" && node.holder !== t) return;
  if (rules.raises === "from its voter, unless greater" && node.record > fence) return;
  const acknowledged = !node.fenced.includes(t);
  const marked = rules.mark === "written back" && node.mark < fence;
  if (!acknowledged && !marked && node.record >= fence) return;
  const next = copy(state);
  const raised = nodeOf(next, n);
  raised.record = Math.max(raised.record, fence);
  if (marked) raised.mark = fence;
  if (acknowledged) raised.fenced.push(t);
  visit({ kind: "raise", attempt: t, node: n, fence, told: acknowledged }, next);
}

/** A node receives a finished try's late write-back, with any token an earlier clock could have produced. */
export function raiseOfEnded(state: State, n: number, rules: Rules, visit: Visit): void {
  const { holder, record, standing } = nodeOf(state, n);
  if (standing !== VOTING || holder !== ENDED || !rules.writesBack) return;
  const newest = rules.proposes === "anything" ? Number.POSITIVE_INFINITY : newestProposal(state);
  for (const fence of fencesBeyond(state, fencesOf(state), record)) {
    if (fence >= newest) continue;
    const next = copy(state);
    nodeOf(next, n).record = fence;
    visit({ kind: "raise", attempt: ENDED, node: n, fence, told: false }, next);
  }
}

function drop(next: State, n: number, rules: Rules): void {
  const node = nodeOf(next, n);
  node.holder = FREE;
  if (!rules.keepsRecord) node.record = 0;
}
