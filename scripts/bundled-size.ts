import { builtinModules } from "node:module";
import { gzipSync } from "node:zlib";
import { build } from "esbuild";

/**
 * The gzipped size in bytes that Wrangler reports for `program`. It bundles with esbuild and keeps function names, even
 * with `minify`. Node's built-in modules aren't counted.
 *
 * @param resolveDir - The folder that imports are resolved from.
 */
export async function bundledSize(
  program: string,
  resolveDir: string,
  { minify = true } = {},
): Promise<number> {
  const { outputFiles } = await build({
    stdin: { contents: program, resolveDir },
    bundle: true,
    format: "esm",
    target: "es2024",
    conditions: ["workerd", "worker", "browser"],
    define: { "process.env.NODE_ENV": '"production"' },
    external: ["node:*", ...builtinModules],
    keepNames: true,
    minify,
    write: false,
    logLevel: "silent",
    // The paths in tsconfig.json would resolve the package to its sources instead of its build.
    tsconfigRaw: {},
  });
  return gzipSync(Buffer.concat(outputFiles.map((file) => file.contents))).length;
}
