import { startVitest } from "vitest/node";
import { writeScripts } from "../../../../scripts/lua/generate-script-modules.ts";
import { FORMAT_COMMITS } from "../formats.ts";

// Builds each commit from Git, runs the scenarios on its code, and writes what they stored to its fixture.

const USAGE = `Usage: node scripts/run.mjs test/releases/stored-data/recorder/run.ts <commit>...
Each commit must be listed in formats.ts: ${FORMAT_COMMITS.join(" ")}`;

const commits = process.argv.slice(2);
if (commits.length === 0 || !commits.every((commit) => FORMAT_COMMITS.some((known) => known === commit))) {
  console.error(USAGE);
  process.exit(2);
}

writeScripts();
// Virtual time needs Vitest.
await startVitest("test", [], {
  config: false,
  root: import.meta.dirname,
  include: ["record.ts"],
  env: { COMMITS_TO_RECORD: commits.join(" ") },
  watch: false,
  cache: false,
  silent: "passed-only",
  testTimeout: 300_000,
});
