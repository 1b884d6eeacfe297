import { NODE_COUNT, type Rules } from "./protocol-rules-and-mutants.ts";
import {
  BARRED,
  COLLECTING_VOTES,
  cloneState,
  ENDED,
  endTry,
  FREE,
  HOLDING,
  isActive,
  keepsMajorityWithout,
  NONE,
  nodeOf,
  type State,
  tryOf,
  VOTING,
  WAIT_FINISHED,
  WRITING_BACK,
} from "./protocol-state.ts";
import type { Visit } from "./state-transition.ts";

// Models a node from data loss to readmission. `finishWait` contains the only timing assumption.

export function visitReadmissionSteps(state: State, rules: Rules, visit: Visit): void {
  const barredNode = state.nodes.findIndex(({ standing }) => standing !== VOTING);
  if (barredNode < 0) {
    if (state.losses < rules.losses) for (let n = 0; n < NODE_COUNT; n++) loseData(state, n, rules, visit);
    return;
  }
  finishWait(state, barredNode, rules, visit);
  for (let n = 0; n < NODE_COUNT; n++) readMark(state, barredNode, n, rules, visit);
  admit(state, barredNode, rules, visit);
}

function loseData(state: State, n: number, rules: Rules, visit: Visit): void {
  for (const holder of holdersAfterLoss(state, n, rules)) {
    const next = cloneState(state);
    const lostNode = nodeOf(next, n);
    lostNode.standing = rules.blocksVotingAfterLoss ? BARRED : VOTING;
    lostNode.holder = holder;
    lostNode.record = 0;
    lostNode.minimum = 0;
    lostNode.mark = 0;
    next.losses += 1;
    for (const attempt of next.tries) {
      if (
        rules.blocksVotingAfterLoss &&
        (attempt.phase === COLLECTING_VOTES || attempt.phase === WRITING_BACK)
      )
        attempt.predatesLoss = true;
      attempt.withdrawnNodes &= ~(1 << n);
    }
    visit({ kind: "lose", attempt: holder, node: n, fence: 0, told: holder !== FREE }, next);
  }
}

/**
 * A node restored from stale data may regain a vote it had dropped. With synchronous timing, only expired tries can
 * have lost a vote, so the node can only keep its current vote. Its record is always reset, because a stale record is
 * no worse than an empty one.
 */
function holdersAfterLoss({ nodes, tries }: State, n: number, rules: Rules): number[] {
  if (rules.dataAfterLoss === "nothing") return [FREE];
  const active = tries.flatMap((attempt, t) => (isActive(attempt) ? [t] : []));
  return [FREE, ...active.filter((t) => rules.timing === "asynchronous" || nodes[n]?.holder === t)];
}

/**
 * The longest TTL has passed since the data loss. Assumes that tries started before the loss can no longer become
 * valid, and that no client relies on a vote the node lost.
 */
function finishWait(state: State, n: number, rules: Rules, visit: Visit): void {
  if (nodeOf(state, n).standing !== BARRED) return;
  const next = cloneState(state);
  nodeOf(next, n).standing = WAIT_FINISHED;
  for (let t = 0; t < next.tries.length; t++) {
    const attempt = tryOf(next, t);
    if (attempt.predatesLoss && rules.waitsBeforeReadmission) endTry(next, t, rules);
    attempt.predatesLoss = false;
    if (rules.waitsBeforeReadmission && attempt.phase === HOLDING && !keepsMajorityWithout(attempt, n, rules))
      return;
  }
  visit({ kind: "wait over", attempt: ENDED, node: n, fence: 0, told: false }, next);
}

/** A client reads an established node's mark. The real mark includes the node's clock, which could only increase it. */
function readMark(state: State, barredNode: number, n: number, rules: Rules, visit: Visit): void {
  if (rules.minimum === "none") return;
  if (rules.readsAfterWait && nodeOf(state, barredNode).standing !== WAIT_FINISHED) return;
  const { standing, read: isAlreadyRead, record, minimum, mark } = nodeOf(state, n);
  if (standing !== VOTING || isAlreadyRead) return;
  const next = cloneState(state);
  nodeOf(next, n).read = true;
  const ownMark = rules.mark === "every fence" ? record : mark;
  const reportedMark = Math.max(ownMark, rules.markIncludesMinimum ? minimum : 0);
  next.maxMark = Math.max(next.maxMark, reportedMark);
  visit({ kind: "read", attempt: ENDED, node: n, fence: reportedMark, told: false }, next);
}

function admit(state: State, n: number, rules: Rules, visit: Visit): void {
  const { standing, lateAdmission } = nodeOf(state, n);
  if (standing !== WAIT_FINISHED) return;
  const marksNeeded = rules.minimum === "none" ? 0 : rules.requiredMarks;
  const marksRead = state.nodes.filter((node) => node.read).length;
  const minimums = [
    ...(marksRead >= marksNeeded ? [state.maxMark] : []),
    ...(lateAdmission >= 0 ? [lateAdmission] : []),
  ];
  for (const minimum of minimums) {
    const next = cloneState(state);
    const admittedNode = nodeOf(next, n);
    admittedNode.standing = VOTING;
    admittedNode.minimum = minimum;
    admittedNode.lateAdmission = rules.admitsByEpoch ? NONE : minimum;
    next.maxMark = 0;
    for (const node of next.nodes) node.read = false;
    const isLate = minimum === lateAdmission;
    visit({ kind: "admit", attempt: ENDED, node: n, fence: minimum, told: isLate }, next);
  }
}
