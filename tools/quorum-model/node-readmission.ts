import { NODES, type Rules } from "./configurations.ts";
import {
  ASKING,
  BARRED,
  canDoWithout,
  copy,
  ENDED,
  FREE,
  forget,
  HOLDING,
  isActive,
  NONE,
  nodeOf,
  type State,
  tryOf,
  VOTING,
  WAITED,
  WRITING,
} from "./state.ts";
import type { Visit } from "./transition.ts";

// Models a node from data loss to readmission. `waitOver` contains the only timing assumption.

export function admissions(state: State, rules: Rules, visit: Visit): void {
  const barred = state.nodes.findIndex(({ standing }) => standing !== VOTING);
  if (barred < 0) {
    if (state.losses < rules.losses) for (let n = 0; n < NODES; n++) lose(state, n, rules, visit);
    return;
  }
  waitOver(state, barred, rules, visit);
  for (let n = 0; n < NODES; n++) read(state, barred, n, rules, visit);
  admit(state, barred, rules, visit);
}

function lose(state: State, n: number, rules: Rules, visit: Visit): void {
  for (const holder of holdersAfterLoss(state, n, rules)) {
    const next = copy(state);
    const lost = nodeOf(next, n);
    lost.standing = rules.barsAfterLoss ? BARRED : VOTING;
    lost.holder = holder;
    lost.record = 0;
    lost.minimum = 0;
    lost.mark = 0;
    next.losses += 1;
    for (const attempt of next.tries) {
      if (rules.barsAfterLoss && (attempt.phase === ASKING || attempt.phase === WRITING)) attempt.old = true;
      attempt.withdrawn &= ~(1 << n);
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
  if (rules.comesBackWith === "nothing") return [FREE];
  const active = tries.flatMap((attempt, t) => (isActive(attempt) ? [t] : []));
  return [FREE, ...active.filter((t) => rules.timing === "asynchronous" || nodes[n]?.holder === t)];
}

/**
 * The longest TTL has passed since the data loss. Assumes that tries started before the loss can no longer become
 * valid, and that no client relies on a vote the node lost.
 */
function waitOver(state: State, n: number, rules: Rules, visit: Visit): void {
  if (nodeOf(state, n).standing !== BARRED) return;
  const next = copy(state);
  nodeOf(next, n).standing = WAITED;
  for (let t = 0; t < next.tries.length; t++) {
    const attempt = tryOf(next, t);
    if (attempt.old && rules.waits) forget(next, t, rules);
    attempt.old = false;
    if (rules.waits && attempt.phase === HOLDING && !canDoWithout(attempt, n, rules)) return;
  }
  visit({ kind: "wait over", attempt: ENDED, node: n, fence: 0, told: false }, next);
}

/** A client reads an established node's mark. The real mark includes the node's clock, which could only increase it. */
function read(state: State, barred: number, n: number, rules: Rules, visit: Visit): void {
  if (rules.minimum === "none") return;
  if (rules.readsAfterWait && nodeOf(state, barred).standing !== WAITED) return;
  const { standing, read: already, record, minimum, mark } = nodeOf(state, n);
  if (standing !== VOTING || already) return;
  const next = copy(state);
  nodeOf(next, n).read = true;
  const mine = rules.mark === "every fence" ? record : mark;
  const told = Math.max(mine, rules.marksMinimum ? minimum : 0);
  next.greatestMark = Math.max(next.greatestMark, told);
  visit({ kind: "read", attempt: ENDED, node: n, fence: told, told: false }, next);
}

function admit(state: State, n: number, rules: Rules, visit: Visit): void {
  const { standing, lateAdmission } = nodeOf(state, n);
  if (standing !== WAITED) return;
  const asked = rules.minimum === "none" ? 0 : rules.marksAsked;
  const read = state.nodes.filter((node) => node.read).length;
  const minimums = [
    ...(read >= asked ? [state.greatestMark] : []),
    ...(lateAdmission >= 0 ? [lateAdmission] : []),
  ];
  for (const minimum of minimums) {
    const next = copy(state);
    const admitted = nodeOf(next, n);
    admitted.standing = VOTING;
    admitted.minimum = minimum;
    admitted.lateAdmission = rules.admitsByEpoch ? NONE : minimum;
    next.greatestMark = 0;
    for (const node of next.nodes) node.read = false;
    const late = minimum === lateAdmission;
    visit({ kind: "admit", attempt: ENDED, node: n, fence: minimum, told: late }, next);
  }
}
