import { expect, it } from "vitest";
import { CHECKS } from "../../packages/dev/testing/history/index.ts";
import { addOutcome, newTotals } from "./report.ts";
import type { RunOutcome } from "./worker-thread-pool.ts";

function failsRun(promise: string): boolean {
  const totals = newTotals();
  const violations = [{ promise, at: 0, ops: [], text: "" }];
  const outcome: RunOutcome = {
    seed: 1,
    primitive: "mutex",
    cycles: 1,
    simulatedMs: 1,
    events: 1,
    injected: [],
    violations,
  };
  addOutcome(totals, outcome);
  return totals.failed === 1;
}

it("a violation of a lock safety check, such as exclusion, fencing, or queue order, fails the simulation run", () => {
  expect(CHECKS.filter(failsRun)).toEqual([
    ...["well-formed", "exclusion", "capacity", "agreement", "views", "whole-lease", "lock-delay", "fences"],
    ...[
      "effects",
      "answers",
      "conversions",
      "queue",
      "overtaking",
      "once",
      "withdrawals",
      "renewal",
      "hand-on",
    ],
    "leaks",
  ]);
});

it("a violation of a value or job check, or a hang, fails the simulation run", () => {
  expect(
    ["updates", "jobs", "writes", "lifetimes", "run", "hangs"].filter((check) => !failsRun(check)),
  ).toEqual([]);
});
