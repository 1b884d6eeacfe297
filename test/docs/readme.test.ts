import { readFileSync } from "node:fs";
import { expect, it } from "vitest";

const read = (path: string) => readFileSync(new URL(`../../${path}`, import.meta.url), "utf8");
const numbersIn = (text: string) =>
  (text.match(/\d[\d,.]*/g) ?? []).map((found) => Number(found.replaceAll(",", "")));
const figuresOf = (row: string) => row.split("|").slice(2, -1).map(numbersIn);

/** Returns the numbers in each cell of `row`, from the first benchmark table after the text `table`. */
function measured(table: string, row: string): number[][] {
  const lines = read("docs/maintainers/benchmarks.md").split(table)[1]?.split("\n") ?? [];
  return figuresOf(lines.find((line) => line.startsWith(`| ${row}`)) ?? "");
}

it("the README's comparison table matches the figures in benchmarks.md", () => {
  const [table = ""] = /^\|.*@upstash\/lock.*\n(\|.*\n)+/m.exec(read("README.md")) ?? [];
  const stated = table
    .split("\n")
    .map((row) => figuresOf(row).flat())
    .filter((figures) => figures.length > 0);
  const busy = measured("RTT 50 ms", "update, 20 callers (per update)");
  const sizes = ["holdfast (all lock types)", "@upstash/lock"].flatMap((row) =>
    measured("bench: size", row).flat(),
  );
  const expected = [
    busy.map(([, requests = 0]) => Math.round(requests)),
    busy.map(([roundTrips]) => roundTrips),
    measured("RTT 50 ms", "update, 20 callers, uneven work").map(([roundTrips]) => roundTrips),
    measured("RTT 50 ms", "uncontended lock").map(([, , billed]) => billed),
    sizes.map((bytes) => Math.round(bytes / 1000)),
  ];
  expect(stated).toEqual(expected);
});
