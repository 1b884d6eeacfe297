import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { expect } from "vitest";

export const ROOT = new URL("../../", import.meta.url);
export const read = (page: string) => readFileSync(new URL(page, ROOT), "utf8");

/** Asserts that the matches of `form` equal `figures` in paragraphs containing `landmark`, a link or name. */
export async function expectFigures(
  page: string,
  landmark: string,
  form: RegExp,
  figures: readonly unknown[],
): Promise<void> {
  let found = 0;
  const measured = read(page)
    .split("\n\n")
    .map((text) => (text.includes(landmark) ? text.replaceAll(form, () => String(figures[found++])) : text))
    .join("\n\n");
  expect(found, `${page}: the number of figures ${form} beside ${landmark}`).toBe(figures.length);
  await expect(measured).toMatchFileSnapshot(fileURLToPath(new URL(page, ROOT)));
}
