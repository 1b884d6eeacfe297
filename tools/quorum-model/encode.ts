import { fencesOf } from "./properties.ts";
import { ENDED, NONE, type State } from "./state.ts";

const ORDERS = [
  [0, 1, 2],
  [0, 2, 1],
  [1, 0, 2],
  [1, 2, 0],
  [2, 0, 1],
  [2, 1, 0],
] as const;

const MOST_FENCES = 15;

/**
 * Encodes a state as a few 16-bit characters. States share an encoding if they differ only in the order of nodes,
 * clients, and tries, or in the gaps between tokens. Otherwise, the search wouldn't terminate.
 */
export function encode(state: State): string {
  const known = fencesOf(state);
  if (known.length > MOST_FENCES) throw new Error(`${known.length} different tokens in one state`);
  const nodes = state.nodes.map(({ record, minimum, mark, lateAdmission, standing, read, holder }) =>
    String.fromCharCode(
      bound(known, record) | (bound(known, minimum) << 5) | (bound(known, mark) << 10),
      bound(known, lateAdmission) |
        (lateAdmission === NONE ? 1 << 5 : 0) |
        (standing << 6) |
        (read ? 1 << 8 : 0) |
        (holder === ENDED ? 1 << 9 : 0),
    ),
  );
  const tries = state.tries.map(({ phase, old, again, fence, after, heard, standing, withdrawn }, t) => ({
    own:
      phase |
      (old ? 1 << 3 : 0) |
      (again ? 1 << 4 : 0) |
      (rank(known, fence) << 5) |
      (rank(known, after) << 10),
    atNodes: state.nodes.map(
      ({ holder, fenced }, n) =>
        ((heard >> n) & 1) |
        (((standing >> n) & 1) << 1) |
        (((withdrawn >> n) & 1) << 2) |
        (holder === t ? 1 << 3 : 0) |
        ((fenced.indexOf(t) + 1) << 4),
    ),
  }));
  let least = "";
  for (const [x, y, z] of ORDERS) {
    const [a = "", b = "", c = ""] = [nodes[x], nodes[y], nodes[z]];
    // Skip unsorted node orders. More than one order remains only if some nodes are equal.
    if (a > b || b > c) continue;
    const codes = tries.map(({ own, atNodes }) =>
      String.fromCharCode(own, atNodes[x] ?? 0, atNodes[y] ?? 0, atNodes[z] ?? 0),
    );
    const code = a + b + c + codes.sort().join("");
    if (least === "" || code < least) least = code;
  }
  return least + String.fromCharCode(bound(known, state.greatestMark), state.losses, state.gaveUp ? 1 : 0);
}

/** A token's sorted position, doubled to leave room for values in between. */
const rank = (known: number[], fence: number): number => 2 * (known.indexOf(fence) + 1);

/**
 * Returns the rank of the highest known token at or below `value`, plus 1 if `value` exceeds it. The distance is
 * irrelevant, because clocks can make the next token arbitrarily high.
 */
function bound(known: number[], value: number): number {
  let at = known.length;
  while (at > 0 && (known[at - 1] ?? 0) > value) at -= 1;
  return 2 * at + (at > 0 && value > (known[at - 1] ?? 0) ? 1 : 0);
}
