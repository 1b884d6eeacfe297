import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { encode } from "./encode-state.ts";
import { CONFIGURATIONS, MUTANTS, NODE_COUNT, PROTOCOL } from "./protocol-rules-and-mutants.ts";
import { cloneState, initialState, type State } from "./protocol-state.ts";
import { formatTrace, search } from "./state-space-search.ts";
import { visitSuccessors } from "./successor-states.ts";

// The larger configurations run with `npm run model`.
const QUICK = CONFIGURATIONS.filter(({ size }) => size === "quick");

const SLOW_MACHINE_MS = 60_000;

describe("model checking the quorum protocol", () => {
  it.each(QUICK)(
    "finds no violation in any reachable state: $title",
    ({ title, rules }) => {
      const { violation, finished, compared, ...counts } = search(rules);
      console.info(`${title}: ${JSON.stringify(counts)}`);
      expect(violation && [violation.property, ...formatTrace(violation.trace)]).toBeUndefined();
      expect(finished).toBe(true);
      // The search must have compared later grants with earlier ones.
      expect(compared).toBeGreaterThan(50);
    },
    SLOW_MACHINE_MS,
  );

  it.each(MUTANTS)(
    "finds a violation if $title",
    ({ rules }) => {
      const { violation } = search(rules, 400_000);
      expect(violation?.property).toBeDefined();
    },
    SLOW_MACHINE_MS,
  );
});

// Encoding equivalent states differently would only slow the search. Encoding distinct states identically would make it
// miss some.

const RULES = { ...PROTOCOL, losses: 1, includesAllSteps: true };
const TRIES = RULES.clients + 1;

const walks = fc.array(fc.nat(1000), { minLength: 1, maxLength: 30 });
const orders = (length: number) => fc.shuffledSubarray([...Array(length).keys()], { minLength: length });

function walk(choices: number[]): State {
  let state = initialState(TRIES);
  for (const choice of choices) {
    const all: State[] = [];
    visitSuccessors(state, RULES, (_, next) => all.push(next));
    state = all[choice % all.length] ?? state;
  }
  return state;
}

function reordered(state: State, nodes: number[], tries: number[]): State {
  const { nodes: oldNodes, tries: oldTries, ...rest } = cloneState(state);
  const moved = (set: number) => nodes.reduce((bits, from, to) => bits | (((set >> from) & 1) << to), 0);
  return {
    ...rest,
    nodes: nodes
      .flatMap((n) => oldNodes.slice(n, n + 1))
      .map((node) => ({
        ...node,
        holder: node.holder < 0 ? node.holder : tries.indexOf(node.holder),
        tokenHistory: node.tokenHistory.map((t) => tries.indexOf(t)),
      })),
    tries: tries
      .flatMap((t) => oldTries.slice(t, t + 1))
      .map((attempt) => ({
        ...attempt,
        receivedVotes: moved(attempt.receivedVotes),
        standing: moved(attempt.standing),
        withdrawnNodes: moved(attempt.withdrawnNodes),
      })),
  };
}

it("encode returns the same encoding for a state regardless of the order of its nodes and attempts", async () => {
  await fc.assert(
    fc.property(walks, orders(NODE_COUNT), orders(TRIES), (choices, nodes, tries) => {
      const state = walk(choices);
      expect(encode(reordered(state, nodes, tries))).toBe(encode(state));
    }),
  );
});

it("encode gives two states the same encoding only if they have the same successor states", () => {
  const codesAfter = (state: State) => {
    const codes = new Set<string>();
    visitSuccessors(state, RULES, (_, next) => codes.add(encode(next)));
    return [...codes].sort().join(" ");
  };
  const first = initialState(TRIES);
  const known = new Map([[encode(first), codesAfter(first)]]);
  const states = [first];
  for (const state of states) {
    if (known.size > 3000) break;
    visitSuccessors(state, RULES, (_, next) => {
      const [code, after] = [encode(next), codesAfter(next)];
      if (!known.has(code)) states.push(next);
      expect(after === (known.get(code) ?? after)).toBe(true);
      known.set(code, after);
    });
  }
});
