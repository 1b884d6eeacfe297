import { type Plugin, rolldown } from "rolldown";
import { ENTRIES, PACKAGES } from "../../scripts/package/entries.ts";

/** Resolves the package to its sources, as Vitest does. */
const packageSourcesPlugin: Plugin = {
  name: "package-sources",
  resolveId(id) {
    const sourcePath = /^holdfast(?=\/|$)/.test(id) ? ENTRIES[id.replace("holdfast", ".")] : undefined;
    return sourcePath === undefined ? null : `${PACKAGES}/${sourcePath}`;
  },
};

/** Resolves the package to its build output, as imports from the repository root do. */
const builtPackagePlugin: Plugin = {
  name: "built-package",
  resolveId(id) {
    return /^holdfast(?=\/|$)/.test(id) ? this.resolve(id, `${PACKAGES}/../package.json`) : null;
  },
};

/**
 * Bundles an app into one module. Uses the package's sources by default, so no build is needed.
 *
 * @param platform - `neutral` for Workers and Deno.
 */
export async function bundleApp(
  input: string,
  platform: "neutral" | "node" | "browser" = "neutral",
  resolveFrom: "sources" | "build" = "sources",
): Promise<string> {
  const build = await rolldown({
    input,
    platform,
    logLevel: "silent",
    resolve: { mainFields: ["module", "main"] },
    plugins: [resolveFrom === "build" ? builtPackagePlugin : packageSourcesPlugin],
  });
  try {
    const { output } = await build.generate({ format: "esm", codeSplitting: false });
    return output[0].code;
  } finally {
    await build.close();
  }
}
