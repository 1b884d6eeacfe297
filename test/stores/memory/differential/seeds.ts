import { beforeAll, expect, it } from "vitest";
import { compareStores } from "./compare.ts";
import { startBothWays } from "./fast-path-pair.ts";
import type { Sides } from "./store-pair.ts";
import { SUBJECTS } from "./subjects.ts";

/**
 * Registers a differential test per subject. Scripts with a fast path also run without it in every state reached. Set
 * `HOLDFAST_PROPERTY_SEED=7` for different sequences.
 */
export function compareSeeds(count: number, length: number, { mustReachAll = false } = {}): void {
  const first = (Number(process.env.HOLDFAST_PROPERTY_SEED ?? 1) - 1) * count + 1;
  let emptySides: () => Sides;
  beforeAll(async () => {
    ({ emptySides } = (await startBothWays())());
  });

  it.each(Object.entries(SUBJECTS))(
    `%s: the Lua scripts match the memory store over ${count} sequences of ${length} random operations`,
    { timeout: 600_000 },
    async (_, subject) => {
      for (let seed = first; seed < first + count; seed++) {
        const report = await compareStores(subject, emptySides, seed, length);
        if (report) expect.fail(report);
      }
      if (mustReachAll) expect([...(subject.unreached ?? [])]).toEqual([]);
    },
  );
}
