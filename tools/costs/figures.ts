import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { expect } from "vitest";

export const ROOT = new URL("../../", import.meta.url);
export const read = (page: string) => readFileSync(new URL(page, ROOT), "utf8");

/** Expects these figures in the groups of the pattern. A space in the pattern also matches a line break. */
export async function expectFigures(
  page: string,
  pattern: RegExp,
  ...figures: readonly string[]
): Promise<void> {
  const written = read(page);
  const places =
    new RegExp(pattern.source.replaceAll(" ", "\\s"), "dm").exec(written)?.indices?.slice(1) ?? [];
  expect(places, `${page} must have ${pattern}`).toHaveLength(figures.length);
  const measured = places.reduceRight(
    (text, [start, end] = [0, 0], i) => text.slice(0, start) + figures[i] + text.slice(end),
    written,
  );
  await expect(measured).toMatchFileSnapshot(fileURLToPath(new URL(page, ROOT)));
}
