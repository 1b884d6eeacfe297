import { execFileSync } from "node:child_process";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import ts from "typescript-api";
import {
  extractReleaseSources,
  releaseEntryPoints,
  releaseImportPaths,
} from "../../support/build-releases.ts";
import { TypeComparison } from "./compare-types.ts";
import { EXCEPTIONS } from "./known-changes.ts";

/**
 * User code writes these types and reads all others. Types are also compared wherever functions take or return them.
 */
const INPUT_TYPE_PATTERN = /(Options|Config|Endpoint|Source)$/;

/** Every comparison reads the same libraries and installed declarations, so those are parsed only once. */
const parsedFiles = new Map<string, ts.SourceFile | undefined>();

/** Compares a release's exports with those in the upgraded project. */
export async function compareImports(commit: string, project: string) {
  const entries = await releaseEntryPoints(commit);
  const paths = Object.keys(entries);
  const program = join(project, `imports-${commit}.mts`);
  writeFileSync(program, paths.map((path) => `import "${path}";\n`).join(""));
  const { checker, exportsOf, installedFile } = compile(
    program,
    extractReleaseSources(commit),
    await releaseImportPaths(commit),
  );
  const types = new TypeComparison(checker, EXCEPTIONS);
  const missing: string[] = [];
  const changed: string[] = [];
  let compared = 0;

  const runtimeExports = readRuntimeExports(paths, project);
  for (const [path, source] of Object.entries(entries)) {
    const currentExports = exportsOf(installedFile(path));
    for (const [name, before] of exportsOf(source)) {
      compared++;
      const after = currentExports.get(name);
      const isValue = (before.flags & ts.SymbolFlags.Value) !== 0 && !isTypeOnly(source, name);
      if (!after || (isValue && !runtimeExports[path]?.includes(name))) missing.push(`${name} from ${path}`);
      // Schema types come from their library, so the routes they describe are compared instead.
      if (!after || path.endsWith("/protocol")) continue;
      if (isValue)
        changed.push(
          ...types.compare(checker.getTypeOfSymbol(before), checker.getTypeOfSymbol(after), "reads", name),
        );
      if (before.flags & ts.SymbolFlags.Type) {
        const [oldType, newType] = [
          checker.getDeclaredTypeOfSymbol(before),
          checker.getDeclaredTypeOfSymbol(after),
        ];
        changed.push(
          ...types.compare(oldType, newType, INPUT_TYPE_PATTERN.test(name) ? "writes" : "reads", name),
        );
      }
    }
  }
  return { compared, missing, changed: [...new Set(changed)].sort() };

  /** A class can have a type-only export. */
  function isTypeOnly(source: string, name: string): boolean {
    const [declaration] = exportsOf(source, false).get(name)?.declarations ?? [];
    return declaration !== undefined && ts.isTypeOnlyImportOrExportDeclaration(declaration);
  }
}

/** Compiles the release's sources and the installed declarations together so they share library types. */
function compile(program: string, releaseSources: string, entries: Readonly<Record<string, string>>) {
  const options: ts.CompilerOptions = {
    strict: true,
    noEmit: true,
    allowImportingTsExtensions: true,
    target: ts.ScriptTarget.ESNext,
    module: ts.ModuleKind.Preserve,
    typeRoots: [join(program, "../node_modules/@types")],
    types: ["node"],
  };
  const host = ts.createCompilerHost(options, true);
  const { getSourceFile } = host;
  host.getSourceFile = (file, ...rest) => {
    if (file.startsWith(releaseSources)) return getSourceFile(file, ...rest);
    if (!parsedFiles.has(file)) parsedFiles.set(file, getSourceFile(file, ...rest));
    return parsedFiles.get(file);
  };
  const resolutions = ts.createModuleResolutionCache(process.cwd(), (file) => file, options);
  const resolve = (path: string, from: string) =>
    ts.resolveModuleName(path, from, options, host, resolutions);
  // Within the release, resolve its package names to its own sources.
  host.resolveModuleNameLiterals = (literals, from) =>
    literals.map(({ text }) =>
      resolve((!from.startsWith(join(program, "..")) && entries[text]) || text, from),
    );
  const compiled = ts.createProgram([program, ...Object.values(entries)], options, host);
  const checker = compiled.getTypeChecker();
  return {
    checker,
    installedFile: (path: string) => resolve(path, program).resolvedModule?.resolvedFileName ?? "",
    exportsOf(file: string, followAliases = true): Map<string, ts.Symbol> {
      const source = compiled.getSourceFile(file);
      const module = source && checker.getSymbolAtLocation(source);
      const resolveAlias = (symbol: ts.Symbol) =>
        followAliases && symbol.flags & ts.SymbolFlags.Alias ? checker.getAliasedSymbol(symbol) : symbol;
      return new Map(
        (module ? checker.getExportsOfModule(module) : []).map((exported) => [
          exported.name,
          resolveAlias(exported),
        ]),
      );
    },
  };
}

/** The names Node actually imports from each path. */
function readRuntimeExports(paths: readonly string[], project: string): Record<string, string[]> {
  const code = `
    const names = {};
    for (const path of ${JSON.stringify(paths)}) names[path] = Object.keys(await import(path));
    console.log(JSON.stringify(names));`;
  return JSON.parse(
    execFileSync(process.execPath, ["--input-type=module", "-e", code], { cwd: project, encoding: "utf8" }),
  );
}
