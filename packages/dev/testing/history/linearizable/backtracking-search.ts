import {
  type CandidateState,
  encodeStateKey,
  INITIAL_STATE,
  type SearchLimits,
  type SearchOperation,
  stateAfterInvocation,
  stateAfterRelease,
  statesAfterAcquire,
} from "./candidate-state.ts";

/**
 * A position in the history at which an item may start to take effect (`call`), must have taken effect (`due`), or must
 * have been released (`gone`).
 */
interface SearchStep {
  readonly place: number;
  readonly what: "call" | "due" | "gone";
  readonly item: SearchOperation;
}

export type SearchResult = "linearizable" | "undecided" | SearchFailure;

export interface SearchFailure {
  /** The item that cannot take effect. */
  readonly item: SearchOperation;
  /** The holders at that time that cannot have released yet. */
  readonly blockers: readonly SearchOperation[];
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
export function searchForLinearization(
  items: readonly SearchOperation[],
  limits: SearchLimits,
): SearchResult {
  const steps = listSteps(items);
  const visitedKeys = new Set<string>();
  const stack = [{ next: 0, candidateState: INITIAL_STATE }];
  let furthestFrame = { next: -1, candidateState: INITIAL_STATE };
  let hasBranched = false;

  for (let searchFrame = stack.pop(); searchFrame; searchFrame = stack.pop()) {
    const { next, candidateState } = searchFrame;
    const searchStep = steps[next];
    if (!searchStep) return "linearizable";
    if (!limits.budget.spend()) return "undecided";
    if (next > furthestFrame.next) furthestFrame = searchFrame;
    const nextStates = applyStep(candidateState, searchStep, limits);
    hasBranched ||= nextStates.length > 1;
    for (const nextState of nextStates.reverse()) {
      if (hasBranched) {
        const key = `${next} ${encodeStateKey(nextState)}`;
        if (visitedKeys.has(key)) continue;
        visitedKeys.add(key);
      }
      stack.push({ next: next + 1, candidateState: nextState });
    }
  }
  if (!limits.budget.spend()) return "undecided";
  const { item, place } = steps[furthestFrame.next] as SearchStep;
  return { item, blockers: furthestFrame.candidateState.held.filter(({ free }) => free > place) };
}

function listSteps(items: readonly SearchOperation[]): SearchStep[] {
  const steps: SearchStep[] = [];
  for (const item of items) {
    steps.push({ place: item.call, what: "call", item });
    if (Number.isFinite(item.due)) steps.push({ place: item.due, what: "due", item });
    if (Number.isFinite(item.gone)) steps.push({ place: item.gone, what: "gone", item });
  }
  return steps.sort((a, b) => a.place - b.place);
}

function applyStep(
  candidateState: CandidateState,
  { place, what, item }: SearchStep,
  limits: SearchLimits,
): CandidateState[] {
  if (what === "call") return [stateAfterInvocation(candidateState, item, limits.capacity)];
  const candidateStates =
    candidateState.unexplainedRejections.length > 0
      ? explainRejections(candidateState, limits, place)
      : [candidateState];
  if (item.kind === "refusal")
    return candidateStates.filter(({ unexplainedRejections }) => !unexplainedRejections.includes(item));
  return candidateStates.flatMap((candidate) => {
    const isHolder = candidate.held.includes(item);
    if (what === "gone") return isHolder ? [stateAfterRelease(candidate, item)] : [candidate];
    return isHolder ? [candidate] : statesAfterAcquire(candidate, item, limits, place);
  });
}

/**
 * Tries to explain rejections by letting open items acquire the lock early. Returns `initialState`, plus each resulting
 * configuration that has fewer unexplained rejections. Call this before processing a release or the end of a rejected
 * call.
 */
function explainRejections(
  initialState: CandidateState,
  limits: SearchLimits,
  historyPosition: number,
): CandidateState[] {
  const resultStates = [initialState];
  const visitedKeys = new Set([encodeStateKey(initialState)]);
  const statesToVisit = [initialState];
  for (let candidateState = statesToVisit.pop(); candidateState; candidateState = statesToVisit.pop()) {
    if (candidateState.unexplainedRejections.length === 0) continue;
    for (const item of candidateState.open)
      for (const nextState of statesAfterAcquire(candidateState, item, limits, historyPosition)) {
        const key = encodeStateKey(nextState);
        if (visitedKeys.has(key) || !limits.budget.spend()) continue;
        visitedKeys.add(key);
        statesToVisit.push(nextState);
        if (nextState.unexplainedRejections.length < initialState.unexplainedRejections.length)
          resultStates.push(nextState);
      }
  }
  return resultStates;
}
