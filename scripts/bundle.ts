import { dirname } from "node:path";
import { gzipSync } from "node:zlib";
import { type InputOptions, type OutputOptions, type Plugin, rolldown } from "rolldown";

const ENTRY = "\0entry";

/**
 * @param resolveFrom - The file that imports are resolved from.
 * @param options - `plugins` run before the plugin that supplies the source.
 */
export async function bundleProgram(
  program: string,
  resolveFrom: string,
  options: Omit<InputOptions, "input" | "plugins"> & { readonly plugins?: readonly Plugin[] } = {},
  output: OutputOptions = {},
): Promise<string> {
  const entry: Plugin = {
    name: "entry",
    resolveId(id, importer) {
      if (id === ENTRY) return id;
      return importer === ENTRY ? this.resolve(id, resolveFrom) : null;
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

/** Bytes that `program` adds to an app, minified and gzipped. */
export async function bundledSize(
  program: string,
  resolveFrom: string,
  external: InputOptions["external"] = [],
): Promise<number> {
  const options = {
    external,
    // The package only resolves by name from the repository root.
    cwd: dirname(import.meta.dirname),
    // The paths in tsconfig.json would resolve the package to its sources instead of its build.
    tsconfig: false,
    // Fail on unresolved imports. The bundler would omit them, so they'd seem to add no bytes.
    logLevel: "warn",
    onLog: (_, log, report) => log.code === "UNRESOLVED_IMPORT" && report("error", log),
  } satisfies InputOptions;
  const code = await bundleProgram(program, resolveFrom, options, { minify: true });
  return gzipSync(code, { level: 9 }).length;
}
