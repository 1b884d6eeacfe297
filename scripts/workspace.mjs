// Installs the workspace and runs its tools with only Node and npm. It's JavaScript because Node won't run TypeScript
// under `node_modules`, where some package managers build a Git install. Progress goes to stderr, because the output of
// `npm pack --silent` is used as a filename.
import { execFile, spawnSync } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { delimiter, join } from "node:path";
import { env, execPath, exit, platform, versions } from "node:process";
import { fileURLToPath } from "node:url";

export const ROOT = fileURLToPath(new URL("..", import.meta.url));
const { packageManager, engines } = JSON.parse(readFileSync(join(ROOT, "package.json"), "utf8"));

// npm only warns about `engines`, and an older Node would fail later with a syntax error.
const minimumNode = Number(engines.node.replace(">=", ""));
if (Number.parseInt(versions.node, 10) < minimumNode)
  fail(
    `Holdfast needs Node ${minimumNode} or later, but this is Node ${versions.node}. Install it from https://nodejs.org.`,
  );

/** pnpm flags that install only the package's libraries and the tools that build it, a tenth of the full install. */
const BUILD_ONLY_FLAGS = ["--prod", "--filter=./packages/*", "--filter=./scripts"];

/** How long a check of an existing install may run before it says what it's doing. */
const SILENT_UPDATE_MS = 3000;

// The workspace installs its own pnpm, and possibly Redis, here.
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
  if (isInstalled && env.npm_config_user_agent?.startsWith("pnpm/")) return;
  if (!isInstalled) console.error(`Installing ${target} dependencies (first run only)`);
  const notice = isInstalled
    ? setTimeout(console.error, SILENT_UPDATE_MS, "Updating dependencies")
    : undefined;
  const filterFlags = isFullInstall() || target === "workspace" ? [] : BUILD_ONLY_FLAGS;
  // Verifying the lockfile downloads the metadata of every entry, even those that aren't installed, which takes several
  // times longer than the install. `.ci/run` has already done that for every merged commit.
  await pnpm("install", "--frozen-lockfile", "--prefer-offline", "--trust-lockfile", ...filterFlags);
  clearTimeout(notice);
}

/**
 * Runs the pinned pnpm and returns its standard output. If it fails, prints all its output and exits.
 *
 * @param {string[]} args
 */
export async function pnpm(...args) {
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
function fail(message) {
  console.error(message);
  exit(1);
}
