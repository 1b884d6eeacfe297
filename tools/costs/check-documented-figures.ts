import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { expect } from "vitest";

const ROOT = new URL("../../", import.meta.url);
export const readPage = (page: string) => readFileSync(new URL(page, ROOT), "utf8");

/** Asserts that the matches of `pattern` equal `figures` in paragraphs containing `marker`, a link or name. */
export async function expectFigures(
  page: string,
  marker: string,
  pattern: RegExp,
  figures: readonly unknown[],
): Promise<void> {
  let matchCount = 0;
  const updatedPage = readPage(page)
    .split("\n\n")
    .map((text) =>
      text.includes(marker) ? text.replaceAll(pattern, () => String(figures[matchCount++])) : text,
    )
    .join("\n\n");
  expect(matchCount, `${page}: the number of figures ${pattern} beside ${marker}`).toBe(figures.length);
  await expect(updatedPage).toMatchFileSnapshot(fileURLToPath(new URL(page, ROOT)));
}
