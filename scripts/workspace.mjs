// Installs the workspace and runs its tools with only Node 20 and npm. It's JavaScript because Node 20 can't load
// TypeScript.
import { spawnSync } from "node:child_process";
import { existsSync, mkdirSync, readFileSync, realpathSync } from "node:fs";
import { delimiter, join } from "node:path";
import { env, execPath, exit, platform } from "node:process";
import { fileURLToPath } from "node:url";

export const ROOT = fileURLToPath(new URL("..", import.meta.url));
const { packageManager } = JSON.parse(readFileSync(join(ROOT, "package.json"), "utf8"));

/**
 * pnpm flags that install only the package's libraries and the tools that build it on Node 20 or later. That's a tenth
 * of the full install.
 */
const BUILD_ONLY_FLAGS = [
  "--prod",
  "--filter=./packages/*",
  "--filter=./scripts",
  "--config.node-version=20.19.0",
];

// The workspace installs its own Node, pnpm, and possibly Redis here.
env.PATH = [join(ROOT, "node_modules/.bin"), env.PATH].join(delimiter);

/**
 * If nothing has changed, this takes about a second.
 *
 * @param {"workspace" | "build"} target
 */
export function install(target) {
  createGlobalPackageFolders();
  const isFullInstall = existsSync(join(ROOT, "node_modules/turbo"));
  const isInstalled =
    isFullInstall || (target === "build" && existsSync(join(ROOT, "scripts/node_modules/tsx")));
  // pnpm already updates the installation before running a script.
  if (isInstalled && env.npm_config_user_agent?.startsWith("pnpm/")) return;
  if (!isInstalled) console.error(`Installing ${target} dependencies (first run only)`);
  // Don't inherit npm settings such as --global, --dry-run, and --omit.
  const inheritedEnv = Object.entries(env).filter(
    ([name]) => !/^npm_(?!config_(cache|registry))/i.test(name),
  );
  const filterFlags = isFullInstall || target === "workspace" ? [] : BUILD_ONLY_FLAGS;
  const args = ["--reporter=append-only", "install", "--frozen-lockfile", "--prefer-offline", ...filterFlags];
  /** @type {import("node:child_process").SpawnSyncOptions} */
  const options = {
    cwd: ROOT,
    // Without `CI`, pnpm would prompt before upgrading a partial install to a full one.
    env: { ...Object.fromEntries(inheritedEnv), CI: "true", HOLDFAST_BUILD: "later" },
    encoding: "utf8",
    shell: platform === "win32",
  };
  // npx takes seconds to scan a full install, so try the workspace's own pnpm first.
  if (!isFullInstall || spawnSync("pnpm", args, options).status !== 0) {
    const npxArgs = ["--yes", "--prefer-offline", packageManager, ...args];
    const { status, stdout, stderr, error } = spawnSync("npx", npxArgs, options);
    if (status !== 0) fail(`pnpm install failed: ${error?.message ?? `\n${stdout}${stderr}`}`);
  }
  // The install may have added a Node.
  createGlobalPackageFolders();
}

/** npm 10's `npx` crashes unless there's a `lib` folder next to Node's `bin`, and a Node installed from npm has none. */
function createGlobalPackageFolders() {
  for (const node of [execPath, join(ROOT, "node_modules/.bin/node")].filter(existsSync)) {
    const [nodePackage] = /^.*\/node_modules\/[^/]+(?=\/bin\/node$)/.exec(realpathSync(node)) ?? [];
    if (nodePackage) mkdirSync(join(nodePackage, "lib"), { recursive: true });
  }
}

/**
 * @param {string} program
 * @param {string[]} args
 */
export function run(program, ...args) {
  const shell = platform === "win32" && program !== execPath;
  const { status, error } = spawnSync(program, args, { cwd: ROOT, stdio: "inherit", shell });
  if (error) fail(`${program} failed to start: ${error.message}`);
  if (status !== 0) exit(status ?? 1);
}

/** @param {string} message */
export function fail(message) {
  console.error(message);
  exit(1);
}
