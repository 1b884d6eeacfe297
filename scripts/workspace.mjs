// Installs the workspace and runs its tools with only Node 20 and npm. It's JavaScript because Node 20 can't load
// TypeScript. Progress goes to stderr, because the output of `npm pack --silent` is used as a filename.
import { execFile, spawnSync } from "node:child_process";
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

/** How long a check of an existing install may run before it says what it's doing. */
const SILENT_UPDATE_MS = 3000;

// The workspace installs its own Node, pnpm, and possibly Redis here.
env.PATH = [join(ROOT, "node_modules/.bin"), env.PATH].join(delimiter);

/**
 * Installs exactly what the lockfile lists, and checks each download's hash. If nothing has changed, this takes about a
 * second.
 *
 * @param {"workspace" | "build"} target
 */
export async function install(target) {
  const isInstalled =
    isFullInstall() || (target === "build" && existsSync(join(ROOT, "scripts/node_modules/tsx")));
  // pnpm already updates the installation before running a script.
  if (isInstalled && env.npm_config_user_agent?.startsWith("pnpm/")) return createGlobalPackageFolders();
  if (!isInstalled) console.error(`Installing ${target} dependencies (first run only)`);
  const notice = isInstalled
    ? setTimeout(console.error, SILENT_UPDATE_MS, "Updating dependencies")
    : undefined;
  const filterFlags = isFullInstall() || target === "workspace" ? [] : BUILD_ONLY_FLAGS;
  // Verifying the lockfile downloads the metadata of every entry, even those that aren't installed, which takes several
  // times longer than the install. `.ci/run` has already done that for every merged commit.
  await pnpm("install", "--frozen-lockfile", "--prefer-offline", "--trust-lockfile", ...filterFlags);
  clearTimeout(notice);
  // The install may have added a Node.
  createGlobalPackageFolders();
}

/**
 * Runs the pinned pnpm and returns its standard output. If it fails, prints all its output and exits.
 *
 * @param {string[]} args
 */
export async function pnpm(...args) {
  createGlobalPackageFolders();
  const pnpmArgs = ["--reporter=append-only", ...args];
  // npx takes seconds to scan a full install, so try the workspace's own pnpm first.
  let result = isFullInstall() ? await capture("pnpm", pnpmArgs) : undefined;
  if (!result || result.error)
    result = await capture("npx", ["--yes", "--prefer-offline", packageManager, ...pnpmArgs]);
  const { error, stdout, stderr } = result;
  if (error) fail(`pnpm ${args[0]} failed:\n${stdout + stderr || error.message}`);
  return stdout;
}

/**
 * @param {string} program
 * @param {string[]} args
 * @returns {Promise<{ error: Error | null, stdout: string, stderr: string }>}
 */
function capture(program, args) {
  // Don't inherit npm settings such as --global, --dry-run, and --omit.
  const inheritedEnv = Object.entries(env).filter(
    ([name]) => !/^npm_(?!config_(cache|registry))/i.test(name),
  );
  const options = {
    cwd: ROOT,
    // Without `CI`, pnpm would prompt before upgrading a partial install to a full one.
    env: { ...Object.fromEntries(inheritedEnv), CI: "true", HOLDFAST_BUILD: "later" },
    shell: platform === "win32",
  };
  return new Promise((resolve) => {
    const child = execFile(program, args, options, (error, stdout, stderr) =>
      resolve({ error, stdout, stderr }),
    );
    child.stdin?.end();
  });
}

function isFullInstall() {
  return existsSync(join(ROOT, "node_modules/turbo"));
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
