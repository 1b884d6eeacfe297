import { execFileSync } from "node:child_process";
import { cpSync, existsSync, globSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { dirname, join, relative } from "node:path";
import { fileURLToPath } from "node:url";
import { ENTRIES } from "../../scripts/package/entries.ts";
import { entriesOf, RELEASED_LIBRARIES, releaseSources } from "../support/released.ts";

const ROOT = fileURLToPath(new URL("../..", import.meta.url));

/** Folders and files of tests, by the names that they have had in any release, and why they are left out. */
const LEFT_OUT: Readonly<Record<string, readonly string[]>> = {
  "they need a build, a browser or other runtimes, or take minutes": [
    "test/browser/",
    "test/cli/",
    "test/platforms/",
    "/dashboard/",
    "/forms/forms.",
    "/service/fuzz.",
    "test/service/outage.",
    "test/service/requests.",
    "/platforms.",
    "/workerd.",
    "/durable-object.",
  ],
  "they test the repository or the sources of the scripts": [
    "test/docs/",
    "test/support/",
    "test/groups.",
    "test/rooms.",
    "test/lua/",
    "/memory/judge/",
  ],
};

/** What a relative import names, and its path. Imports of types are left out, since nothing is compiled. */
const IMPORT = /^import \{([^}]*)\} from "(\.[^"]*)";/gm;
const IMPORTED_VALUE = /(?:^|,)\s*(?!type )(\w+)/g;

type WhyLeftOut = (test: string) => string | undefined;

/**
 * Copies a release into a folder, where each module below `packages` only passes on the exports of today's. The tests,
 * their helpers and their configuration stay as they were. Returns a function that says why a file of tests is left out, or
 * `undefined` if it can run.
 */
export async function checkOutTests(commit: string, folder: string): Promise<WhyLeftOut> {
  cpSync(releaseSources(commit), folder, { recursive: true });
  const entries = await findEntries(commit);
  const moves = new Map([...findRenames(commit), ...entries]);
  for (const file of globSync("packages/**/*.ts", { cwd: folder })) {
    const today = join(ROOT, moves.get(file) ?? file);
    // An inner module that is gone may still serve a helper of the tests.
    if (existsSync(today)) passOn(join(folder, file), today);
  }
  // It would link the Lua and build the package of the release.
  writeFileSync(join(folder, "test/support/prepare-group.ts"), "export default () => {};\n");
  // It would install the libraries of the release over today's.
  writeFileSync(join(folder, "scripts/setup.mjs"), "");
  rmSync(join(folder, "node_modules"));
  symlinkSync(RELEASED_LIBRARIES, join(folder, "packages/node_modules"));
  for (const owner of [".", "test", ...globSync("examples/*/", { cwd: folder })]) {
    const libraries = join(owner, "node_modules");
    symlinkSync(join(ROOT, libraries), join(folder, libraries));
  }

  /** Users cannot import inner code, so its names may change. A name that an import path has lost must fail its test. */
  function isGone(file: string, name: string): boolean {
    if (!file.startsWith("packages/") || entries.has(file)) return false;
    const today = join(ROOT, moves.get(file) ?? file);
    return !existsSync(today) || !new RegExp(`\\b${name}\\b`).test(readFileSync(today, "utf8"));
  }
  return (test) => {
    const path = relative(folder, test);
    for (const [why, parts] of Object.entries(LEFT_OUT))
      if (parts.some((part) => path.includes(part))) return why;
    for (const [, names = "", from = ""] of readFileSync(test, "utf8").matchAll(IMPORT))
      for (const [, name = ""] of names.matchAll(IMPORTED_VALUE))
        if (isGone(join(dirname(path), from), name)) return `they import ${name}, inner code that is gone`;
    return undefined;
  };
}

/** The source of each import path of the package, then and now. */
async function findEntries(commit: string): Promise<Map<string, string>> {
  const entries = Object.entries(await entriesOf(commit)).map(([path, source]) => {
    const today = ENTRIES[path.replace("holdfast", ".")];
    if (today === undefined) throw new Error(`${commit} had the import path ${path}, which is gone.`);
    return [relative(releaseSources(commit), source), join("packages", today)] as const;
  });
  return new Map(entries);
}

function findRenames(commit: string): (readonly [string, string])[] {
  const args = [
    "diff",
    "--find-renames",
    "-l0",
    "--diff-filter=R",
    "--name-status",
    commit,
    "--",
    "packages",
  ];
  const renames = execFileSync("git", args, { cwd: ROOT, encoding: "utf8" }).matchAll(/\t(.+)\t(.+)/g);
  return [...renames].map(([, then = "", now = ""]) => [then, now]);
}

function passOn(file: string, today: string): void {
  const hasDefault = /^export (default|.* as default\b)/m.test(readFileSync(file, "utf8"));
  const from = `from ${JSON.stringify(today)};\n`;
  writeFileSync(file, `export * ${from}${hasDefault ? `export { default } ${from}` : ""}`);
}
