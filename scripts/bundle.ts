import { dirname } from "node:path";
import { gzipSync } from "node:zlib";
import { type InputOptions, type OutputOptions, type Plugin, rolldown } from "rolldown";

const ENTRY = "\0entry";

/**
 * Bundles a program that exists only as text.
 *
 * @param from - The file from which its imports are resolved.
 * @param options - `plugins` come before the one that provides the program.
 */
export async function bundled(
  program: string,
  from: string,
  options: Omit<InputOptions, "input" | "plugins"> & { readonly plugins?: readonly Plugin[] } = {},
  output: OutputOptions = {},
): Promise<string> {
  const entry: Plugin = {
    name: "entry",
    resolveId(id, importer) {
      if (id === ENTRY) return id;
      return importer === ENTRY ? this.resolve(id, from) : null;
    },
    load: (id) => (id === ENTRY ? program : null),
  };
  const plugins = [...(options.plugins ?? []), entry];
  const build = await rolldown({ logLevel: "silent", ...options, input: ENTRY, plugins });
  try {
    return (await build.generate({ format: "esm", codeSplitting: false, ...output })).output[0].code;
  } finally {
    await build.close();
  }
}

/** What a program adds to an app, minified and gzipped, in bytes. */
export async function bundledSize(
  program: string,
  from: string,
  external: InputOptions["external"] = [],
): Promise<number> {
  const options = {
    external,
    // Only the root finds the package by its name.
    cwd: dirname(import.meta.dirname),
    // The paths of tsconfig.json would lead to the package's sources instead of its build.
    tsconfig: false,
    // The bundler leaves out an import that it cannot find, which would then seem to cost nothing.
    logLevel: "warn",
    onLog: (_, log, report) => log.code === "UNRESOLVED_IMPORT" && report("error", log),
  } satisfies InputOptions;
  const code = await bundled(program, from, options, { minify: true });
  return gzipSync(code, { level: 9 }).length;
}
