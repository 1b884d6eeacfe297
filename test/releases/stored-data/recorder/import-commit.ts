import { existsSync, globSync, readFileSync } from "node:fs";
import { stripTypeScriptTypes } from "node:module";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import type * as gitHub from "../../../../packages/cli/commands/github-actions.ts";
import type * as commands from "../../../../packages/sdk/core/commands/index.ts";
import type * as core from "../../../../packages/sdk/core/index.ts";
import type * as cron from "../../../../packages/sdk/cron/index.ts";
import type * as platforms from "../../../../packages/sdk/cron/platforms/index.ts";
import type * as first from "../../../../packages/sdk/first/index.ts";
import type * as middleware from "../../../../packages/sdk/http/hono/index.ts";
import type * as once from "../../../../packages/sdk/once/index.ts";
import type * as durableObject from "../../../../packages/sdk/stores/durable-object/index.ts";
import type * as service from "../../../../packages/service/server/index.ts";
import {
  bundleModules,
  extractReleaseSources,
  hasWorkspaceLayout,
  RELEASE_DEPENDENCIES_DIR,
  releaseImportPaths,
} from "../../../support/build-releases.ts";

/** A commit's public exports and its CLI's GitHub source. They have today's types, so an older commit lacks some of them. */
export type Build = typeof core &
  typeof commands &
  typeof cron &
  typeof platforms &
  typeof first &
  typeof middleware &
  typeof once &
  typeof durableObject &
  typeof service &
  typeof gitHub;

const SUBPATHS = [
  "commands",
  "cron",
  "cron/platforms",
  "first",
  "once",
  "durable-object",
  "hono",
  "hono/middleware",
];
/** b1fa972 and 7429ad0 were several `@holdfast/…` packages. */
const IMPORT_PATHS = [
  "holdfast",
  "@holdfast/core",
  ...SUBPATHS.flatMap((subpath) => [`holdfast/${subpath}`, `@holdfast/${subpath}`]),
];

/** The CLI has no import path, so this is relative to a commit's sources. */
const GITHUB_MODULE = "packages/cli/commands/github-actions.ts";

/** Builds a commit from Git, whichever layout the repository had then. */
export async function importCommit(commit: string): Promise<Build> {
  // Inside the releases' dependencies, so that imports resolve to them.
  const folder = join(RELEASE_DEPENDENCIES_DIR, ".recorded", commit);
  const entryPoints = await findImportPaths(commit);
  const gitHubFile = join(extractReleaseSources(commit), GITHUB_MODULE);
  if (existsSync(gitHubFile)) entryPoints[GITHUB_MODULE] = gitHubFile;
  await bundleModules({ index: [...IMPORT_PATHS, GITHUB_MODULE] }, entryPoints, folder);
  return import(pathToFileURL(join(folder, "index.js")).href);
}

async function findImportPaths(commit: string): Promise<Record<string, string>> {
  const sources = extractReleaseSources(commit);
  if (hasWorkspaceLayout(sources)) return releaseImportPaths(commit);
  return existsSync(join(sources, "packages/core"))
    ? readSeparatePackages(sources)
    : readEntriesList(sources);
}

function readSeparatePackages(sources: string): Record<string, string> {
  const entries = globSync(join(sources, "packages/*/")).flatMap((folder) => {
    const { name, exports = {} } = JSON.parse(readFileSync(join(folder, "package.json"), "utf8"));
    return Object.keys(exports).map((subpath) => [
      join(name, subpath),
      join(folder, "src", subpath, "index.ts"),
    ]);
  });
  return Object.fromEntries(entries.filter(([, file = ""]) => existsSync(file)));
}

/** From 9f9c896a to 4bda6a2b, a script listed the entry points of a single package. */
async function readEntriesList(sources: string): Promise<Record<string, string>> {
  // Node won't run TypeScript under `node_modules`.
  const code = stripTypeScriptTypes(readFileSync(join(sources, "scripts/package/entries.ts"), "utf8"));
  const { ENTRIES } = await import(`data:text/javascript,${encodeURIComponent(code)}`);
  return Object.fromEntries(
    Object.entries<string>(ENTRIES).map(([subpath, file]) => [
      join("holdfast", subpath),
      join(sources, "packages", file),
    ]),
  );
}
