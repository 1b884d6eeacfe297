// Installs the libraries of the gateway, the lock service and the dashboard. `npm start` needs them, and so does a build
// of the package `holdfast` outside of the workspace. Their versions are those of pnpm-lock.yaml. JavaScript, since Node 20
// cannot load TypeScript.
import { execFileSync, spawn } from "node:child_process";
import { createHash } from "node:crypto";
import { once } from "node:events";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { arch, argv, env, platform, stderr } from "node:process";
import { createInterface } from "node:readline";
import { fileURLToPath } from "node:url";

/** What builds the package and its dashboard, and what the dashboard contains. */
const TOOLS = ["rolldown", "vite", "@preact/signals", "eventsource-parser", "preact"];
/** What writes its type declarations. The compiler has 30 MB. */
const TYPE_TOOLS = ["typescript", "rolldown-plugin-dts"];
const YAML = "yaml@2.9.1";
/** The dependencies of `packages` that no build bundles. */
const NOT_BUNDLED = ["@opentelemetry/api", "ioredis", "react", "redis", "vitest"];

/** Outside of the sources, so that tools ignore it. */
export const HOME = fileURLToPath(new URL("../../node_modules/.start", import.meta.url));
/** Written after a complete installation: a digest of what decides its content, and whether it has the compiler. */
const INSTALLED = join(HOME, "node_modules/.installed");

/** The argument of a build without type declarations, which `npm start` does not need. */
export const NO_TYPES = "--no-types";

/**
 * Installs them unless they are up to date, and shows the progress. It prints to stderr, since the output of `npm
 * pack` is on stdout.
 *
 * @param {string} title - What is installed, and why.
 * @param {{ types?: boolean }} [options] - Whether to install the compiler. Default: unless this build has the argument
 * {@link NO_TYPES}.
 * @throws Error with npm's messages.
 */
export async function installLibraries(title, { types = !argv.includes(NO_TYPES) } = {}) {
  const yaml = readFileSync(new URL("../../pnpm-lock.yaml", import.meta.url), "utf8");
  const digest = createHash("sha256")
    .update(yaml)
    .update(readFileSync(new URL(import.meta.url)))
    .digest("hex");
  const installed = read(INSTALLED);
  if (installed === `${digest} true` || installed === `${digest} ${types}`) return;
  stderr.write(`${title}${stderr.isTTY ? "" : "\n"}`);
  mkdirSync(HOME, { recursive: true });
  // Without it, npm would take this folder for a part of the project above it.
  writeFileSync(join(HOME, "package.json"), "{}");
  const { manifest, lock } = lockedLibraries(parseYaml(yaml), types);
  writeFileSync(join(HOME, "package.json"), JSON.stringify(manifest));
  writeFileSync(join(HOME, "package-lock.json"), JSON.stringify(lock));
  const count = Object.keys(lock.packages).length - 1;
  const npm = spawn("npm", ["ci", "--no-audit", "--no-fund", "--loglevel=http"], {
    ...inHome(),
    stdio: ["ignore", "ignore", "pipe"],
  });
  /** @type {string[]} */
  const lines = [];
  let fetched = 0;
  createInterface({ input: npm.stderr }).on("line", (line) => {
    lines.push(line);
    if (!/ http (?:fetch GET|cache) /.test(line)) return;
    fetched++;
    if (stderr.isTTY) stderr.write(`\r${title}, ${Math.min(fetched, count)} of ${count} packages`);
  });
  const [code] = await once(npm, "close");
  if (stderr.isTTY) stderr.write("\n");
  if (code !== 0)
    throw new Error(`npm ci in ${HOME} failed:\n${lines.filter((line) => !/ http /.test(line)).join("\n")}`);
  writeFileSync(INSTALLED, `${digest} ${types}`);
}

/** @param {string} file */
function read(file) {
  try {
    return readFileSync(file, "utf8");
  } catch {
    return undefined;
  }
}

/** The options for running npm in {@link HOME}. */
function inHome() {
  // npm passes its settings to scripts as variables. Some must not apply here: --global, --dry-run, --omit.
  const inherited = Object.entries(env).filter(([name]) => !/^npm_config_(?!cache|registry)/i.test(name));
  return { cwd: HOME, env: Object.fromEntries(inherited), shell: platform === "win32" };
}

/**
 * Nothing is installed yet, so npx runs the parser.
 *
 * @param {string} input
 */
function parseYaml(input) {
  const args = ["--yes", "--prefer-offline", YAML, "--json", "--single"];
  return JSON.parse(execFileSync("npx", args, { ...inHome(), input, encoding: "utf8" }));
}

/**
 * Describes the libraries for this platform, with all that they need, as npm's `package.json` and `package-lock.json`.
 *
 * @param {any} lockfile - The content of pnpm-lock.yaml.
 * @param {boolean} types - Whether to include what type declarations need.
 */
function lockedLibraries({ importers, packages, snapshots }, types) {
  const { dependencies, devDependencies } = importers.packages;
  /** @type {Record<string, { version: string } & Record<string, unknown>>} By their folder. */
  const locked = {};
  /** @type {[name: string, reference: string, optional: boolean, parent: string][]} */
  const waiting = [
    ...Object.keys(dependencies).filter((name) => !NOT_BUNDLED.includes(name)),
    ...TOOLS,
    ...(types ? TYPE_TOOLS : []),
  ].map((name) => [name, { ...devDependencies, ...dependencies }[name].version, false, ""]);
  // A reference ends with the versions of its peers: 8.3.8(@types/node@24.19.2).
  const versionOf = (/** @type {string} */ reference) => reference.replace(/\(.*/, "");
  const manifest = {
    private: true,
    dependencies: Object.fromEntries(waiting.map(([name, reference]) => [name, versionOf(reference)])),
  };

  for (const [name, reference, optional, parent] of waiting) {
    const version = versionOf(reference);
    const { resolution, libc, peerDependencies = {} } = packages[`${name}@${version}`];
    // The first version of a library is at the top. Another one is below the library that needs it.
    const atTop = locked[`node_modules/${name}`];
    if (atTop?.version === version && !parent.includes("/node_modules/")) continue;
    const folder = `${atTop ? `${parent}/` : ""}node_modules/${name}`;
    const library = {
      version,
      integrity: resolution.integrity,
      optional,
      libc,
      dependencies: {},
      optionalDependencies: {},
    };
    locked[folder] = library;
    for (const kind of /** @type {const} */ (["dependencies", "optionalDependencies"]))
      for (const [needed, itsReference] of Object.entries({ ...snapshots[`${name}@${reference}`][kind] })) {
        if (needed in peerDependencies || !fitsHere(packages[`${needed}@${versionOf(itsReference)}`]))
          continue;
        Object.assign(library[kind], { [needed]: versionOf(itsReference) });
        waiting.push([needed, itsReference, optional || kind === "optionalDependencies", folder]);
      }
  }
  return { manifest, lock: { lockfileVersion: 3, packages: { "": manifest, ...locked } } };
}

/** @param {{ os?: string[], cpu?: string[] }} library */
function fitsHere({ os = [platform], cpu = [arch] }) {
  return os.includes(platform) && cpu.includes(arch);
}
