import type { Rules } from "./protocol-rules-and-mutants.ts";
import { HOLDING, isActive, type Node, type State, tryOf, wasGranted } from "./protocol-state.ts";
import type { Transition } from "./state-transition.ts";

// The protocol's invariants. Only granting, voting, and choosing a token can violate them.

export type Invariant =
  | "the same token twice"
  | "a later grant with a smaller token"
  | "tokens out of order on a node"
  | "two holders"
  | "a holder without the greatest token"
  | "a vote for a withdrawn try"
  | "a second round without contention";

/** Returns the property this step violates, if any. The search stops at the first violation. */
export function findViolation(
  state: State,
  { kind, attempt, node }: Transition,
  rules: Rules,
): Invariant | undefined {
  if (kind === "vote" && attempt >= 0 && tryOf(state, attempt).withdrawnNodes & (1 << node))
    return "a vote for a withdrawn try";
  if (kind === "fix" && rules.guaranteesOneRound && !hasMajority(state, attempt, rules))
    return "a second round without contention";
  return kind === "count" ? findGrantViolation(state, attempt, rules) : undefined;
}

/** Whether a majority has the token without a write-back. */
function hasMajority({ nodes }: State, t: number, { majority }: Rules): boolean {
  return nodes.filter(({ tokenHistory }) => tokenHistory.includes(t)).length >= majority;
}

function findGrantViolation(state: State, t: number, rules: Rules): Invariant | undefined {
  const { fence, priorGrantFence } = tryOf(state, t);
  const others = state.tries.filter((other, u) => u !== t && wasGranted(other));
  const synchronous = rules.timing === "synchronous";
  if (synchronous && others.some(({ phase }) => phase === HOLDING)) return "two holders";
  if (!rules.guaranteesFenceOrder) return undefined;
  if (others.some((other) => other.fence === fence)) return "the same token twice";
  if (fence < priorGrantFence) return "a later grant with a smaller token";
  if (synchronous && others.some((other) => other.fence > fence))
    return "a holder without the greatest token";
  for (const { tokenHistory } of state.nodes) {
    const position = tokenHistory.indexOf(t);
    const isInOrder = (u: number, i: number) => {
      const other = tryOf(state, u);
      return u === t || !wasGranted(other) || i < position === other.fence < fence;
    };
    if (position >= 0 && !tokenHistory.every(isInOrder)) return "tokens out of order on a node";
  }
  return undefined;
}

/** Returns the distinct tokens that grants have or may get, in ascending order. */
export function fencesOf({ tries }: State): number[] {
  const knownFences: number[] = [];
  for (const { fence, priorGrantFence } of tries) {
    insertSorted(knownFences, fence);
    insertSorted(knownFences, priorGrantFence);
  }
  return knownFences;
}

function insertSorted(knownFences: number[], fence: number): void {
  if (fence === 0 || knownFences.includes(fence)) return;
  let index = knownFences.length;
  while (index > 0 && (knownFences[index - 1] ?? 0) > fence) index -= 1;
  knownFences.splice(index, 0, fence);
}

/** Returns a token above `bound` for every possible ordering: each known token, and one in each gap between them. */
export function fencesAbove(state: State, knownFences: number[], bound: number): number[] {
  const bounds = [state.maxMark];
  for (const { record, minimum, mark, lateAdmission } of state.nodes)
    bounds.push(record, minimum, mark, lateAdmission);
  const candidates: number[] = [];
  for (let i = -1; i < knownFences.length; i++) {
    const fence = knownFences[i] ?? 0;
    const nextFence = knownFences[i + 1] ?? Math.max(fence, ...bounds) + 4;
    if (fence > bound) candidates.push(fence);
    if (nextFence <= bound) continue;
    // Place the new token above any node's token in the same gap.
    let base = fence;
    for (const other of bounds) if (other > base && other < nextFence) base = other;
    candidates.push((base + nextFence) / 2);
  }
  return candidates;
}

/** The proposal of a client whose clock is ahead of every token so far. */
export function proposalAboveAll({ nodes, tries, maxMark }: State): number {
  const fences = nodes.flatMap(({ record, minimum, mark }) => [record, minimum, mark]);
  return Math.max(maxMark, ...fences, ...tries.map(({ fence }) => fence)) + 4;
}

/** Returns the active client's proposal. All late messages carry earlier, smaller proposals. */
export function newestProposal({ tries }: State): number {
  return tries.find(isActive)?.fence ?? Number.POSITIVE_INFINITY;
}

/**
 * Returns the smallest token a node can vote with. If the response is lost, the token only raises the node's record, so
 * the smallest token reaches every state that a higher one could.
 */
export function minProposal({ record, minimum }: Node, knownFences: number[]): number {
  const base = Math.max(record, minimum);
  const nextFence = knownFences.find((fence) => fence > base) ?? base + 4;
  return (base + nextFence) / 2;
}
