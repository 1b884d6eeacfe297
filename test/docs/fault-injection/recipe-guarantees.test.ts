import { expect, it } from "vitest";
import { PAGES, read, SOURCES, type Source, sourcesAt } from "./code-samples.ts";
import { EXCLUDED_SAMPLES, RECIPES } from "./recipe-guarantees.ts";

const addresses = [...Object.keys(RECIPES), ...EXCLUDED_SAMPLES];
const placeOf = ({ file, line }: Source) => `${file}:${line}`;

it("every code block and example in the docs is listed in the recipes folder", () => {
  const listed = new Set(addresses.flatMap(sourcesAt));
  expect(SOURCES.filter((source) => !listed.has(source)).map(placeOf)).toEqual([]);
});

it("each entry in the recipes folder matches exactly one code block or file", () => {
  expect(addresses.filter((address) => sourcesAt(address).length !== 1)).toEqual([]);
});

it("no code sample in the docs hard-codes a secret or API key", () => {
  const printedSecret = /(?:secret|operator_?key|api_?key)\s*(?:[:=]|\?\?|\|\|)\s*["'`]\w/i;
  expect(SOURCES.filter(({ code }) => printedSecret.test(code)).map(placeOf)).toEqual([]);
  expect(PAGES.filter((page) => /HOLDFAST_API_KEY=["']?\w/.test(read(page)))).toEqual([]);
});
