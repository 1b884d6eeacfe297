import { execFileSync } from "node:child_process";
import {
  existsSync,
  globSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  renameSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { stripTypeScriptTypes } from "node:module";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { rolldown } from "rolldown";
import { entriesIn, workspaceExports } from "../../scripts/package/entries.ts";
import { RELEASE_COMMITS, type ReleaseName } from "../releases/commits.ts";

// Rebuilds released versions from Git on demand, to test that their apps and data keep working.

const ROOT = fileURLToPath(new URL("../..", import.meta.url));
export const RELEASED_LIBRARIES = join(ROOT, "test/releases/interop/libraries/node_modules");
/** Located under the releases' dependencies so imports resolve to them. */
const CACHE = join(RELEASED_LIBRARIES, ".released");
const SOURCES = join(ROOT, "node_modules/.released");

/** The modules to build for each release, with their old and current import paths. */
const PARTS: Readonly<Record<string, readonly string[]>> = {
  core: ["@holdfast/core", "@holdfast/core/commands", "holdfast", "holdfast/commands"],
  cron: ["@holdfast/cron", "holdfast/cron"],
  client: ["@holdfast/client", "@holdfast/client/cron", "holdfast/client", "holdfast/client/cron"],
  hono: ["@holdfast/hono", "@holdfast/hono/middleware", "holdfast/hono", "holdfast/hono/middleware"],
};

/** The testable releases. Empty in a clone without history. */
export const RELEASES: readonly { name: ReleaseName; commit: string }[] = Object.entries(RELEASE_COMMITS)
  .map(([name, commit]) => ({ name: name as ReleaseName, commit }))
  .filter(({ commit }) => isInClone(commit));
if (RELEASES.length < Object.keys(RELEASE_COMMITS).length)
  console.error(
    "NOT RUN: tests against released versions, because this clone has no history. Run `git fetch --unshallow`.",
  );

export function isInClone(commit: string): boolean {
  try {
    execFileSync("git", ["cat-file", "-e", `${commit}^{commit}`], { cwd: ROOT, stdio: "ignore" });
    return true;
  } catch {
    return false;
  }
}

/** Extracts a release's sources and links its dependencies from this workspace. */
export function releaseSources(commit: string): string {
  const folder = join(SOURCES, commit);
  if (existsSync(folder)) return folder;
  mkdirSync(SOURCES, { recursive: true });
  const unfinished = mkdtempSync(join(SOURCES, "."));
  const archive = execFileSync("git", ["archive", commit], { cwd: ROOT, maxBuffer: 1 << 30 });
  execFileSync("tar", ["-x", "-C", unfinished], { input: archive });
  symlinkSync(RELEASED_LIBRARIES, join(unfinished, "node_modules"));
  if (isWorkspace(unfinished)) {
    // The linked Lua isn't committed. Generating it requires tsx because Node won't run TypeScript under
    // `node_modules`.
    const cwd = join(unfinished, "scripts");
    symlinkSync(join(ROOT, "scripts/node_modules"), join(cwd, "node_modules"));
    execFileSync(process.execPath, ["--import=tsx", "lua.ts"], { cwd });
  }
  return publish(unfinished, folder);
}

/** Whether a release uses the current layout: private packages published as one. */
function isWorkspace(sources: string): boolean {
  return existsSync(join(sources, "packages/sdk/package.json"));
}

/** Maps a release's public import paths and private package exports to source files. */
export async function importsOf(commit: string): Promise<Record<string, string>> {
  const sources = releaseSources(commit);
  const packages = join(sources, "packages");
  const inner = Object.entries(isWorkspace(sources) ? workspaceExports(packages) : {});
  const files = inner.map(([name, file]) => [name, join(packages, file)]);
  return { ...(await entriesOf(commit)), ...Object.fromEntries(files) };
}

/** Maps a release's public import paths to source files. */
export async function entriesOf(commit: string): Promise<Record<string, string>> {
  const sources = releaseSources(commit);
  if (!existsSync(join(sources, "packages/core"))) {
    const entries = isWorkspace(sources)
      ? entriesIn(join(sources, "packages"))
      : await listedEntries(sources);
    return Object.fromEntries(
      Object.entries(entries).map(([subpath, file]) => [
        join("holdfast", subpath),
        join(sources, "packages", file),
      ]),
    );
  }
  // The first releases were published as several packages.
  const entries = globSync(join(sources, "packages/*/")).flatMap((folder) => {
    const { name, exports = {} } = JSON.parse(readFileSync(join(folder, "package.json"), "utf8"));
    return Object.keys(exports).map((subpath) => [
      join(name, subpath),
      join(folder, "src", subpath, "index.ts"),
    ]);
  });
  return Object.fromEntries(entries.filter(([, file = ""]) => existsSync(file)));
}

async function listedEntries(sources: string): Promise<Record<string, string>> {
  // Node won't run TypeScript under `node_modules`.
  const code = stripTypeScriptTypes(readFileSync(join(sources, "scripts/package/entries.ts"), "utf8"));
  return (await import(`data:text/javascript,${encodeURIComponent(code)}`)).ENTRIES;
}

/** Returns the folder containing a release's modules. The first call builds them, which takes a few seconds. */
export async function releaseFolder(commit: string): Promise<string> {
  const folder = join(CACHE, commit);
  if (existsSync(folder)) return folder;
  mkdirSync(CACHE, { recursive: true });
  const unfinished = mkdtempSync(join(CACHE, "."));
  await build(await importsOf(commit), unfinished);
  return publish(unfinished, folder);
}

function publish(unfinished: string, folder: string): string {
  try {
    renameSync(unfinished, folder);
  } catch (error) {
    // Another process may have finished first.
    if (!existsSync(folder)) throw error;
    rmSync(unfinished, { recursive: true });
  }
  return folder;
}

async function build(entries: Readonly<Record<string, string>>, folder: string): Promise<void> {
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
          return entries[id] ?? { id, external: true };
        },
        load: (id) =>
          id.startsWith("\0")
            ? PARTS[id.slice(1)]
                ?.filter((path) => path in entries)
                .map((path) => `export * from ${JSON.stringify(entries[path])};`)
                .join("\n")
            : null,
      },
    ],
  });
  await bundle.write({ dir: folder, format: "esm" });
  await bundle.close();
  writeFileSync(join(folder, "package.json"), '{ "type": "module" }');
}
