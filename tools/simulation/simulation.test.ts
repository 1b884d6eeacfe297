import { readFile } from "node:fs/promises";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { checkHistory, linearizable } from "../../packages/dev/testing/history/index.ts";
import { FAULT_KINDS } from "../../packages/dev/testing/simulation/index.ts";
import { formatViolations } from "./register-seed-tests.ts";
import { PRIMITIVE_NAMES } from "./requests-by-lock-kind.ts";
import { dispatchSeed, REAL_CODE } from "./run-seed-by-kind.ts";
import { SCENARIO_NAMES } from "./scenarios.ts";

describe("a seeded simulation", () => {
  it.each(["mutex", "quorum", "cron", "once"] as const)(
    "produces an identical run for the same seed: %s",
    { tags: "nightly", timeout: 60_000 },
    async (primitive) => {
      const run = (seed: number) => dispatchSeed(REAL_CODE, { seed, primitive });
      const first = await run(3);
      expect(await run(3)).toEqual(first);
      expect(await run(4)).not.toEqual({ ...first, seed: 4 });
    },
  );

  it("sets no real timers, even when simulating a Worker whose clock freezes during computation", async () => {
    const setTimeout = vi.spyOn(globalThis, "setTimeout");
    onTestFinished(() => setTimeout.mockRestore());
    const run = await dispatchSeed(REAL_CODE, {
      seed: 8,
      primitive: "mutex",
      scene: "serverless",
      faults: ["compute"],
    });
    expect(run.injected).not.toEqual([]);
    expect(setTimeout).not.toHaveBeenCalled();
  });

  it("reports no leftover state when a caller with maxRequests lets its queue entry expire", {
    timeout: 60_000,
  }, async () => {
    expect(
      formatViolations(
        await dispatchSeed(REAL_CODE, { seed: 49, primitive: "semaphore", scene: "busy", faults: [] }),
      ),
    ).toEqual([]);
  });

  it.each(PRIMITIVE_NAMES)(
    "serves all waiters in order if no faults are injected: %s",
    { timeout: 60_000 },
    async (primitive) => {
      const run = await dispatchSeed(REAL_CODE, { seed: 11, primitive, scene: "busy", faults: [] });
      expect(formatViolations(run)).toEqual([]);
      expect(run.injected).toEqual([]);
      expect(run.cycles).toBeGreaterThan(20);
      // The history as recorded by a client that can't inspect the server.
      const seen = run.history.filter(({ type }) => type !== "server");
      expect(checkHistory(seen)).toEqual([]);
      expect(linearizable(seen)).toMatchObject({ verdict: "linearizable" });
    },
  );
});

const document = await readFile(new URL("../../docs/maintainers/simulation.md", import.meta.url), "utf8");

it("docs/maintainers/simulation.md lists every fault type and scenario", () => {
  const rows = [...FAULT_KINDS, ...SCENARIO_NAMES].filter((kind) => !document.includes(`\n| \`${kind}\` | `));
  expect(rows).toEqual([]);
});
