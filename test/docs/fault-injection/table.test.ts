import { expect, it } from "vitest";
import { NOT_RECIPES } from "./excluded-samples.ts";
import { PAGES, read, SOURCES, type Source, sourcesAt } from "./sources.ts";
import { TABLE } from "./table.ts";

const addresses = [...Object.keys(TABLE), ...Object.values(NOT_RECIPES).flat()];
const placeOf = ({ file, line }: Source) => `${file}:${line}`;

it("every code block has an ID, and every block and example has a row in table.ts or a reason in excluded-samples.ts", () => {
  const listed = new Set(addresses.flatMap(sourcesAt));
  expect(SOURCES.filter((source) => !listed.has(source)).map(placeOf)).toEqual([]);
});

it("each address names exactly one block or file, so that it covers no new one", () => {
  expect(addresses.filter((address) => sourcesAt(address).length !== 1)).toEqual([]);
});

it("no code sets a secret that everybody can read in the manual", () => {
  const printedSecret = /(?:secret|operator_?key|api_?key)\s*(?:[:=]|\?\?|\|\|)\s*["'`]\w/i;
  expect(SOURCES.filter(({ code }) => printedSecret.test(code)).map(placeOf)).toEqual([]);
  expect(PAGES.filter((page) => /HOLDFAST_API_KEY=["']?\w/.test(read(page)))).toEqual([]);
});
