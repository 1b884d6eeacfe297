import { execFileSync } from "node:child_process";
import { existsSync, mkdirSync, mkdtempSync, renameSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { rolldown } from "rolldown";

// Released versions, built again from git when a test needs them: their programs and data must keep working.

const ROOT = fileURLToPath(new URL("../..", import.meta.url));
/** Below `packages`, so that their libraries are found. */
const CACHE = join(ROOT, "packages/node_modules/.released");
const SOURCES = join(ROOT, "node_modules/.released");

/** The commits of all releases, the oldest first. Add each new one, and never remove one that people may still run. */
const COMMITS = ["b1fa972", "7429ad0", "9f9c896a", "8a7264d5"];

/** What a program imports from one release: a module for each part, with the folders of its entries. */
const PARTS: Readonly<Record<string, readonly string[]>> = {
  core: ["sdk/core", "sdk/core/commands"],
  cron: ["sdk/cron"],
  client: ["sdk/client", "sdk/client/cron"],
  hono: ["service/hono", "service/hono/middleware"],
};

/** In the first releases, each part was a package: `sdk/core/commands` was `core/src/commands`. */
function entryIn(packages: string, folder: string): string {
  const isOnePackage = existsSync(join(packages, "sdk"));
  return join(packages, isOnePackage ? folder : folder.replace(/^\w+\/(\w+)/, "$1/src"), "index.ts");
}

/** The releases that can be tested here: all, or none in a clone without history. */
export const RELEASES: readonly string[] = COMMITS.filter(isKnown);
if (RELEASES.length < COMMITS.length)
  console.error(
    "NOT RUN: tests beside released versions, since this clone has no history. Run `git fetch --unshallow`.",
  );

function isKnown(commit: string): boolean {
  try {
    execFileSync("git", ["cat-file", "-e", `${commit}^{commit}`], { cwd: ROOT, stdio: "ignore" });
    return true;
  } catch {
    return false;
  }
}

/** The files of a release. Its code finds the libraries of this workspace. */
export function releaseSources(commit: string): string {
  const folder = join(SOURCES, commit);
  if (existsSync(folder)) return folder;
  mkdirSync(SOURCES, { recursive: true });
  const unfinished = mkdtempSync(join(SOURCES, "."));
  const archive = execFileSync("git", ["archive", commit], { cwd: ROOT, maxBuffer: 1 << 30 });
  execFileSync("tar", ["-x", "-C", unfinished], { input: archive });
  symlinkSync(join(ROOT, "packages/node_modules"), join(unfinished, "node_modules"));
  return publish(unfinished, folder);
}

/** The folder with a module for each part of a release. It is built once, in a few seconds. */
export async function releaseFolder(commit: string): Promise<string> {
  const folder = join(CACHE, commit);
  if (existsSync(folder)) return folder;
  mkdirSync(CACHE, { recursive: true });
  const unfinished = mkdtempSync(join(CACHE, "."));
  await build(join(releaseSources(commit), "packages"), unfinished);
  return publish(unfinished, folder);
}

function publish(unfinished: string, folder: string): string {
  try {
    renameSync(unfinished, folder);
  } catch (error) {
    // Another process may have been faster.
    if (!existsSync(folder)) throw error;
    rmSync(unfinished, { recursive: true });
  }
  return folder;
}

async function build(packages: string, folder: string): Promise<void> {
  const bundle = await rolldown({
    input: Object.fromEntries(Object.keys(PARTS).map((part) => [part, `\0${part}`])),
    platform: "neutral",
    logLevel: "silent",
    tsconfig: false,
    plugins: [
      {
        name: "released",
        resolveId(id) {
          if (/^[./\0]/.test(id)) return id.startsWith("\0") ? id : null;
          // The first releases were several packages.
          const [, name = "", entry = "."] = /^@holdfast\/([a-z-]+)(?:\/(.+))?$/.exec(id) ?? [];
          return name ? join(packages, name, "src", entry, "index.ts") : { id, external: true };
        },
        load: (id) =>
          id.startsWith("\0")
            ? PARTS[id.slice(1)]
                ?.map((folder) => `export * from ${JSON.stringify(entryIn(packages, folder))};`)
                .join("\n")
            : null,
      },
    ],
  });
  await bundle.write({ dir: folder, format: "esm" });
  await bundle.close();
  writeFileSync(join(folder, "package.json"), '{ "type": "module" }');
}
