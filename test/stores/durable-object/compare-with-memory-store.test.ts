import { describe, expect, it } from "vitest";
import { PROPERTY_SEED } from "../../support/property-seed.ts";
import { SUITES } from "../memory/differential/command-suites.ts";
import { compareStores } from "../memory/differential/compare-stores.ts";
import { once } from "../memory/differential/jobs/generate-operations.ts";
import { lockSuite } from "../memory/differential/locks/generate-operations.ts";
import { createStorePair } from "./support/memory-and-object-stores.ts";
import { withRuntime } from "./support/workerd-process.ts";

const MOVES = 100;

const runtime = withRuntime();

describe.each([
  { state: "that stays in memory", evicts: false, seed: 2 * PROPERTY_SEED - 1 },
  { state: "that is evicted before each command", evicts: true, seed: 2 * PROPERTY_SEED },
])("a Durable Object $state", ({ evicts, seed }) => {
  it.each(Object.entries(SUITES))(
    `%s: matches the memory store over ${MOVES} random operations`,
    // Shrinking a failing sequence is slow.
    { timeout: 600_000 },
    async (_, subject) => {
      const report = await compareStores(subject, () => createStorePair(runtime, evicts), seed, MOVES);
      if (report) expect.fail(report);
    },
  );
});

it.each([
  ["overlapping requests both evict it", once, true, 402],
  ["one command notifies multiple channels", lockSuite("semaphore"), false, 415],
] as const)("a Durable Object matches the memory store if %s", async (_, suite, evicts, seed) => {
  expect(
    await compareStores<unknown>(suite, () => createStorePair(runtime, evicts), seed, MOVES),
  ).toBeUndefined();
});
