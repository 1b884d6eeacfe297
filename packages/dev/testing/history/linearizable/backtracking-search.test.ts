import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import type { OperationRecord } from "../operation-record.ts";
import { searchForLinearization } from "./backtracking-search.ts";
import type { SearchOperation } from "./candidate-state.ts";
import { StepBudget } from "./step-budget.ts";

const record = { op: "?" } as OperationRecord;
const NEVER = Number.POSITIVE_INFINITY;

/** Generates items with distinct positions, like real events. */
function items(most: number, weights: number): fc.Arbitrary<SearchOperation[]> {
  const shape = fc.record({
    kind: fc.constantFrom("lease", "lease", "lease", "ghost", "refusal", "refusal"),
    weight: fc.integer({ min: 1, max: weights }),
    places: fc.uniqueArray(fc.integer({ min: 0, max: 24 }), { minLength: 4, maxLength: 4 }),
    released: fc.boolean(),
  });
  return fc.array(shape, { minLength: 1, maxLength: most }).map((shapes) =>
    shapes.map(({ kind, weight, places, released }, id) => {
      const [a = 0, b = 0, c = 0, d = 0] = places.sort((x, y) => x - y).map((place) => place + id / 100);
      const item = { id, record, kind, weight, call: a } as const;
      if (kind === "refusal") return { ...item, kind, due: b, free: NEVER, gone: NEVER };
      if (kind === "ghost") return { ...item, kind, due: NEVER, free: a, gone: NEVER };
      return { ...item, kind, due: b, free: c - 0.5, gone: released ? d : NEVER };
    }),
  );
}

const verdictOf = (some: readonly SearchOperation[], capacity: number) => {
  const found = searchForLinearization(some, { capacity, budget: new StepBudget(1_000_000) });
  return typeof found === "string" ? found : "not linearizable";
};

describe("the linearizability search", () => {
  it.each([
    ["for a mutex", 1, 1, 6],
    ["for a semaphore with two permits", 2, 1, 6],
    ["for a weighted semaphore with three permits", 3, 3, 5],
  ])("gives the same verdict as brute force %s", async (_, capacity, weights, most) => {
    const answers = { linearizable: 0, "not linearizable": 0 };
    await fc.assert(
      fc.property(items(most, weights), (some) => {
        const answer = explainable(some, capacity) ? "linearizable" : "not linearizable";
        answers[answer]++;
        expect(verdictOf(some, capacity)).toBe(answer);
      }),
      { numRuns: 1500 },
    );
    // Both results must occur, or the comparison would prove nothing.
    expect(answers.linearizable).toBeGreaterThan(100);
    expect(answers["not linearizable"]).toBeGreaterThan(100);
  });
});

describe("a failed linearizability search", () => {
  it("points to the end of the shortest history prefix that isn't linearizable", async () => {
    await fc.assert(
      fc.property(items(6, 2), (some) => {
        const found = searchForLinearization(some, { capacity: 2, budget: new StepBudget(1_000_000) });
        fc.pre(typeof found !== "string");
        if (typeof found === "string") return;
        const upTo = (place: number) =>
          some
            .filter(({ kind, call, due }) => call <= place && !(kind === "refusal" && due > place))
            .map((item) => ({
              ...item,
              due: item.due <= place ? item.due : NEVER,
              gone: item.gone <= place ? item.gone : NEVER,
            }));
        expect(verdictOf(upTo(found.item.due), 2)).toBe("not linearizable");
        expect(verdictOf(upTo(found.item.due - 0.001), 2)).toBe("linearizable");
      }),
      { numRuns: 1500 },
    );
  });
});

/** An effect that happens at one moment between two positions, or never. */
interface Point {
  readonly from: number;
  readonly to: number;
  readonly optional: boolean;
  readonly after?: Point;
  readonly fits: (used: number) => boolean;
  readonly change: number;
}

/** Whether any ordering of the effects explains the items. Uses brute force, so keep the input small. */
function explainable(items: readonly SearchOperation[], capacity: number): boolean {
  const points = items.flatMap((item) => pointsOf(item, capacity));
  return tryAll(points, new Set(), Number.NEGATIVE_INFINITY, 0);
}

function pointsOf({ kind, weight, call, due, free, gone }: SearchOperation, capacity: number): Point[] {
  const fits = (used: number) => used + weight <= capacity;
  if (kind === "refusal")
    return [{ from: call, to: due, optional: false, fits: (used) => !fits(used), change: 0 }];
  const take = { from: call, to: due, optional: kind === "ghost", fits, change: weight };
  const give = { from: free, to: gone, optional: gone === Number.POSITIVE_INFINITY, after: take };
  return [take, { ...give, fits: () => true, change: -weight }];
}

function tryAll(points: readonly Point[], done: ReadonlySet<Point>, now: number, used: number): boolean {
  const left = points.filter((point) => !done.has(point));
  const must = left.filter(({ optional }) => !optional);
  if (must.length === 0) return true;
  const last = Math.min(...must.map(({ to }) => to));
  return left.some((point) => {
    const at = Math.max(now, point.from);
    const possible =
      at <= last && at <= point.to && (!point.after || done.has(point.after)) && point.fits(used);
    return possible && tryAll(points, new Set([...done, point]), at, used + point.change);
  });
}
