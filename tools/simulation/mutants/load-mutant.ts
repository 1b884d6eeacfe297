import { mkdtempDisposableSync, readFileSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import type { Plugin } from "rolldown";
import type { FaultKind } from "../../../packages/dev/testing/simulation/index.ts";
import { bundleProgram } from "../../../scripts/bundle.ts";
import { generate } from "../../../scripts/lua/generate-script-modules.ts";
import { readFile, SDK } from "../../../scripts/lua/source-files.ts";
import type { CodeUnderTest } from "../code-under-test.ts";
import type { SimulationKind } from "../requests-by-lock-kind.ts";
import type { ScenarioName } from "../scenarios.ts";

/** A deliberate bug that the simulation must detect. */
export interface Mutation {
  /** A one-sentence description. */
  readonly description: string;
  /** Must occur exactly once in the file. */
  readonly find: string;
  readonly replace: string;
  /** The kind of run that the bug affects, or that detects it fastest. Default: any lock type. */
  readonly primitive?: SimulationKind;
  /** The scenario that detects the bug fastest. Default: any. */
  readonly scene?: ScenarioName;
  /** Faults that expose the bug fastest, or that the checker doesn't accept as an excuse for it. Default: all. */
  readonly faults?: readonly FaultKind[];
  /** A seed known to detect the bug. It's tried first. */
  readonly seed?: number;
}

/** Keyed by file (relative to `packages/sdk`), then by name. For Lua, use the source script, not the generated file. */
export type MutationsByFile = Readonly<Record<string, Readonly<Record<string, Mutation>>>>;

export interface Mutant extends Mutation {
  readonly name: string;
  readonly file: string;
}

/** The entry points that the simulation uses. */
export const ENTRIES: readonly string[] = ["core/index.ts", "cron/index.ts"];

/**
 * Loads the mutated code and its dependents as a separate module.
 *
 * @param entries - The files whose exports are returned, relative to `packages/sdk`.
 * @throws Error if the code has changed so that `find` doesn't occur exactly once.
 */
export async function loadMutant<Exports = CodeUnderTest>(
  mutant: Mutant,
  entries: readonly string[] = ENTRIES,
): Promise<Exports> {
  const sources = mutatedSources(mutant);
  const program = entries.map((entry) => `export * from ${JSON.stringify(sdkPath(entry))};`).join("");
  const mutantPlugin: Plugin = { name: "mutant", load: (id) => sources.get(id) ?? null };
  const options = { platform: "neutral", plugins: [mutantPlugin] } as const;
  // Skip dead code elimination, which takes ten times as long as the rest of bundling.
  return loadModule(await bundleProgram(program, sdkPath("core/index.ts"), options, { minify: false }));
}

/** Uses a file because a `data:` URL would put the entire source in every stack frame. */
function loadModule<Exports>(code: string): Exports {
  using folder = mkdtempDisposableSync(join(tmpdir(), "holdfast-mutant-"));
  const file = join(folder.path, "mutant.mjs");
  writeFileSync(file, code);
  return createRequire(import.meta.url)(file);
}

/**
 * Returns the text of the mutant's file with the bug in it.
 *
 * @throws Error if the code has changed so that `find` doesn't occur exactly once.
 */
export function applyMutant({ name, file, find, replace }: Mutant): string {
  const original = readFileSync(sdkPath(file), "utf8");
  const matchCount = original.split(find).length - 1;
  if (matchCount !== 1)
    throw new Error(
      `mutant ${name}: the replaced text occurs ${matchCount} times in ${file}, not once. Put the same bug into the current code.`,
    );
  return original.replace(find, () => replace);
}

/** Mutated sources by absolute path. For Lua, returns the generated files. */
function mutatedSources(mutant: Mutant): Map<string, string> {
  const { file } = mutant;
  const source = applyMutant(mutant);
  if (!file.endsWith(".lua")) return new Map([[sdkPath(file), source]]);
  const generated = generate((sourceFile) => (sourceFile === file ? source : readFile(sourceFile)));
  return new Map([...generated].map(([sourceFile, text]) => [sdkPath(sourceFile), text]));
}

function sdkPath(file: string): string {
  return fileURLToPath(new URL(file, SDK));
}
