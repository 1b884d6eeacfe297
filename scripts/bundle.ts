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
  await using build = await rolldown({ logLevel: "silent", ...options, input: ENTRY, plugins });
  return (await build.generate({ format: "esm", codeSplitting: false, ...output })).output[0].code;
}
