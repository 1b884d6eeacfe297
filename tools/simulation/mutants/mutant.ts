import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import type { Plugin } from "rolldown";
import type { FaultKind } from "../../../packages/dev/testing/simulation/index.ts";
import { bundled } from "../../../scripts/bundle.ts";
import { generate } from "../../../scripts/lua/generate.ts";
import { readFile, SDK } from "../../../scripts/lua/sources.ts";
import type { Code } from "../holdfast.ts";
import type { Kind } from "../primitives.ts";
import type { SceneName } from "../scenes.ts";

/** A deliberate bug that the simulation must find. */
export interface Mistake {
  /** The bug, in one sentence. */
  readonly what: string;
  /** Must occur exactly once in the file. */
  readonly find: string;
  readonly replace: string;
  /** What finds it soonest, or what it is about. Default: any kind of lock. */
  readonly primitive?: Kind;
  /** The scene that finds it soonest. Default: any. */
  readonly scene?: SceneName;
  /** The faults that find it soonest, or that do not excuse it. Default: all. */
  readonly faults?: readonly FaultKind[];
  /** A seed that finds it, which is tried first. */
  readonly seed?: number;
}

/**
 * By file, relative to `packages/sdk`, and by name. For Lua, the file is the script, not what is generated from it.
 */
export type Mistakes = Readonly<Record<string, Readonly<Record<string, Mistake>>>>;

/** The code with one mistake. */
export interface Mutant extends Mistake {
  readonly name: string;
  readonly file: string;
}

/** What the simulation calls. */
export const ENTRIES: readonly string[] = ["core/index.ts", "cron/index.ts"];

/**
 * Loads the mutant with everything that depends on it, as a separate module.
 *
 * @param entries - The files whose exports are returned, relative to `packages/sdk`.
 * @throws Error if `find` does not occur exactly once, because the code has changed.
 */
export async function loadMutant<Exports = Code>(
  mutant: Mutant,
  entries: readonly string[] = ENTRIES,
): Promise<Exports> {
  const sources = changedSources(mutant);
  const program = entries.map((entry) => `export * from ${JSON.stringify(path(entry))};`).join("");
  const changed: Plugin = { name: "mutant", load: (id) => sources.get(id) ?? null };
  const options = { platform: "neutral", plugins: [changed] } as const;
  // By default the bundler looks for dead code, which takes ten times as long as the rest.
  return loadModule(await bundled(program, path("core/index.ts"), options, { minify: false }));
}

/** From a file, since a `data:` URL would put the whole code into each line of an error's stack. */
function loadModule<Exports>(code: string): Exports {
  const folder = mkdtempSync(join(tmpdir(), "holdfast-mutant-"));
  const file = join(folder, "mutant.mjs");
  try {
    writeFileSync(file, code);
    return createRequire(import.meta.url)(file);
  } finally {
    rmSync(folder, { recursive: true });
  }
}

/** The changed sources by absolute path. For Lua, those are the files that are generated from it. */
function changedSources({ name, file, find, replace }: Mutant): Map<string, string> {
  const original = readFileSync(path(file), "utf8");
  const places = original.split(find).length - 1;
  if (places !== 1)
    throw new Error(
      `mutant ${name}: the replaced text occurs ${places} times in ${file}, not once. Put the same bug into the current code.`,
    );
  const source = original.replace(find, () => replace);
  if (!file.endsWith(".lua")) return new Map([[path(file), source]]);
  const generated = generate((other) => (other === file ? source : readFile(other)));
  return new Map([...generated].map(([other, text]) => [path(other), text]));
}

function path(file: string): string {
  return fileURLToPath(new URL(file, SDK));
}
