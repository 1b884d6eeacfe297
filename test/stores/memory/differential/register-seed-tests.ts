import { beforeAll, expect, it } from "vitest";
import { PROPERTY_SEED } from "../../../support/property-seed.ts";
import { SUITES } from "./command-suites.ts";
import { startFastPathPair } from "./compare-lua-fast-path.ts";
import { compareStores } from "./compare-stores.ts";
import { type StorePair, startStorePair } from "./memory-and-redis-stores.ts";

/**
 * Registers a differential test per subject. With `comparesPaths`, scripts with a fast path also run without it in every
 * state reached, on a second server. Set `HOLDFAST_PROPERTY_SEED=7` for different sequences.
 */
export function compareSeeds(
  count: number,
  length: number,
  { mustReachAll = false, comparesPaths = true } = {},
): void {
  const firstSeed = (PROPERTY_SEED - 1) * count + 1;
  let emptySides: () => StorePair;
  beforeAll(async () => {
    emptySides = comparesPaths ? (await startFastPathPair())().emptySides : await startStorePair();
  });

  it.each(Object.entries(SUITES))(
    `%s: the Lua scripts match the memory store over ${count} sequences of ${length} random operations`,
    { timeout: 600_000 },
    async (_, suite) => {
      for (let seed = firstSeed; seed < firstSeed + count; seed++) {
        const report = await compareStores(suite, emptySides, seed, length);
        if (report) expect.fail(report);
      }
      if (mustReachAll) expect([...(suite.unreached ?? [])]).toEqual([]);
    },
  );
}
