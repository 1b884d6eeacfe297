import { createRequire } from "node:module";
import { join } from "node:path";
import ts from "typescript-api";
import { ENTRIES } from "../../../scripts/package/entries.ts";
import { ROOT, sourcesAt } from "./code-samples.ts";
import type { RecipeSpec } from "./recipes/recipe-spec.ts";

/** A recipe's top-level declarations and default export. */
// biome-ignore lint/suspicious/noExplicitAny: recipes are compiled at runtime. snippets.tools.test.ts checks their types.
export type RecipeExports = any;

/** The mock modules and globals available to a recipe. */
export interface RecipeEnvironment {
  readonly modules: Readonly<Record<string, unknown>>;
  readonly globals: Readonly<Record<string, unknown>>;
}

const AsyncFunction = (async () => {}).constructor as FunctionConstructor;
const LIBRARY_PATHS = ["test", "examples/node-servers", "examples/schedulers"].map((path) =>
  join(ROOT, path),
);
const require = createRequire(import.meta.url);

/**
 * Compiles a recipe to run repeatedly, each time as if in a new process. Call this before starting virtual time, which
 * doesn't wait for imports.
 */
export async function loadRecipe(address: string, { edits = {}, start = "" }: RecipeSpec) {
  const [source, ...others] = sourcesAt(address);
  if (!source || others.length > 0) throw new Error(`"${address}" must name exactly one block or file.`);
  let code = source.code + start;
  for (const [placeholder, replacement] of Object.entries(edits)) {
    if (!code.includes(placeholder)) throw new Error(`${address} no longer has ${placeholder}`);
    code = code.replace(placeholder, replacement);
  }

  const entries: Record<string, unknown> = {};
  for (const [, name = ""] of code.matchAll(/from "(holdfast[^"]*)"/g)) {
    const entry = join(ROOT, "packages", `${ENTRIES[name.replace("holdfast", ".")]}`);
    entries[name] = { __esModule: true, ...(await import(entry)) };
  }
  const names = [...code.matchAll(/^(?:const|(?:async )?function) (\w+)/gm)].map(([, name]) => name);
  const { outputText } = ts.transpileModule(`${code}\nexport { ${names} };`, {
    fileName: source.file.endsWith(".tsx") ? "recipe.tsx" : "recipe.ts",
    compilerOptions: {
      module: ts.ModuleKind.CommonJS,
      target: ts.ScriptTarget.ES2022,
      jsx: ts.JsxEmit.ReactJSX,
      esModuleInterop: true,
      experimentalDecorators: true,
      useDefineForClassFields: false,
    },
  });

  return async ({ modules, globals }: RecipeEnvironment): Promise<RecipeExports> => {
    const load = (name: string) =>
      modules[name] ?? entries[name] ?? require(require.resolve(name, { paths: LIBRARY_PATHS }));
    const scope = { ...globals, require: load, exports: {} };
    // Use a block so the recipe can shadow globals.
    await new AsyncFunction(...Object.keys(scope), `{${outputText}}`)(...Object.values(scope));
    return scope.exports;
  };
}
