import { describe, expect, it } from "vitest";
import { startSimulation } from "../../../packages/dev/testing/simulation/index.ts";
import type { Script } from "../../../packages/sdk/core/index.ts";
import { FOLDERS, listScripts } from "../../../scripts/lua/source-files.ts";
import { dispatchSeed } from "../run-seed-by-kind.ts";
import { MUTANTS } from "./list/index.ts";
import { applyMutant, ENTRIES, loadMutant, type Mutant } from "./load-mutant.ts";

const MAX_TRIES = 50;
const GENERATED = Object.values(FOLDERS).map((folder) => `${folder}commands/scripts.generated.ts`);
const SCRIPT_COUNT = Object.values(FOLDERS).flatMap(listScripts).length;

const isScript = (value: unknown): value is Script => "digest" in Object(value);

const { server } = await startSimulation({ seed: 1, faultsMs: 0 });

describe(`the list of ${MUTANTS.length} mutants`, () => {
  it("has no duplicates", () => {
    expect(new Set(MUTANTS.map(({ name }) => name)).size).toBe(MUTANTS.length);
    const changes = MUTANTS.map(({ file, find, replace }) => JSON.stringify([file, find, replace]));
    expect(new Set(changes).size).toBe(MUTANTS.length);
  });

  const namedMutants = MUTANTS.map((mutant) => [mutant.name, mutant] as const);

  it.each(namedMutants)("%s can be applied to the current code", (_, mutant) => {
    expect(() => applyMutant(mutant)).not.toThrow();
  });

  it.each(namedMutants)("%s can be bundled and loaded", { tags: "nightly" }, async (_, mutant) => {
    const code = await loadMutant<Record<string, unknown>>(mutant, [...ENTRIES, ...GENERATED]);
    expect(code.createLocks).toBeTypeOf("function");
    if (!mutant.file.endsWith(".lua")) return;
    const scripts = Object.values(code).filter(isScript);
    expect(scripts).toHaveLength(SCRIPT_COUNT);
    for (const { source, digest } of scripts) expect(server.command("SCRIPT", "LOAD", source)).toBe(digest);
  });

  it("loadMutant rejects if the text to replace doesn't occur exactly once in the source", async () => {
    const [mutant] = MUTANTS as [Mutant];
    const changed = (find: string) => loadMutant({ ...mutant, find });
    await expect(changed("what nobody wrote")).rejects.toThrow(/occurs 0 times in .*, not once/);
    await expect(changed("local")).rejects.toThrow(/occurs \d+ times in .*, not once/);
  });
});

// Testing every mutant takes minutes: `npm run simulate -- --mutants`.
describe("simulating a sample of mutants", { tags: "nightly" }, () => {
  it.each<readonly [string, string]>([
    ["release-of-any-holder", "agreement"],
    ["fence-kept-on-hand-over", "fences"],
    ["taken-back-attempts-forgotten", "withdrawals"],
    ["last-come-first-served", "queue"],
    ["no-drift-allowance", "agreement"],
    ["loss-not-told-at-the-deadline", "loss"],
    ["majority-off-by-one", "fences"],
    ["votes-for-everybody", "exclusion"],
    ["no-write-back", "fences"],
    ["nothing-given-back", "leftovers"],
    ["restart-votes-at-once", "exclusion"],
    ...MUTANTS.filter(({ file }) => !file.startsWith("core/")).map(({ name }) => [name, "jobs"] as const),
  ])("the mutant %s is caught by the %s check", { timeout: 240_000 }, async (name, check) => {
    const mutant = MUTANTS.find((one) => one.name === name) as Mutant;
    const { seed = 1, primitive = "mutex", scene = "busy", faults } = mutant;
    const code = await loadMutant(mutant);
    const found = new Set<string>();
    // Try multiple seeds, because a seed's run changes whenever the code sends different requests.
    for (const one of [seed, ...Array.from({ length: MAX_TRIES }, (_, i) => i + 1)]) {
      if (found.has(check)) break;
      const run = await dispatchSeed(code, { seed: one, primitive, scene, ...(faults && { faults }) });
      for (const { promise } of run.violations) found.add(promise);
    }
    expect([...found]).toContain(check);
  });
});
