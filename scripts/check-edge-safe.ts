import { existsSync, readFileSync } from "node:fs";
import { isBuiltin } from "node:module";
import { join } from "node:path";
import type { InputOptions, Plugin } from "rolldown";
import { parseSync } from "rolldown/utils";
import { bundleProgram } from "./bundle.ts";
import { ENTRIES, NODE_ONLY, NODE_ONLY_SHARING_CHUNKS } from "./package/entries.ts";

// Edge code must load without Node's modules and globals. It must also do nothing on import, because Workers limit
// startup work and bundlers only drop unused code that has no side effects.

const ROOT = join(import.meta.dirname, "..");
const PROTOCOL = join(ROOT, "packages/service/protocol/");

/** Schema constructors, which the lock service calls on import. */
const SCHEMA_FACTORIES = ["z", "keyInfo"];

/** Node-only globals, plus `eval`, which Workers forbid. `core/platform-and-env.ts` checks whether `process` exists. */
const FORBIDDEN_GLOBALS = [
  "process",
  "Buffer",
  "global",
  "require",
  "module",
  "__dirname",
  "__filename",
  "setImmediate",
  "clearImmediate",
  "eval",
];

interface Manifest {
  name: string;
  sideEffects?: boolean;
  exports?: Record<string, string | { import: string }>;
  dependencies?: Record<string, string>;
  peerDependencies?: Record<string, string>;
  peerDependenciesMeta?: Record<string, object>;
  optionalDependencies?: Record<string, string>;
}

/** @param entries - The subpaths to check. Default: all. */
export async function packageProblems(folder: string = ROOT, entries?: readonly string[]): Promise<string[]> {
  const manifest = JSON.parse(readFileSync(join(folder, "package.json"), "utf8")) as Manifest;
  const files = Object.entries(manifest.exports ?? {})
    .filter(([subpath]) => entries?.includes(subpath) ?? true)
    .map(([, target]) => join(folder, typeof target === "string" ? target : target.import))
    .filter((file) => file.endsWith(".js"));
  if (files.length === 0) return ["does not export any modules"];
  const missing = files.filter((file) => !existsSync(file));
  if (missing.length > 0) return missing.map((file) => `${file} is not built: run npm run build`);

  const declaredDependencies = new Set(
    Object.keys({
      ...manifest.dependencies,
      ...manifest.peerDependencies,
      ...manifest.peerDependenciesMeta,
      ...manifest.optionalDependencies,
    }),
  );
  return [
    ...(manifest.sideEffects === false ? [] : ['package.json does not set "sideEffects": false']),
    ...Object.keys(manifest.dependencies ?? {}).map((name) => `${name} would be installed as a dependency`),
    ...(await importProblems(files, declaredDependencies)),
  ];
}

/** Checks only our own code. Libraries are allowed to detect and use Node's globals. */
export async function codeProblems(files: string[]): Promise<string[]> {
  return [...(await globalProblems(files)), ...(await importSideEffectProblems(files))];
}

async function importProblems(files: string[], declaredDependencies: ReadonlySet<string>): Promise<string[]> {
  const imports = new Set<string>();
  await bundle(reExportAll(files), { treeshake: false }, (id) => imports.add(id));
  return [...imports].flatMap((id) => {
    const name = id
      .split("/")
      .slice(0, id.startsWith("@") ? 2 : 1)
      .join("/");
    if (isBuiltin(id)) return `imports Node's ${id}`;
    return declaredDependencies.has(name) ? [] : `imports ${id}, which package.json does not declare`;
  });
}

async function globalProblems(files: string[]): Promise<string[]> {
  const markerFor = (name: string) => `__free_${name}__`;
  // A bundler's `define` replaces only free variables, not local names, properties or strings.
  const define = Object.fromEntries(
    FORBIDDEN_GLOBALS.flatMap((name) => [
      [name, markerFor(name)],
      [`globalThis.${name}`, markerFor(name)],
    ]),
  );
  const code = await bundle(reExportAll(files), { treeshake: false, transform: { define } });
  return FORBIDDEN_GLOBALS.filter((name) => code.includes(markerFor(name))).map((name) => `uses ${name}`);
}

/** Reports code that survives tree shaking when no export is used. */
async function importSideEffectProblems(files: string[]): Promise<string[]> {
  const program = files.map((file) => `import ${JSON.stringify(file)};`).join("\n");
  const code = await bundle(program, {
    // Analyze each module instead of trusting `sideEffects` in package.json.
    treeshake: {
      moduleSideEffects: (_id, isExternal) => !isExternal,
      manualPureFunctions: SCHEMA_FACTORIES,
      // Merely reading a property, such as `Date.now` or `Symbol.hasInstance`, doesn't count as work.
      propertyReadSideEffects: false,
    },
  });
  // Skip declarations, which have no side effects. Skip imports too, because the imported packages are checked
  // separately.
  const statements = parseSync("code.js", code).program.body.filter(
    ({ type }) => !/^(Import|Export|Class|Function)\w*Declaration$/.test(type),
  );
  const firstSideEffect = statements.find(
    (node) =>
      node.type !== "VariableDeclaration" ||
      node.declarations.some(
        ({ init }) => init && !/^(Class|Function|Arrow\w+|Array)Expression$|Literal$/.test(init.type),
      ),
  );
  return firstSideEffect
    ? [`runs code on import: ${code.slice(firstSideEffect.start, firstSideEffect.start + 300)}`]
    : [];
}

const reExportAll = (files: readonly string[]) =>
  files.map((file, i) => `export * as _${i} from ${JSON.stringify(file)};`).join("\n");

/**
 * Bundles `program` without other packages, and passes each omitted package's name to `report`. Also leaves out the
 * protocol module, which creates its schemas on import.
 */
function bundle(
  program: string,
  options: InputOptions,
  report: (id: string) => void = () => {},
): Promise<string> {
  const externals: Plugin = {
    name: "externals",
    resolveId(id, importer) {
      if (importer !== undefined && join(importer, "..", id).startsWith(PROTOCOL))
        return { id, external: true };
      if (/^[./\0]/.test(id)) return null;
      report(id);
      return { id, external: true };
    },
  };
  return bundleProgram(program, import.meta.filename, {
    ...options,
    platform: "neutral",
    plugins: [externals],
  });
}

async function entryProblems(
  entries: readonly (readonly [entry: string, source: string])[],
): Promise<string[]> {
  const subpaths = entries.map(([entry]) => entry);
  const sources = entries.map(([, source]) => join(ROOT, "packages", source));
  return [...(await packageProblems(ROOT, subpaths)), ...(await codeProblems(sources))];
}

if (import.meta.main) {
  const entries = Object.entries(ENTRIES).filter(
    ([entry]) => !NODE_ONLY.has(entry) && !NODE_ONLY_SHARING_CHUNKS.has(entry),
  );
  // Entry points share most of their code, so check them together, and individually only to locate a failure.
  const isSafe = (await entryProblems(entries)).length === 0;
  if (!isSafe) process.exitCode = 1;
  for (const [entry, source] of entries) {
    const problems = isSafe ? [] : await entryProblems([[entry, source]]);
    console.log(`${problems.length === 0 ? "ok" : "FAILED"}: ${entry}`);
    for (const problem of problems) console.log(`  ${problem}`);
  }
}
