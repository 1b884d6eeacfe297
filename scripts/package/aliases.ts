import { execFileSync } from "node:child_process";
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { distPathOf, ESM_ONLY } from "./entries.ts";

// `npm run aliases -- FOLDER` packs the alias packages, such as `@holdfast/core` and `@holdfast/cron`. They're for apps
// that still import the original package names. Each alias re-exports from `holdfast`.

const ROOT = fileURLToPath(new URL("../..", import.meta.url));
const { version, license, engines } = JSON.parse(readFileSync(join(ROOT, "package.json"), "utf8"));

/**
 * The packages that past releases either included or were able to pack. Each entry maps the package's import paths to
 * `holdfast` entry points.
 */
const PACKAGES: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  core: {
    ".": ".",
    "./mutex": "./mutex",
    "./store": "./store",
    "./commands": "./commands",
    "./compat/upstash-lock": "./compat/upstash-lock",
    "./compat/redlock": "./compat/redlock",
    "./compat/redlock-4": "./compat/redlock-4",
  },
  memory: { ".": "./memory" },
  upstash: { ".": "./upstash" },
  redis: { ".": "./redis", "./ioredis": "./redis/ioredis", "./node-redis": "./redis/node-redis" },
  "web-locks": { ".": "./web-locks" },
  idempotency: {
    ".": "./idempotency",
    "./express": "./idempotency/express",
    "./fastify": "./idempotency/fastify",
  },
  cron: { ".": "./cron", "./platforms": "./cron/platforms", "./once": "./once" },
  client: { ".": "./client", "./cron": "./client/cron", "./react": "./react" },
  protocol: { ".": "./protocol" },
  dashboard: { ".": "./dashboard" },
  hono: { ".": "./hono", "./middleware": "./hono/middleware", "./opentelemetry": "./hono/opentelemetry" },
  testing: {
    ".": "./testing",
    "./node": "./testing/node",
    "./contract": "./testing/contract",
    "./history": "./testing/history",
    "./simulation": "./testing/simulation",
  },
  gateway: { ".": "./gateway" },
  cli: {},
};

/** Commands that used to be separate packages, and their files. */
const COMMANDS: Readonly<Record<string, readonly [name: string, file: string]>> = {
  cli: ["holdfast", "cli"],
  gateway: ["holdfast-gateway", "gateway-cli"],
};

const target = resolve(process.argv[2] ?? ".");
mkdirSync(target, { recursive: true });
const staging = mkdtempSync(join(tmpdir(), "holdfast-aliases-"));
try {
  for (const [name, paths] of Object.entries(PACKAGES)) await writeAlias(name, paths);
  const folders = Object.keys(PACKAGES).map((name) => `./${name}`);
  execFileSync("npm", ["pack", "--silent", "--pack-destination", target, ...folders], { cwd: staging });
} finally {
  rmSync(staging, { recursive: true });
}

async function writeAlias(name: string, paths: Readonly<Record<string, string>>): Promise<void> {
  const folder = join(staging, name);
  const write = (file: string, text: string) => {
    mkdirSync(dirname(join(folder, file)), { recursive: true });
    writeFileSync(join(folder, file), text);
  };
  const exports: Record<string, unknown> = { "./package.json": "./package.json" };
  for (const [path, subpath] of Object.entries(paths)) {
    const entry = join("holdfast", subpath);
    const file = distPathOf(path);
    const hasDefault = "default" in (await import(join(ROOT, "dist", `${distPathOf(subpath)}.js`)));
    const text = `export * from "${entry}";\n${hasDefault ? `export { default } from "${entry}";\n` : ""}`;
    write(`${file}.js`, text);
    write(`${file}.d.ts`, text);
    if (!ESM_ONLY.has(subpath)) {
      write(`${file}.cjs`, `module.exports = require("${entry}");\n`);
      write(`${file}.d.cts`, text);
    }
    exports[path] = ESM_ONLY.has(subpath)
      ? `./${file}.js`
      : { import: `./${file}.js`, require: `./${file}.cjs` };
  }
  // Copy the site's files, because `exports` can't point into another package. Support both paths that the old docs
  // showed: `@holdfast/dashboard/site/…` and `dist/site`.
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
    description: "An alias for part of the holdfast package.",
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
}
