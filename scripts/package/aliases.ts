import { execFileSync } from "node:child_process";
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { ENTRIES, ESM_ONLY, fileOf } from "./entries.ts";

// `npm run tool -- aliases FOLDER` packs `@holdfast/core`, `@holdfast/cron` and the others into a folder, for programs
// that import these names of the first versions. Each passes on the exports of `holdfast`.

const ROOT = fileURLToPath(new URL("../..", import.meta.url));
const { version, license, engines } = JSON.parse(readFileSync(join(ROOT, "package.json"), "utf8"));

/** The commands that were packages of their own, and their files. */
const COMMANDS: Readonly<Record<string, readonly [name: string, file: string]>> = {
  cli: ["holdfast", "cli"],
  gateway: ["holdfast-gateway", "gateway-cli"],
};

const target = resolve(process.argv[2] ?? ".");
mkdirSync(target, { recursive: true });
// A source names the package that it was in: sdk/core/mutex/index.ts was `@holdfast/core/mutex`.
const names = new Set([
  ...Object.values(ENTRIES).map((source) => source.split("/")[1] ?? ""),
  ...Object.keys(COMMANDS),
]);
for (const name of names) await pack(name);

async function pack(name: string): Promise<void> {
  const folder = mkdtempSync(join(tmpdir(), "holdfast-alias-"));
  const write = (file: string, text: string) => {
    mkdirSync(dirname(join(folder, file)), { recursive: true });
    writeFileSync(join(folder, file), text);
  };
  const exports: Record<string, unknown> = { "./package.json": "./package.json" };
  for (const [subpath, source] of Object.entries(ENTRIES)) {
    const [, part, ...path] = dirname(source).split("/");
    if (part !== name) continue;
    const entry = join("holdfast", subpath);
    const file = path.join("/") || "index";
    const hasDefault = "default" in (await import(join(ROOT, "dist", `${fileOf(subpath)}.js`)));
    const text = `export * from "${entry}";\n${hasDefault ? `export { default } from "${entry}";\n` : ""}`;
    write(`${file}.js`, text);
    write(`${file}.d.ts`, text);
    if (!ESM_ONLY.has(subpath)) {
      write(`${file}.cjs`, `module.exports = require("${entry}");\n`);
      write(`${file}.d.cts`, text);
    }
    exports[path.length === 0 ? "." : `./${file}`] = ESM_ONLY.has(subpath)
      ? `./${file}.js`
      : { import: `./${file}.js`, require: `./${file}.cjs` };
  }
  // Its page showed both `@holdfast/dashboard/site/…` and the folder `dist/site`. Exports cannot lead to another package.
  if (name === "dashboard") {
    cpSync(join(ROOT, "dist/site"), join(folder, "dist/site"), { recursive: true });
    exports["./site/*"] = "./dist/site/*";
  }
  const [command, file] = COMMANDS[name] ?? [];
  if (command)
    write(
      "command.js",
      `#!/usr/bin/env node\nawait import(new URL("dist/${file}.js", import.meta.resolve("holdfast/package.json")));\n`,
    );
  const manifest = {
    name: `@holdfast/${name}`,
    version,
    description: "Another name for a part of the package holdfast.",
    license,
    type: "module",
    sideEffects: false,
    ...("." in exports && { main: "./index.cjs", types: "./index.d.ts" }),
    exports,
    ...(command && { bin: { [command]: "./command.js" } }),
    engines,
    dependencies: { holdfast: version },
  };
  write("package.json", `${JSON.stringify(manifest, null, 2)}\n`);
  try {
    execFileSync("npm", ["pack", "--silent", "--pack-destination", target], { cwd: folder });
  } finally {
    rmSync(folder, { recursive: true });
  }
}
