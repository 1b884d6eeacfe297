import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";

export const ROOT = join(import.meta.dirname, "../../..");

/** A block of code in the manual, or a file of an example. */
export interface Source {
  readonly file: string;
  readonly line: number;
  readonly code: string;
}

const BLOCK = /^(<!-- file: .*\n)? *```(?:[jt]sx?|javascript|typescript)\n([\s\S]*?)^ *```$/gm;
const read = (file: string) => readFileSync(join(ROOT, file), "utf8");

const blocks = globSync(["README.md", "docs/**/*.md"], {
  cwd: ROOT,
  exclude: ["docs/maintainers/*", "docs/reference/api/*"],
}).flatMap((file) =>
  [...read(file).matchAll(BLOCK)].flatMap(({ index, input, 1: isExcerpt, 2: code = "" }) =>
    // An excerpt is judged as part of its example.
    isExcerpt ? [] : [{ file, line: input.slice(0, index).split("\n").length, code }],
  ),
);
const examples = globSync("examples/**/*.{ts,tsx}", { cwd: ROOT, exclude: ["**/node_modules"] })
  .map((file) => ({ file, line: 1, code: read(file) }))
  .filter(({ code }) => code.includes('from "holdfast'));

export const SOURCES: readonly Source[] = [...blocks, ...examples];

/** An address is a path, without `docs/`. After ` > ` may come a text that the block contains. */
export function sourcesAt(address: string): Source[] {
  const [path = "", text = ""] = address.split(" > ");
  return SOURCES.filter(
    ({ file, code }) => file.replace(/^docs\//, "").startsWith(path) && code.includes(text),
  );
}
