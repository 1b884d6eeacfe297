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
import { fileURLToPath, pathToFileURL } from "node:url";
import { rolldown } from "rolldown";
import { entriesIn, workspaceExports } from "../../scripts/package/entries.ts";

// Rebuilds released versions from Git on demand, to test that their apps and data keep working.

const ROOT = fileURLToPath(new URL("../..", import.meta.url));
export const RELEASE_DEPENDENCIES_DIR = join(ROOT, "test/releases/interop/libraries/node_modules");
/** Located under the releases' dependencies so imports resolve to them. */
const BUILD_CACHE_DIR = join(RELEASE_DEPENDENCIES_DIR, ".released");
const SOURCES_CACHE_DIR = join(ROOT, "node_modules/.released");

/** The modules to build for each release, with their old and current import paths. */
const IMPORT_PATHS_BY_MODULE: Readonly<Record<string, readonly string[]>> = {
  core: ["@holdfast/core", "@holdfast/core/commands", "holdfast", "holdfast/commands"],
  cron: ["@holdfast/cron", "holdfast/cron"],
  client: ["@holdfast/client", "@holdfast/client/cron", "holdfast/client", "holdfast/client/cron"],
  hono: ["@holdfast/hono", "@holdfast/hono/middleware", "holdfast/hono", "holdfast/hono/middleware"],
};

export function isCommitInClone(commit: string): boolean {
  try {
    execFileSync("git", ["cat-file", "-e", `${commit}^{commit}`], { cwd: ROOT, stdio: "ignore" });
    return true;
  } catch {
    return false;
  }
}

/** Extracts a release's sources and links its dependencies from this workspace. */
export function extractReleaseSources(commit: string): string {
  const folder = join(SOURCES_CACHE_DIR, commit);
  if (existsSync(folder)) return folder;
  if (!isCommitInClone(commit))
    throw new Error(`commit ${commit} is not in this clone. Run \`git fetch --unshallow\`.`);
  mkdirSync(SOURCES_CACHE_DIR, { recursive: true });
  const tempFolder = mkdtempSync(join(SOURCES_CACHE_DIR, "."));
  const archive = execFileSync("git", ["archive", commit], { cwd: ROOT, maxBuffer: 1 << 30 });
  execFileSync("tar", ["-x", "-C", tempFolder], { input: archive });
  symlinkSync(RELEASE_DEPENDENCIES_DIR, join(tempFolder, "node_modules"));
  if (hasWorkspaceLayout(tempFolder)) {
    // The linked Lua isn't committed. Generating it requires tsx because Node won't run TypeScript under
    // `node_modules`.
    const cwd = join(tempFolder, "scripts");
    symlinkSync(join(ROOT, "scripts/node_modules"), join(cwd, "node_modules"));
    execFileSync(process.execPath, ["--import=tsx", "lua.ts"], { cwd });
  }
  return moveIntoPlace(tempFolder, folder);
}

/** Whether a release uses the current layout: private packages published as one. */
function hasWorkspaceLayout(sourcesFolder: string): boolean {
  return existsSync(join(sourcesFolder, "packages/sdk/package.json"));
}

/** Maps a release's public import paths and private package exports to source files. */
export async function releaseImportPaths(commit: string): Promise<Record<string, string>> {
  const sourcesFolder = extractReleaseSources(commit);
  const packagesFolder = join(sourcesFolder, "packages");
  const privateExports = Object.entries(
    hasWorkspaceLayout(sourcesFolder) ? workspaceExports(packagesFolder) : {},
  );
  const privateExportFiles = privateExports.map(([name, file]) => [name, join(packagesFolder, file)]);
  return { ...(await releaseEntryPoints(commit)), ...Object.fromEntries(privateExportFiles) };
}

/** Maps a release's public import paths to source files. */
export async function releaseEntryPoints(commit: string): Promise<Record<string, string>> {
  const sourcesFolder = extractReleaseSources(commit);
  if (!existsSync(join(sourcesFolder, "packages/core"))) {
    const entryPoints = hasWorkspaceLayout(sourcesFolder)
      ? entriesIn(join(sourcesFolder, "packages"))
      : await readEntryPoints(sourcesFolder);
    return Object.fromEntries(
      Object.entries(entryPoints).map(([subpath, file]) => [
        join("holdfast", subpath),
        join(sourcesFolder, "packages", file),
      ]),
    );
  }
  // The first releases were published as several packages.
  const entries = globSync(join(sourcesFolder, "packages/*/")).flatMap((folder) => {
    const { name, exports = {} } = JSON.parse(readFileSync(join(folder, "package.json"), "utf8"));
    return Object.keys(exports).map((subpath) => [
      join(name, subpath),
      join(folder, "src", subpath, "index.ts"),
    ]);
  });
  return Object.fromEntries(entries.filter(([, file = ""]) => existsSync(file)));
}

async function readEntryPoints(sourcesFolder: string): Promise<Record<string, string>> {
  // Node won't run TypeScript under `node_modules`.
  const code = stripTypeScriptTypes(readFileSync(join(sourcesFolder, "scripts/package/entries.ts"), "utf8"));
  return (await import(`data:text/javascript,${encodeURIComponent(code)}`)).ENTRIES;
}

/** Returns the folder containing a release's modules. The first call builds them, which takes a few seconds. */
export async function releaseFolder(commit: string): Promise<string> {
  const folder = join(BUILD_CACHE_DIR, commit);
  if (existsSync(folder)) return folder;
  mkdirSync(BUILD_CACHE_DIR, { recursive: true });
  const tempFolder = mkdtempSync(join(BUILD_CACHE_DIR, "."));
  await bundleRelease(await releaseImportPaths(commit), tempFolder);
  return moveIntoPlace(tempFolder, folder);
}

/** Imports one of a release's modules, such as `core`. Its exports are untyped because they differ between releases. */
export async function importFromRelease(commit: string, moduleName: string) {
  return import(pathToFileURL(join(await releaseFolder(commit), `${moduleName}.js`)).href);
}

function moveIntoPlace(tempFolder: string, folder: string): string {
  try {
    renameSync(tempFolder, folder);
  } catch (error) {
    // Another process may have finished first.
    if (!existsSync(folder)) throw error;
    rmSync(tempFolder, { recursive: true });
  }
  return folder;
}

async function bundleRelease(entryPoints: Readonly<Record<string, string>>, folder: string): Promise<void> {
  const bundle = await rolldown({
    input: Object.fromEntries(
      Object.keys(IMPORT_PATHS_BY_MODULE).map((moduleName) => [moduleName, `\0${moduleName}`]),
    ),
    platform: "neutral",
    logLevel: "silent",
    tsconfig: false,
    plugins: [
      {
        name: "released",
        resolveId(id) {
          if (/^[./\0]/.test(id)) return id.startsWith("\0") ? id : null;
          return entryPoints[id] ?? { id, external: true };
        },
        load: (id) =>
          id.startsWith("\0")
            ? IMPORT_PATHS_BY_MODULE[id.slice(1)]
                ?.filter((path) => path in entryPoints)
                .map((path) => `export * from ${JSON.stringify(entryPoints[path])};`)
                .join("\n")
            : null,
      },
    ],
  });
  await bundle.write({ dir: folder, format: "esm" });
  await bundle.close();
  writeFileSync(join(folder, "package.json"), '{ "type": "module" }');
}
