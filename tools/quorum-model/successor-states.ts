import { proposalAboveAll } from "./invariants.ts";
import {
  expire,
  vote,
  voteForEndedTry,
  withdraw,
  writeBack,
  writeBackForEndedTry,
} from "./node-transitions.ts";
import { NODE_COUNT, type Rules } from "./protocol-rules-and-mutants.ts";
import {
  COLLECTING_VOTES,
  cloneState,
  countBits,
  endTry,
  HOLDING,
  isActive,
  PAST_GRANT,
  type State,
  tryOf,
  UNUSED,
  WAIT_FINISHED,
  WITHDRAWN,
  WRITING_BACK,
  wasGranted,
} from "./protocol-state.ts";
import { visitReadmissionSteps } from "./rejoin-after-data-loss.ts";
import type { Visit } from "./state-transition.ts";

// Messages can be delayed, duplicated, or lost, so the state doesn't store them. A message is deliverable once its
// sender's phase implies it was sent. Whether a response arrives is decided when the node sends it. A stopped, paused,
// or crashed client takes no more steps. All finished tries share the ID ENDED.

/** Visits every state reachable in one step. */
export function visitSuccessors(state: State, rules: Rules, visit: Visit): void {
  if (rules.losses > 0) {
    visitReadmissionSteps(state, rules, visit);
    if (!rules.includesAllSteps && state.nodes.some(({ standing }) => standing === WAIT_FINISHED)) return;
  }
  beginTry(state, rules, visit);
  for (let t = 0; t < state.tries.length; t++) {
    chooseToken(state, t, rules, visit);
    grantLease(state, t, rules, visit);
    finishTry(state, t, rules, visit);
    for (let n = 0; n < NODE_COUNT; n++) {
      vote(state, t, n, rules, visit);
      writeBack(state, t, n, rules, visit);
      withdraw(state, t, n, rules, visit);
    }
  }
  for (let n = 0; n < NODE_COUNT; n++) {
    expire(state, n, rules, visit);
    if (!rules.includesAllSteps) continue;
    voteForEndedTry(state, n, visit);
    writeBackForEndedTry(state, n, rules, visit);
  }
}

// Client steps: start a try, choose its token, acquire the lease, and finish.

function beginTry(state: State, rules: Rules, visit: Visit): void {
  const attempt = state.tries.findIndex(({ phase }) => phase === UNUSED);
  if (state.tries.filter(isActive).length === rules.clients) return;
  const next = cloneState(state);
  const newAttempt = tryOf(next, attempt);
  newAttempt.phase = COLLECTING_VOTES;
  newAttempt.isRetry = state.hasAbandonedTry;
  if (rules.proposedToken === "the greatest") newAttempt.fence = proposalAboveAll(state);
  next.hasAbandonedTry = false;
  for (const other of next.tries)
    if (wasGranted(other)) newAttempt.priorGrantFence = Math.max(newAttempt.priorGrantFence, other.fence);
  visit({ kind: "begin", attempt, node: -1, fence: 0, told: newAttempt.isRetry }, next);
}

/** Once a majority has voted, their highest token becomes the lease's token. */
function chooseToken(state: State, t: number, rules: Rules, visit: Visit): void {
  const { phase, receivedVotes, fence } = tryOf(state, t);
  if (phase !== COLLECTING_VOTES || countBits(receivedVotes) < rules.majority) return;
  const next = cloneState(state);
  const attempt = tryOf(next, t);
  attempt.phase = WRITING_BACK;
  attempt.receivedVotes = 0;
  visit({ kind: "fix", attempt: t, node: -1, fence, told: false }, next);
}

/** The grant becomes valid once enough nodes have its token, unless it expired by the client's clock. */
function grantLease(state: State, t: number, rules: Rules, visit: Visit): void {
  const { phase, fence, standing } = tryOf(state, t);
  if (phase !== WRITING_BACK) return;
  if (state.nodes.filter(({ tokenHistory }) => tokenHistory.includes(t)).length < rules.requiredAcks) return;
  const synchronous = rules.timing === "synchronous";
  if (synchronous && countBits(standing) < rules.majority) return;
  const next = cloneState(state);
  const attempt = tryOf(next, t);
  attempt.phase = HOLDING;
  attempt.predatesLoss = false;
  attempt.isRetry = false;
  attempt.priorGrantFence = 0;
  // Without clock assumptions, how long a client relies on its lease doesn't affect other clients.
  if (synchronous) visit({ kind: "count", attempt: t, node: -1, fence, told: false }, next);
  else finishTry(next, t, rules, visit, "count");
}

/** The client releases its lease, gives up, or crashes. */
function finishTry(state: State, t: number, rules: Rules, visit: Visit, kind: "end" | "count" = "end"): void {
  const { phase, fence } = tryOf(state, t);
  if (!isActive(tryOf(state, t))) return;
  const next = cloneState(state);
  endTry(next, t, rules);
  next.hasAbandonedTry = !rules.ownerPerTry && phase !== HOLDING;
  visit({ kind, attempt: t, node: -1, fence, told: false }, next);
  trackFinishedTry(state, t, rules, (trackedState) =>
    visit({ kind, attempt: t, node: -1, fence, told: true }, trackedState),
  );
}

/** Tracks one grant or withdrawn try for comparison with later steps. */
function trackFinishedTry(state: State, t: number, rules: Rules, onTracked: (next: State) => void): void {
  if (state.tries.some(({ phase }) => phase === PAST_GRANT || phase === WITHDRAWN)) return;
  const { phase } = tryOf(state, t);
  if (rules.searchTarget === "orphans" ? phase === HOLDING : phase !== HOLDING) return;
  const next = cloneState(state);
  const { fence } = tryOf(state, t);
  const { nodes } = cloneState(state);
  endTry(next, t, rules);
  const trackedTry = tryOf(next, t);
  if (rules.searchTarget === "orphans") {
    trackedTry.phase = WITHDRAWN;
    next.nodes.forEach((node, n) => {
      if (nodes[n]?.holder === t) node.holder = t;
    });
  } else {
    trackedTry.phase = PAST_GRANT;
    trackedTry.fence = fence;
    next.nodes.forEach((node, n) => {
      node.tokenHistory = nodes[n]?.tokenHistory ?? [];
    });
  }
  onTracked(next);
}
