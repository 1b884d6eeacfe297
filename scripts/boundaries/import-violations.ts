import { posix } from "node:path";
import { findImports } from "./find-imports.ts";
import { MODULES } from "./module-layers.ts";

// All paths are relative to `packages/`.

interface LayerEntry {
  readonly path: string;
  readonly module: string;
  readonly layer: number;
}

export const LAYER_ENTRIES: readonly LayerEntry[] = Object.entries(MODULES).flatMap(([module, { layers }]) =>
  layers.flatMap((entries, layer) =>
    entries.split(" ").map((entry) => ({ path: posix.join(module, entry), module, layer })),
  ),
);

/** Tests and test helpers can import anything, but other code can't import them. */
export const TEST_FILE_PATTERN =
  /\.test\.tsx?$|\/vitest\.config\.ts$|\/test-[^/]*\.ts$|\/(?:test-support|conformance)\//;
/** Files that don't import code. */
const ASSET_FILE_PATTERN = /\.(?:css|json|svg)$/;

export function findLayerEntry(file: string): LayerEntry | undefined {
  const find = (targetPath: string) => LAYER_ENTRIES.find(({ path }) => path === targetPath);
  return find(file) ?? find(posix.dirname(file));
}

export function findViolations(file: string, code: string): string[] {
  const entry = findLayerEntry(file);
  if (!entry) return [`${file}: assign the folder ${posix.dirname(file)} to a layer.`];
  return findImports(file, code).flatMap((specifier) => {
    const problem = findProblem(file, entry, specifier);
    return problem ? `${file} imports "${specifier}": ${problem}.` : [];
  });
}

function findProblem(file: string, from: LayerEntry, specifier: string): string | undefined {
  if (/^holdfast(?:\/|$)/.test(specifier)) return "use a relative path or a workspace package name";
  if (!specifier.startsWith(".") || ASSET_FILE_PATTERN.test(specifier)) return undefined;
  if (!/\.tsx?$/.test(specifier)) return "include the source file's .ts or .tsx extension";
  const source = posix.join(posix.dirname(file), specifier);
  const to = findLayerEntry(source);
  if (!to || TEST_FILE_PATTERN.test(source)) return "that file is test-only or isn't in any layer";
  if (to.module === from.module)
    return to === from || to.layer < from.layer
      ? undefined
      : `${to.path} is not in a lower layer than ${from.path}`;
  const { uses = [] } = MODULES[from.module] ?? {};
  return uses.includes(to.module) || uses.includes(source)
    ? undefined
    : `${from.module} can't use ${to.module}`;
}
