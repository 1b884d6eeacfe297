import type { Rules } from "./configurations.ts";
import { encode } from "./encode.ts";
import { type Property, violated } from "./properties.ts";
import { ENDED, initialState, isCounted, type State, tryOf } from "./state.ts";
import { successors } from "./successors.ts";
import type { Move } from "./transition.ts";

export interface Step {
  move: Move;
  next: State;
}

export interface Outcome {
  states: number;
  transitions: number;
  /** Steps from the initial state to the farthest one. */
  depth: number;
  /** Whether every reachable state was visited. */
  finished: boolean;
  /** Number of grants compared with an earlier grant. If 0, the search proves nothing. */
  compared: number;
  violation?: { property: Property; trace: Step[] };
}

/** Searches breadth-first to find the shortest counterexample. */
export function search(rules: Rules, mostStates = 16_000_000): Outcome {
  const first = initialState(rules.clients + 1);
  /** Maps each encoded state to its predecessor. */
  const known = new Map([[encode(first), ""]]);
  const outcome: Outcome = { states: 1, transitions: 0, depth: -1, finished: false, compared: 0 };
  let level = new Map([[encode(first), first]]);
  while (level.size > 0) {
    const reached: typeof level = new Map();
    for (const [code, state] of level) {
      let broken: Property | undefined;
      successors(state, rules, (move, next) => {
        outcome.transitions += 1;
        broken ??= violated(state, move, rules);
        if (move.kind === "count" && state.tries.some(isCounted)) outcome.compared += 1;
        const nextCode = encode(next);
        if (known.has(nextCode)) return;
        known.set(nextCode, code);
        reached.set(nextCode, next);
      });
      outcome.states = known.size;
      if (broken) return { ...outcome, violation: { property: broken, trace: retrace(rules, known, code) } };
      if (known.size > mostStates) return outcome;
    }
    outcome.depth += 1;
    level = reached;
  }
  return { ...outcome, finished: true };
}

/** Reconstructs the steps to the encoded state `last` and the violation that follows. */
function retrace(rules: Rules, known: ReadonlyMap<string, string>, last: string): Step[] {
  const path: (string | undefined)[] = [undefined];
  for (let code = last; known.get(code); code = known.get(code) ?? "") path.unshift(code);
  let state = initialState(rules.clients + 1);
  return path.map((code) => {
    const steps: Step[] = [];
    successors(state, rules, (move, next) => {
      if (code ? encode(next) === code : violated(state, move, rules)) steps.push({ move, next });
    });
    const [step] = steps;
    if (!step) throw new Error("the trace cannot be repeated");
    state = step.next;
    return step;
  });
}

/** Describes the steps in sentences. Tokens are numbered from 1 in ascending order. */
export function story(trace: Step[]): string[] {
  const sizes = new Set<number>();
  for (const { move, next } of trace) {
    sizes.add(move.fence);
    for (const { record } of next.nodes) sizes.add(record);
  }
  const inOrder = [...sizes].filter((size) => size > 0).sort((a, b) => a - b);
  const shown = (fence: number) => (fence > 0 ? inOrder.indexOf(fence) + 1 : 0);
  const names = newNames();
  return trace.map(({ move, next }, i) => {
    const who = names(move.attempt, move.kind === "begin");
    return `${String(i + 1).padStart(2)}. ${sentence({ move, next }, who, shown)}`;
  });
}

/** Assigns each try a letter, because new tries can reuse a finished try's index. */
function newNames(): (attempt: number, begins: boolean) => string {
  const letters = new Map<number, string>();
  let begun = 0;
  return (attempt, begins) => {
    if (begins) letters.set(attempt, String.fromCharCode(65 + begun++));
    return attempt === ENDED ? "an ended try" : (letters.get(attempt) ?? "?");
  };
}

function sentence({ move, next }: Step, who: string, shown: (fence: number) => number): string {
  const node = `node ${move.node + 1}`;
  const fence = shown(move.fence);
  switch (move.kind) {
    case "begin":
      return `${who} begins${move.told ? ", after the same client gave up a try" : ""}`;
    case "vote":
      return `${node} votes for ${who} with token ${fence}${move.told ? "" : "; the reply is lost"}`;
    case "expire":
      return `the vote of ${node} for ${who} expires`;
    case "withdraw":
      return `${node} withdraws its vote for ${who}`;
    case "fix":
      return `${who} has a majority of votes and decides on token ${fence}`;
    case "raise":
      return `${node} accepts the write-back of token ${fence} from ${who}${held(next, move.node)}`;
    case "count":
      return `${who} gets the lease with token ${fence}`;
    case "end":
      return `${who} ends`;
    case "lose":
      return `${node} loses ${move.told ? `its latest data, and has its vote for ${who} again` : "its data"}`;
    case "wait over":
      return `${node} has waited for the longest TTL`;
    case "read":
      return `${node} reports its mark: ${fence}`;
    case "admit":
      return `${node} is admitted${move.told ? " by a late request" : ""} with minimum token ${fence}`;
  }
}

function held(next: State, n: number): string {
  const holder = next.nodes[n]?.holder ?? ENDED;
  return holder >= 0 && tryOf(next, holder).phase > 0 ? "" : ", which does not have its vote";
}
