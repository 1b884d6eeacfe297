import { mkdtempDisposableSync, readFileSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { afterAll } from "vitest";
import { blocksOf } from "./markdown-code-blocks.ts";

/**
 * Writes the modules marked `<!-- app: … -->` to a per-test-file folder where they can import Holdfast.
 * snippets.tools.test.ts checks their types.
 */
export function writePageModules(pages: readonly string[]) {
  const { path: folder, remove } = mkdtempDisposableSync(join(import.meta.dirname, ".snippets-"));
  afterAll(remove);
  const write = (name: string, code: string) => {
    writeFileSync(join(folder, name), code);
    return join(folder, name);
  };
  const blocks = pages.flatMap((page) =>
    blocksOf("app", page, readFileSync(join(import.meta.dirname, "../..", page), "utf8")),
  );
  for (const { note, code } of blocks) write(basename(note), code);
  return { blocks, write, path: (name: string) => join(folder, name) };
}
