import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";

export const ROOT = join(import.meta.dirname, "../../..");

/** A code block in the manual, or an example file. */
export interface Source {
  /** The unique `<!-- id: … -->` comment above a block, or an example's path. */
  readonly id: string | undefined;
  readonly file: string;
  readonly line: number;
  readonly code: string;
}

const CODE_BLOCK_PATTERN =
  /^(?:<!-- id: (\S+) -->\n)?(?:(<!-- file: .*\n)|<!-- (?:test|app).*\n)? *```(?:[cm]?[jt]sx?|javascript|typescript)\b.*\n([\s\S]*?)^ *```$/gm;
export const read = (file: string) => readFileSync(join(ROOT, file), "utf8");

export const PAGES = globSync(["README.md", "docs/**/*.md"], {
  cwd: ROOT,
  exclude: ["docs/maintainers/*", "docs/reference/api/*"],
});
const blocks = PAGES.flatMap((file) =>
  [...read(file).matchAll(CODE_BLOCK_PATTERN)].flatMap(
    ({ index, input, 1: id, 2: isExcerpt, 3: code = "" }) =>
      // Excerpts are tested as part of their example.
      isExcerpt ? [] : [{ id, file, line: input.slice(0, index).split("\n").length, code }],
  ),
);
const examples = globSync("examples/**/*.{ts,tsx,mts,cts,js,jsx,mjs,cjs}", {
  cwd: ROOT,
  exclude: ["**/node_modules", "**/dist"],
})
  .map((file) => ({ id: file, file, line: 1, code: read(file) }))
  .filter(({ code }) => /(?:from |import\(|require\()["'](?:npm:)?holdfast/.test(code));

export const SOURCES: readonly Source[] = [...blocks, ...examples];

/** An address is an ID. If a source has multiple rows, each address adds ` > ` and a label. */
export function sourcesAt(address: string): Source[] {
  const [sourceId] = address.split(" > ");
  return SOURCES.filter(({ id }) => id === sourceId);
}
