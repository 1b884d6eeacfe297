import { fencesOf } from "./invariants.ts";
import { ENDED, NONE, type State } from "./protocol-state.ts";

const NODE_PERMUTATIONS = [
  [0, 1, 2],
  [0, 2, 1],
  [1, 0, 2],
  [1, 2, 0],
  [2, 0, 1],
  [2, 1, 0],
] as const;

const MAX_FENCES = 15;

/**
 * Encodes a state as a few 16-bit characters. States share an encoding if they differ only in the order of nodes,
 * clients, and tries, or in the gaps between tokens. Otherwise, the search wouldn't terminate.
 */
export function encode(state: State): string {
  const knownFences = fencesOf(state);
  if (knownFences.length > MAX_FENCES) throw new Error(`${knownFences.length} different tokens in one state`);
  const nodes = state.nodes.map(({ record, minimum, mark, lateAdmission, standing, read, holder }) =>
    String.fromCharCode(
      floorRank(knownFences, record) |
        (floorRank(knownFences, minimum) << 5) |
        (floorRank(knownFences, mark) << 10),
      floorRank(knownFences, lateAdmission) |
        (lateAdmission === NONE ? 1 << 5 : 0) |
        (standing << 6) |
        (read ? 1 << 8 : 0) |
        (holder === ENDED ? 1 << 9 : 0),
    ),
  );
  const tries = state.tries.map(
    (
      { phase, predatesLoss, isRetry, fence, priorGrantFence, receivedVotes, standing, withdrawnNodes },
      t,
    ) => ({
      bits:
        phase |
        (predatesLoss ? 1 << 3 : 0) |
        (isRetry ? 1 << 4 : 0) |
        (rank(knownFences, fence) << 5) |
        (rank(knownFences, priorGrantFence) << 10),
      bitsPerNode: state.nodes.map(
        ({ holder, tokenHistory }, n) =>
          ((receivedVotes >> n) & 1) |
          (((standing >> n) & 1) << 1) |
          (((withdrawnNodes >> n) & 1) << 2) |
          (holder === t ? 1 << 3 : 0) |
          ((tokenHistory.indexOf(t) + 1) << 4),
      ),
    }),
  );
  let minEncoding = "";
  for (const [x, y, z] of NODE_PERMUTATIONS) {
    const [a = "", b = "", c = ""] = [nodes[x], nodes[y], nodes[z]];
    // Skip unsorted node orders. More than one order remains only if some nodes are equal.
    if (a > b || b > c) continue;
    const tryEncodings = tries.map(({ bits, bitsPerNode: atNodes }) =>
      String.fromCharCode(bits, atNodes[x] ?? 0, atNodes[y] ?? 0, atNodes[z] ?? 0),
    );
    const encoding = a + b + c + tryEncodings.sort().join("");
    if (minEncoding === "" || encoding < minEncoding) minEncoding = encoding;
  }
  return (
    minEncoding +
    String.fromCharCode(floorRank(knownFences, state.maxMark), state.losses, state.hasAbandonedTry ? 1 : 0)
  );
}

/** A token's sorted position, doubled to leave room for values in between. */
const rank = (knownFences: number[], fence: number): number => 2 * (knownFences.indexOf(fence) + 1);

/**
 * Returns the rank of the highest known token at or below `value`, plus 1 if `value` exceeds it. The distance is
 * irrelevant, because clocks can make the next token arbitrarily high.
 */
function floorRank(knownFences: number[], value: number): number {
  let index = knownFences.length;
  while (index > 0 && (knownFences[index - 1] ?? 0) > value) index -= 1;
  return 2 * index + (index > 0 && value > (knownFences[index - 1] ?? 0) ? 1 : 0);
}
