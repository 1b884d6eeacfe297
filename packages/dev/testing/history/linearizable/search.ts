import {
  afterAcquiring,
  type Configuration,
  called,
  EMPTY,
  encodeKey,
  type Item,
  type Limits,
  released,
} from "./configuration.ts";

/**
 * A position in the history at which an item may start to take effect (`call`), must have taken effect (`due`), or must
 * have been released (`gone`).
 */
interface Step {
  readonly place: number;
  readonly what: "call" | "due" | "gone";
  readonly item: Item;
}

export type Found = "linearizable" | "undecided" | Stuck;

export interface Stuck {
  /** The item that cannot take effect. */
  readonly item: Item;
  /** The holders at that time that cannot have released yet. */
  readonly inTheWay: readonly Item[];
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
export function search(items: readonly Item[], limits: Limits): Found {
  const steps = listSteps(items);
  const seen = new Set<string>();
  const stack = [{ next: 0, configuration: EMPTY }];
  let furthest = { next: -1, configuration: EMPTY };
  let branched = false;

  for (let top = stack.pop(); top; top = stack.pop()) {
    const { next, configuration } = top;
    const step = steps[next];
    if (!step) return "linearizable";
    if (!limits.budget.spend()) return "undecided";
    if (next > furthest.next) furthest = top;
    const followers = follow(configuration, step, limits);
    branched ||= followers.length > 1;
    for (const follower of followers.reverse()) {
      if (branched) {
        const key = `${next} ${encodeKey(follower)}`;
        if (seen.has(key)) continue;
        seen.add(key);
      }
      stack.push({ next: next + 1, configuration: follower });
    }
  }
  if (!limits.budget.spend()) return "undecided";
  const { item, place } = steps[furthest.next] as Step;
  return { item, inTheWay: furthest.configuration.held.filter(({ free }) => free > place) };
}

function listSteps(items: readonly Item[]): Step[] {
  const steps: Step[] = [];
  for (const item of items) {
    steps.push({ place: item.call, what: "call", item });
    if (Number.isFinite(item.due)) steps.push({ place: item.due, what: "due", item });
    if (Number.isFinite(item.gone)) steps.push({ place: item.gone, what: "gone", item });
  }
  return steps.sort((a, b) => a.place - b.place);
}

function follow(before: Configuration, { place, what, item }: Step, limits: Limits): Configuration[] {
  if (what === "call") return [called(before, item, limits.capacity)];
  const ways = before.unexplained.length > 0 ? explained(before, limits, place) : [before];
  if (item.kind === "refusal") return ways.filter(({ unexplained }) => !unexplained.includes(item));
  return ways.flatMap((way) => {
    const holds = way.held.includes(item);
    if (what === "gone") return holds ? [released(way, item)] : [way];
    return holds ? [way] : afterAcquiring(way, item, limits, place);
  });
}

/**
 * Tries to explain rejections by letting open items acquire the lock early. Returns `start`, plus each resulting
 * configuration that has fewer unexplained rejections. Call this before processing a release or the end of a rejected
 * call.
 */
function explained(start: Configuration, limits: Limits, place: number): Configuration[] {
  const found = [start];
  const seen = new Set([encodeKey(start)]);
  const unseen = [start];
  for (let before = unseen.pop(); before; before = unseen.pop()) {
    if (before.unexplained.length === 0) continue;
    for (const item of before.open)
      for (const after of afterAcquiring(before, item, limits, place)) {
        const key = encodeKey(after);
        if (seen.has(key) || !limits.budget.spend()) continue;
        seen.add(key);
        unseen.push(after);
        if (after.unexplained.length < start.unexplained.length) found.push(after);
      }
  }
  return found;
}
