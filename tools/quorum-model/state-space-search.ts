import { encode } from "./encode-state.ts";
import { findViolation, type Invariant } from "./invariants.ts";
import type { Rules } from "./protocol-rules-and-mutants.ts";
import { ENDED, initialState, type State, tryOf, wasGranted } from "./protocol-state.ts";
import type { Transition } from "./state-transition.ts";
import { visitSuccessors } from "./successor-states.ts";

export interface Step {
  transition: Transition;
  next: State;
}

export interface SearchResult {
  states: number;
  transitions: number;
  /** Steps from the initial state to the farthest one. */
  depth: number;
  /** Whether every reachable state was visited. */
  finished: boolean;
  /** Number of grants compared with an earlier grant. If 0, the search proves nothing. */
  compared: number;
  violation?: { property: Invariant; trace: Step[] };
}

/** Searches breadth-first to find the shortest counterexample. */
export function search(rules: Rules, maxStates = 16_000_000): SearchResult {
  const initial = initialState(rules.clients + 1);
  /** Maps each encoded state to its predecessor. */
  const predecessors = new Map([[encode(initial), ""]]);
  const outcome: SearchResult = { states: 1, transitions: 0, depth: -1, finished: false, compared: 0 };
  let frontier = new Map([[encode(initial), initial]]);
  while (frontier.size > 0) {
    const nextFrontier: typeof frontier = new Map();
    for (const [encoding, state] of frontier) {
      let violatedInvariant: Invariant | undefined;
      visitSuccessors(state, rules, (move, next) => {
        outcome.transitions += 1;
        violatedInvariant ??= findViolation(state, move, rules);
        if (move.kind === "count" && state.tries.some(wasGranted)) outcome.compared += 1;
        const nextEncoding = encode(next);
        if (predecessors.has(nextEncoding)) return;
        predecessors.set(nextEncoding, encoding);
        nextFrontier.set(nextEncoding, next);
      });
      outcome.states = predecessors.size;
      if (violatedInvariant)
        return {
          ...outcome,
          violation: { property: violatedInvariant, trace: buildTrace(rules, predecessors, encoding) },
        };
      if (predecessors.size > maxStates) return outcome;
    }
    outcome.depth += 1;
    frontier = nextFrontier;
  }
  return { ...outcome, finished: true };
}

/** Reconstructs the steps to the encoded state `last` and the violation that follows. */
function buildTrace(rules: Rules, predecessors: ReadonlyMap<string, string>, last: string): Step[] {
  const path: (string | undefined)[] = [undefined];
  for (let encoding = last; predecessors.get(encoding); encoding = predecessors.get(encoding) ?? "")
    path.unshift(encoding);
  let state = initialState(rules.clients + 1);
  return path.map((encoding) => {
    const steps: Step[] = [];
    visitSuccessors(state, rules, (transition, next) => {
      if (encoding ? encode(next) === encoding : findViolation(state, transition, rules))
        steps.push({ transition, next });
    });
    const [step] = steps;
    if (!step) throw new Error("the trace cannot be repeated");
    state = step.next;
    return step;
  });
}

/** Describes the steps in sentences. Tokens are numbered from 1 in ascending order. */
export function formatTrace(trace: Step[]): string[] {
  const fences = new Set<number>();
  for (const { transition, next } of trace) {
    fences.add(transition.fence);
    for (const { record } of next.nodes) fences.add(record);
  }
  const sortedFences = [...fences].filter((value) => value > 0).sort((a, b) => a - b);
  const displayFence = (fence: number) => (fence > 0 ? sortedFences.indexOf(fence) + 1 : 0);
  const nameOf = createTryNamer();
  return trace.map(({ transition, next }, i) => {
    const tryName = nameOf(transition.attempt, transition.kind === "begin");
    return `${String(i + 1).padStart(2)}. ${describeStep({ transition, next }, tryName, displayFence)}`;
  });
}

/** Assigns each try a letter, because new tries can reuse a finished try's index. */
function createTryNamer(): (attempt: number, isNew: boolean) => string {
  const letters = new Map<number, string>();
  let tryCount = 0;
  return (attempt, isNew) => {
    if (isNew) letters.set(attempt, String.fromCharCode(65 + tryCount++));
    return attempt === ENDED ? "an ended try" : (letters.get(attempt) ?? "?");
  };
}

function describeStep(
  { transition, next }: Step,
  tryName: string,
  displayFence: (fence: number) => number,
): string {
  const node = `node ${transition.node + 1}`;
  const fence = displayFence(transition.fence);
  switch (transition.kind) {
    case "begin":
      return `${tryName} begins${transition.told ? ", after the same client gave up a try" : ""}`;
    case "vote":
      return `${node} votes for ${tryName} with token ${fence}${transition.told ? "" : "; the reply is lost"}`;
    case "expire":
      return `the vote of ${node} for ${tryName} expires`;
    case "withdraw":
      return `${node} withdraws its vote for ${tryName}`;
    case "fix":
      return `${tryName} has a majority of votes and decides on token ${fence}`;
    case "raise":
      return `${node} accepts the write-back of token ${fence} from ${tryName}${missingVoteSuffix(next, transition.node)}`;
    case "count":
      return `${tryName} gets the lease with token ${fence}`;
    case "end":
      return `${tryName} ends`;
    case "lose":
      return `${node} loses ${transition.told ? `its latest data, and has its vote for ${tryName} again` : "its data"}`;
    case "wait over":
      return `${node} has waited for the longest TTL`;
    case "read":
      return `${node} reports its mark: ${fence}`;
    case "admit":
      return `${node} is admitted${transition.told ? " by a late request" : ""} with minimum token ${fence}`;
  }
}

function missingVoteSuffix(next: State, n: number): string {
  const holder = next.nodes[n]?.holder ?? ENDED;
  return holder >= 0 && tryOf(next, holder).phase > 0 ? "" : ", which does not have its vote";
}
