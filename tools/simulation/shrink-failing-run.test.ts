import { describe, expect, it } from "vitest";
import type { FaultKind, InjectedFault } from "../../packages/dev/testing/simulation/index.ts";
import type { RunOptions, RunResult } from "./run-seed.ts";
import { shrinkRun } from "./shrink-failing-run.ts";

const KINDS: readonly FaultKind[] = ["delay", "lose-reply", "repeat"];
const CLIENTS = ["a", "b"] as const;

/** 60 faults, one per millisecond. */
const FAULTS: readonly InjectedFault[] = Array.from({ length: 60 }, (_, i) => {
  const [kind, client] = [KINDS[i % 3] as FaultKind, CLIENTS[i % 2] as string];
  return { id: `${kind} ${client}#${i}`, kind, client, atMs: i };
});
const [tenth, twentyThird] = [FAULTS[10], FAULTS[23]];

/** A run that fails at 40 ms if these faults occur. */
function failsWith(...needed: readonly (InjectedFault | undefined)[]) {
  let runs = 0;
  const rerun = async ({ seed, without = new Set() }: RunOptions) => {
    runs++;
    const injected = FAULTS.filter(({ id }) => !without.has(id));
    const fails = needed.every((fault) => fault && injected.includes(fault));
    const violations = fails ? [{ promise: "exclusion", at: 40, ops: [], text: "" }] : [];
    return { seed, injected, violations } as unknown as RunResult;
  };
  return { rerun, runs: () => runs };
}

describe("shrinkRun", () => {
  it("keeps only the faults needed to reproduce the failure", async () => {
    const { rerun } = failsWith(tenth, twentyThird);
    const { injected } = await shrinkRun({ seed: 1 }, "exclusion", rerun, 100);
    expect(injected).toEqual([tenth, twentyThird]);
  });

  it("stops at the rerun limit and still returns a failing run", async () => {
    const { rerun, runs } = failsWith(tenth, twentyThird);
    const { injected, violations } = await shrinkRun({ seed: 1 }, "exclusion", rerun, 5);
    // The final confirmation run doesn't count toward the limit.
    expect(runs()).toBeLessThanOrEqual(7);
    expect(injected.length).toBeLessThan(FAULTS.length);
    expect(violations).toHaveLength(1);
  });

  it("removes all faults if the failure reproduces without them", async () => {
    const { injected } = await shrinkRun({ seed: 1 }, "exclusion", failsWith().rerun, 100);
    expect(injected).toEqual([]);
  });
});
