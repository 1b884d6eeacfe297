import { posix } from "node:path";
import { findImports } from "./imports.ts";
import { MODULES } from "./modules.ts";

// All paths are relative to `packages/`.

interface Place {
  readonly path: string;
  readonly module: string;
  readonly layer: number;
}

export const PLACES: readonly Place[] = Object.entries(MODULES).flatMap(([module, { layers }]) =>
  layers.flatMap((places, layer) =>
    places.split(" ").map((place) => ({ path: posix.join(module, place), module, layer })),
  ),
);

/** Tests and test helpers can import anything, but other code can't import them. */
export const FOR_TESTS =
  /\.test\.tsx?$|\/vitest\.config\.ts$|\/test-[^/]*\.ts$|\/(?:test-support|conformance)\//;
/** Files that don't import code. */
const DATA = /\.(?:css|json|svg)$/;

export function placeOf(file: string): Place | undefined {
  const find = (wanted: string) => PLACES.find(({ path }) => path === wanted);
  return find(file) ?? find(posix.dirname(file));
}

export function findViolations(file: string, code: string): string[] {
  const place = placeOf(file);
  if (!place) return [`${file}: assign the folder ${posix.dirname(file)} to a layer.`];
  return findImports(file, code).flatMap((request) => {
    const problem = findProblem(file, place, request);
    return problem ? `${file} imports "${request}": ${problem}.` : [];
  });
}

function findProblem(file: string, from: Place, request: string): string | undefined {
  if (/^holdfast(?:\/|$)/.test(request)) return "use a relative path or a workspace package name";
  if (!request.startsWith(".") || DATA.test(request)) return undefined;
  if (!/\.tsx?$/.test(request)) return "include the source file's .ts or .tsx extension";
  const source = posix.join(posix.dirname(file), request);
  const to = placeOf(source);
  if (!to || FOR_TESTS.test(source)) return "that file is test-only or isn't in any layer";
  if (to.module === from.module)
    return to === from || to.layer < from.layer
      ? undefined
      : `${to.path} is not in a lower layer than ${from.path}`;
  const { uses = [] } = MODULES[from.module] ?? {};
  return uses.includes(to.module) || uses.includes(source)
    ? undefined
    : `${from.module} can't use ${to.module}`;
}
