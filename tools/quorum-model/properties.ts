import type { Rules } from "./configurations.ts";
import { HOLDING, isActive, isCounted, type Node, type State, tryOf } from "./state.ts";
import type { Move } from "./transition.ts";

// The protocol's invariants. Only granting, voting, and choosing a token can violate them.

export type Property =
  | "the same token twice"
  | "a later grant with a smaller token"
  | "tokens out of order on a node"
  | "two holders"
  | "a holder without the greatest token"
  | "a vote for a withdrawn try"
  | "a second round without contention";

/** Returns the property this step violates, if any. The search stops at the first violation. */
export function violated(state: State, { kind, attempt, node }: Move, rules: Rules): Property | undefined {
  if (kind === "vote" && attempt >= 0 && tryOf(state, attempt).withdrawn & (1 << node))
    return "a vote for a withdrawn try";
  if (kind === "fix" && rules.promisesOneRound && !hasMajority(state, attempt, rules))
    return "a second round without contention";
  return kind === "count" ? violatedByGrant(state, attempt, rules) : undefined;
}

/** Whether a majority has the token without a write-back. */
function hasMajority({ nodes }: State, t: number, { majority }: Rules): boolean {
  return nodes.filter(({ fenced }) => fenced.includes(t)).length >= majority;
}

function violatedByGrant(state: State, t: number, rules: Rules): Property | undefined {
  const { fence, after } = tryOf(state, t);
  const others = state.tries.filter((other, u) => u !== t && isCounted(other));
  const synchronous = rules.timing === "synchronous";
  if (synchronous && others.some(({ phase }) => phase === HOLDING)) return "two holders";
  if (!rules.promisesFences) return undefined;
  if (others.some((other) => other.fence === fence)) return "the same token twice";
  if (fence < after) return "a later grant with a smaller token";
  if (synchronous && others.some((other) => other.fence > fence))
    return "a holder without the greatest token";
  for (const { fenced } of state.nodes) {
    const mine = fenced.indexOf(t);
    const isInOrder = (u: number, i: number) => {
      const other = tryOf(state, u);
      return u === t || !isCounted(other) || i < mine === other.fence < fence;
    };
    if (mine >= 0 && !fenced.every(isInOrder)) return "tokens out of order on a node";
  }
  return undefined;
}

/** Returns the distinct tokens that grants have or may get, in ascending order. */
export function fencesOf({ tries }: State): number[] {
  const known: number[] = [];
  for (const { fence, after } of tries) {
    insert(known, fence);
    insert(known, after);
  }
  return known;
}

function insert(known: number[], fence: number): void {
  if (fence === 0 || known.includes(fence)) return;
  let at = known.length;
  while (at > 0 && (known[at - 1] ?? 0) > fence) at -= 1;
  known.splice(at, 0, fence);
}

/** Returns a token above `bound` for every possible ordering: each known token, and one in each gap between them. */
export function fencesBeyond(state: State, known: number[], bound: number): number[] {
  const bounds = [state.greatestMark];
  for (const { record, minimum, mark, lateAdmission } of state.nodes)
    bounds.push(record, minimum, mark, lateAdmission);
  const beyond: number[] = [];
  for (let i = -1; i < known.length; i++) {
    const fence = known[i] ?? 0;
    const above = known[i + 1] ?? Math.max(fence, ...bounds) + 4;
    if (fence > bound) beyond.push(fence);
    if (above <= bound) continue;
    // Place the new token above any node's token in the same gap.
    let base = fence;
    for (const other of bounds) if (other > base && other < above) base = other;
    beyond.push((base + above) / 2);
  }
  return beyond;
}

/** The proposal of a client whose clock is ahead of every token so far. */
export function beyondAll({ nodes, tries, greatestMark }: State): number {
  const fences = nodes.flatMap(({ record, minimum, mark }) => [record, minimum, mark]);
  return Math.max(greatestMark, ...fences, ...tries.map(({ fence }) => fence)) + 4;
}

/** Returns the active client's proposal. All late messages carry earlier, smaller proposals. */
export function newestProposal({ tries }: State): number {
  return tries.find(isActive)?.fence ?? Number.POSITIVE_INFINITY;
}

/**
 * Returns the smallest token a node can vote with. If the response is lost, the token only raises the node's record, so
 * the smallest token reaches every state that a higher one could.
 */
export function leastProposal({ record, minimum }: Node, known: number[]): number {
  const base = Math.max(record, minimum);
  const above = known.find((fence) => fence > base) ?? base + 4;
  return (base + above) / 2;
}
