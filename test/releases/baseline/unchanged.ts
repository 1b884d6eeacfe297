import { execFileSync } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { dirname, join, relative } from "node:path";
import { findImports } from "../../../scripts/boundaries/find-imports.ts";

/** A module that imports one of these may depend on files that its imports don't show, such as a page of the manual. */
const READS_FILES = /^node:(?:fs|child_process|worker_threads)/;
/** An import whose path is computed can load any file, such as an example app. */
const COMPUTED_IMPORT = /\bimport\((?!"[^"]*"\))/;

/**
 * Returns a function that checks whether some test files, and every helper they import, are the same in the repository
 * at `root` as in `commit`. Another group already runs such a test against the current code.
 */
export function unchangedSince(commit: string, root: string): (files: readonly string[]) => boolean {
  const diff = ["diff", "--name-only", "--no-renames", commit];
  const changed = new Set(execFileSync("git", diff, { cwd: root, encoding: "utf8" }).split("\n"));
  return (files) => {
    // Iterating a Set also visits the items added during the loop.
    const reached = new Set(files);
    for (const file of reached) {
      if (changed.has(file) || !existsSync(join(root, file))) return false;
      if (!/\.[mc]?[jt]sx?$/.test(file)) continue;
      const code = readFileSync(join(root, file), "utf8");
      if (COMPUTED_IMPORT.test(code)) return false;
      for (const specifier of findImports(file, code)) {
        if (READS_FILES.test(specifier)) return false;
        const imported = relative(root, join(root, dirname(file), specifier));
        if (specifier.startsWith(".") && !imported.startsWith("packages/")) reached.add(imported);
      }
    }
    return true;
  };
}
