import { execFileSync } from "node:child_process";
import { cpSync, existsSync, globSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { dirname, join, relative } from "node:path";
import { fileURLToPath } from "node:url";
import { ENTRIES } from "../../../scripts/package/entries.ts";
import {
  extractReleaseSources,
  RELEASE_DEPENDENCIES_DIR,
  releaseEntryPoints,
} from "../../support/build-releases.ts";
import { BASELINE } from "../commits.ts";

const ROOT = fileURLToPath(new URL("../../..", import.meta.url));
const BUILD_RELEASES = "test/support/build-releases.ts";

/** Excluded test folders and files, grouped by reason. Includes the names they had in every release. */
const LEFT_OUT: Readonly<Record<string, readonly string[]>> = {
  "they need a build, a browser, or other runtimes, or take minutes": [
    "test/browser/",
    "test/client/browser/",
    "test/cli/",
    "test/platforms/",
    "/dashboard/",
    "/forms/forms.",
    "/adapters/all-adapters.",
    "/service/fuzz.",
    "test/service/outage.",
    "test/service/requests.",
    "test/service/subrequest-limit.",
    "/platforms.",
    "/platforms/example-apps.",
    "/workerd.",
    "/durable-object.",
  ],
  "they test the repository or the Lua sources": [
    "test/docs/pages.",
    "test/docs/page-links-and-excerpts.",
    "test/docs/readme.",
    "test/docs/bad-day/",
    "test/docs/fault-injection/",
    "test/support/",
    "test/groups.",
    "test/tooling/groups.",
    "test/rooms.",
    "test/boundaries.",
    "test/tooling/import-boundaries.",
    "test/lua/",
    "/memory/judge/",
    "/memory/differential/",
  ],
};

/** Captures a relative import's names and path. Type imports are ignored because nothing is compiled. */
const IMPORT = /^import \{([^}]*)\} from "(\.[^"]*)";/gm;
const IMPORTED_VALUE = /(?:^|,)\s*(?!type )(\w+)/g;

type WhyLeftOut = (test: string) => string | undefined;

/**
 * Copies a release into a folder and makes each module under `packages` re-export its current version. The tests,
 * most helpers, and configuration are unchanged. Returns a function that gives the reason a test file is excluded, or
 * `undefined` if it can run.
 */
export async function checkOutTests(commit: string, folder: string): Promise<WhyLeftOut> {
  cpSync(extractReleaseSources(commit), folder, { recursive: true });
  const entries = await findEntries(commit);
  const moves = new Map([...findRenames(commit), ...entries]);
  for (const file of globSync("packages/**/*.ts", { cwd: folder })) {
    const today = join(ROOT, moves.get(file) ?? file);
    // Keep internal modules that have since been removed, because test helpers may need them.
    if (existsSync(today)) passOn(join(folder, file), today);
  }
  // The original would link the release's Lua and build its package.
  writeFileSync(join(folder, "test/support/prepare-group.ts"), "export default () => {};\n");
  // The original would install the release's dependencies over the current ones.
  writeFileSync(join(folder, "scripts/setup.mjs"), "");
  // The copy has no Git history, so the original couldn't build earlier releases. Older originals have other exports.
  if (commit === BASELINE) passOn(join(folder, BUILD_RELEASES), join(ROOT, BUILD_RELEASES));
  rmSync(join(folder, "node_modules"));
  symlinkSync(RELEASE_DEPENDENCIES_DIR, join(folder, "packages/node_modules"));
  for (const owner of [".", "test", ...globSync(["test/runtimes/", "{apps,examples}/*/"], { cwd: folder })]) {
    const libraries = join(owner, "node_modules");
    symlinkSync(join(ROOT, libraries), join(folder, libraries));
  }

  /** Internal names may change because users can't import them. A missing public export must still fail its test. */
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

/** Maps each entry point's source file in the release to its current source file. */
async function findEntries(commit: string): Promise<Map<string, string>> {
  const entries = Object.entries(await releaseEntryPoints(commit)).map(([path, source]) => {
    const today = ENTRIES[path.replace("holdfast", ".")];
    if (today === undefined) throw new Error(`${commit} had the import path ${path}, which is gone.`);
    return [relative(extractReleaseSources(commit), source), join("packages", today)] as const;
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
