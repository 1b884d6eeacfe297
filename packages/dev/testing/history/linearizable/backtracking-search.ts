import {
  afterAcquiring,
  afterCall,
  afterRelease,
  type CandidateState,
  encodeStateKey,
  INITIAL_STATE,
  type SearchItem,
  type SearchLimits,
} from "./candidate-state.ts";

/**
 * A position in the history at which an item may start to take effect (`call`), must have taken effect (`due`), or must
 * have been released (`gone`).
 */
interface SearchStep {
  readonly place: number;
  readonly what: "call" | "due" | "gone";
  readonly item: SearchItem;
}

export type SearchResult = "linearizable" | "undecided" | SearchFailure;

export interface SearchFailure {
  /** The item that cannot take effect. */
  readonly item: SearchItem;
  /** The holders at that time that cannot have released yet. */
  readonly blockers: readonly SearchItem[];
}

/**
 * Wing and Gong's search ("Testing and verifying concurrent objects", 1993) with Lowe's improvements ("Testing for
 * linearizability", 2017): known configurations are skipped, and no item takes effect before it must. For locks, this
 * leaves few choices, since a holder only blocks others or explains rejections. The search branches only when a
 * rejection is unexplained or leases of different weights could be released.
 *
 * Steps follow history order. If no configuration survives a step, that step is the first one that makes the history
 * non-linearizable.
 */
export function search(items: readonly SearchItem[], limits: SearchLimits): SearchResult {
  const steps = listSteps(items);
  const visitedKeys = new Set<string>();
  const stack = [{ next: 0, candidateState: INITIAL_STATE }];
  let furthestFrame = { next: -1, candidateState: INITIAL_STATE };
  let hasBranched = false;

  for (let frame = stack.pop(); frame; frame = stack.pop()) {
    const { next, candidateState } = frame;
    const step = steps[next];
    if (!step) return "linearizable";
    if (!limits.budget.spend()) return "undecided";
    if (next > furthestFrame.next) furthestFrame = frame;
    const successors = applyStep(candidateState, step, limits);
    hasBranched ||= successors.length > 1;
    for (const successor of successors.reverse()) {
      if (hasBranched) {
        const key = `${next} ${encodeStateKey(successor)}`;
        if (visitedKeys.has(key)) continue;
        visitedKeys.add(key);
      }
      stack.push({ next: next + 1, candidateState: successor });
    }
  }
  if (!limits.budget.spend()) return "undecided";
  const { item, place } = steps[furthestFrame.next] as SearchStep;
  return { item, blockers: furthestFrame.candidateState.held.filter(({ free }) => free > place) };
}

function listSteps(items: readonly SearchItem[]): SearchStep[] {
  const steps: SearchStep[] = [];
  for (const item of items) {
    steps.push({ place: item.call, what: "call", item });
    if (Number.isFinite(item.due)) steps.push({ place: item.due, what: "due", item });
    if (Number.isFinite(item.gone)) steps.push({ place: item.gone, what: "gone", item });
  }
  return steps.sort((a, b) => a.place - b.place);
}

function applyStep(
  state: CandidateState,
  { place, what, item }: SearchStep,
  limits: SearchLimits,
): CandidateState[] {
  if (what === "call") return [afterCall(state, item, limits.capacity)];
  const candidates =
    state.unexplainedRejections.length > 0 ? explainRejections(state, limits, place) : [state];
  if (item.kind === "refusal")
    return candidates.filter(({ unexplainedRejections }) => !unexplainedRejections.includes(item));
  return candidates.flatMap((candidate) => {
    const isHolder = candidate.held.includes(item);
    if (what === "gone") return isHolder ? [afterRelease(candidate, item)] : [candidate];
    return isHolder ? [candidate] : afterAcquiring(candidate, item, limits, place);
  });
}

/**
 * Tries to explain rejections by letting open items acquire the lock early. Returns `startState`, plus each resulting
 * configuration that has fewer unexplained rejections. Call this before processing a release or the end of a rejected
 * call.
 */
function explainRejections(
  startState: CandidateState,
  limits: SearchLimits,
  position: number,
): CandidateState[] {
  const resultStates = [startState];
  const visitedKeys = new Set([encodeStateKey(startState)]);
  const statesToVisit = [startState];
  for (let state = statesToVisit.pop(); state; state = statesToVisit.pop()) {
    if (state.unexplainedRejections.length === 0) continue;
    for (const item of state.open)
      for (const nextState of afterAcquiring(state, item, limits, position)) {
        const key = encodeStateKey(nextState);
        if (visitedKeys.has(key) || !limits.budget.spend()) continue;
        visitedKeys.add(key);
        statesToVisit.push(nextState);
        if (nextState.unexplainedRejections.length < startState.unexplainedRejections.length)
          resultStates.push(nextState);
      }
  }
  return resultStates;
}
