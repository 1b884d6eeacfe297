import { execFileSync } from "node:child_process";
import { basename, join } from "node:path";
import { expect, it } from "vitest";
import { ENTRIES, NODE_ONLY, PACKAGES } from "../../scripts/package/entries.ts";

// One import of a library whose types reference a newer `lib` would silently allow that `lib` in the whole project.

const TSC = join(import.meta.dirname, "../../node_modules/typescript/bin/tsc");
/** `using` is compiled away, and Node's own types reference `Float16Array`. */
const ALLOWED_LIBS = ["lib.esnext.disposable.d.ts", "lib.es2025.float16.d.ts"];

it.each([
  ["sdk", 2022],
  ["service", 2024],
  ["dev/testing", 2022],
])(
  "the type check of packages/%s covers its edge entry points with nothing newer than ES%i",
  (folder, year) => {
    const args = [TSC, "-p", join(PACKAGES, folder), "--listFilesOnly"];
    const files = execFileSync(process.execPath, args, { encoding: "utf8" }).trim().split("\n");
    const edgeEntries = Object.entries(ENTRIES)
      .filter(([subpath, source]) => source.startsWith(`${folder}/`) && !NODE_ONLY.has(subpath))
      .map(([, source]) => join(PACKAGES, source));
    expect(edgeEntries).not.toEqual([]);
    expect(files).toEqual(expect.arrayContaining(edgeEntries));

    const libs = files.map((file) => basename(file)).filter((name) => /^lib\.es(\d{4}|next)\./.test(name));
    const isNewer = (lib: string) => lib.startsWith("lib.esnext") || Number(lib.slice(6, 10)) > year;
    expect(libs).toContain(`lib.es${year}.d.ts`);
    expect(libs.filter((lib) => isNewer(lib) && !ALLOWED_LIBS.includes(lib))).toEqual([]);
  },
);
