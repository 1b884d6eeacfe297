import {
  afterAcquiring,
  afterCall,
  afterRelease,
  type Configuration,
  EMPTY_CONFIGURATION,
  encodeKey,
  type SearchItem,
  type SearchLimits,
} from "./configuration.ts";

/**
 * A position in the history at which an item may start to take effect (`call`), must have taken effect (`due`), or must
 * have been released (`gone`).
 */
interface Step {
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
  const seen = new Set<string>();
  const stack = [{ next: 0, configuration: EMPTY_CONFIGURATION }];
  let furthest = { next: -1, configuration: EMPTY_CONFIGURATION };
  let branched = false;

  for (let top = stack.pop(); top; top = stack.pop()) {
    const { next, configuration } = top;
    const step = steps[next];
    if (!step) return "linearizable";
    if (!limits.budget.spend()) return "undecided";
    if (next > furthest.next) furthest = top;
    const successors = applyStep(configuration, step, limits);
    branched ||= successors.length > 1;
    for (const successor of successors.reverse()) {
      if (branched) {
        const key = `${next} ${encodeKey(successor)}`;
        if (seen.has(key)) continue;
        seen.add(key);
      }
      stack.push({ next: next + 1, configuration: successor });
    }
  }
  if (!limits.budget.spend()) return "undecided";
  const { item, place } = steps[furthest.next] as Step;
  return { item, blockers: furthest.configuration.held.filter(({ free }) => free > place) };
}

function listSteps(items: readonly SearchItem[]): Step[] {
  const steps: Step[] = [];
  for (const item of items) {
    steps.push({ place: item.call, what: "call", item });
    if (Number.isFinite(item.due)) steps.push({ place: item.due, what: "due", item });
    if (Number.isFinite(item.gone)) steps.push({ place: item.gone, what: "gone", item });
  }
  return steps.sort((a, b) => a.place - b.place);
}

function applyStep(
  before: Configuration,
  { place, what, item }: Step,
  limits: SearchLimits,
): Configuration[] {
  if (what === "call") return [afterCall(before, item, limits.capacity)];
  const candidates = before.unexplained.length > 0 ? explainRejections(before, limits, place) : [before];
  if (item.kind === "refusal") return candidates.filter(({ unexplained }) => !unexplained.includes(item));
  return candidates.flatMap((candidate) => {
    const isHolder = candidate.held.includes(item);
    if (what === "gone") return isHolder ? [afterRelease(candidate, item)] : [candidate];
    return isHolder ? [candidate] : afterAcquiring(candidate, item, limits, place);
  });
}

/**
 * Tries to explain rejections by letting open items acquire the lock early. Returns `start`, plus each resulting
 * configuration that has fewer unexplained rejections. Call this before processing a release or the end of a rejected
 * call.
 */
function explainRejections(start: Configuration, limits: SearchLimits, position: number): Configuration[] {
  const results = [start];
  const seen = new Set([encodeKey(start)]);
  const toVisit = [start];
  for (let before = toVisit.pop(); before; before = toVisit.pop()) {
    if (before.unexplained.length === 0) continue;
    for (const item of before.open)
      for (const after of afterAcquiring(before, item, limits, position)) {
        const key = encodeKey(after);
        if (seen.has(key) || !limits.budget.spend()) continue;
        seen.add(key);
        toVisit.push(after);
        if (after.unexplained.length < start.unexplained.length) results.push(after);
      }
  }
  return results;
}
