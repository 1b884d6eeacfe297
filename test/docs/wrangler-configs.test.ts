import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";

const ROOT = join(import.meta.dirname, "../..");
const count = (file: string, pattern: RegExp) =>
  readFileSync(join(ROOT, file), "utf8").match(pattern)?.length;
const CONFIG_PATTERN = /"compatibility_date":/g;
const files = globSync(["{apps,examples}/*/wrangler.jsonc", "docs/**/*.md"], { cwd: ROOT });

// Otherwise, each old version keeps a public URL, where a replaced secret still works.
it.each(files.filter((file) => count(file, CONFIG_PATTERN)))(
  "every Wrangler config in %s turns off version URLs",
  (file) => {
    expect(count(file, /"preview_urls": false/g)).toBe(count(file, CONFIG_PATTERN));
  },
);
