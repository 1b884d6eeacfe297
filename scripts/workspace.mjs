// Lets a clone with only Node 20 and npm install the workspace and use its tools. JavaScript, since Node 20 cannot load
// TypeScript.
import { spawnSync } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { delimiter, join } from "node:path";
import { env, execPath, exit, platform } from "node:process";
import { fileURLToPath } from "node:url";

export const ROOT = fileURLToPath(new URL("..", import.meta.url));
const { packageManager } = JSON.parse(readFileSync(join(ROOT, "package.json"), "utf8"));

/** The libraries of the package, and what builds it on any Node from 20: a tenth of the workspace. */
const FOR_BUILD = ["--prod", "--filter=./packages/*", "--filter=./scripts", "--config.node-version=20.19.0"];

// The workspace brings its own Node and pnpm, and may have a Redis server there.
env.PATH = [join(ROOT, "node_modules/.bin"), env.PATH].join(delimiter);

/**
 * Installs with pnpm, which takes a second if nothing has changed.
 *
 * @param {"workspace" | "build"} need
 */
export function install(need) {
  const isWhole = existsSync(join(ROOT, "node_modules/turbo"));
  const isThere = isWhole || (need === "build" && existsSync(join(ROOT, "scripts/node_modules/tsx")));
  // pnpm brings an installation up to date before it runs a script.
  if (isThere && env.npm_config_user_agent?.startsWith("pnpm/")) return;
  if (!isThere) console.error(`Installing what the ${need} needs, once`);
  // Some settings that npm passes to its scripts must not apply here: --global, --dry-run, --omit.
  const inherited = Object.entries(env).filter(([name]) => !/^npm_(?!config_(cache|registry))/i.test(name));
  const pnpm = ["--yes", "--prefer-offline", packageManager, "--reporter=append-only"];
  const part = isWhole || need === "workspace" ? [] : FOR_BUILD;
  const { status, stdout, stderr, error } = spawnSync(
    "npx",
    [...pnpm, "install", "--frozen-lockfile", "--prefer-offline", ...part],
    {
      cwd: ROOT,
      // Without CI, pnpm would ask before it turns a part into the whole.
      env: { ...Object.fromEntries(inherited), CI: "true", HOLDFAST_BUILD: "later" },
      encoding: "utf8",
      shell: platform === "win32",
    },
  );
  if (status !== 0) fail(`pnpm could not install: ${error?.message ?? `\n${stdout}${stderr}`}`);
}

/**
 * Runs a program at the root, and ends this process if it fails.
 *
 * @param {string} program
 * @param {string[]} args
 */
export function run(program, ...args) {
  const shell = platform === "win32" && program !== execPath;
  const { status, error } = spawnSync(program, args, { cwd: ROOT, stdio: "inherit", shell });
  if (error) fail(`${program} did not start: ${error.message}`);
  if (status !== 0) exit(status ?? 1);
}

/** @param {string} message */
export function fail(message) {
  console.error(message);
  exit(1);
}
