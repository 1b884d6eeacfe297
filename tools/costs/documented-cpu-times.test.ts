import { expect, test } from "vitest";
import { readPage } from "./check-documented-figures.ts";

// Timings depend on the machine, so the user docs are checked against the recorded benchmark.

/** Reads a median from the benchmarks page, rounded to milliseconds. */
function recordedMs(part: string, row: string, column: string): number {
  const table = readPage("docs/maintainers/benchmarks.md")
    .split(`<!-- bench: ${part} -->`)[1]
    ?.split("<!--")[0];
  const [header = [], ...rows] = (table?.match(/^\|.*/gm) ?? []).map((line) => line.split(/ *\| */));
  const cell = rows.find(([, name]) => name === row)?.[header.indexOf(`${column} (ms)`)];
  expect(cell, `${part}: ${row}, ${column}`).toBeDefined();
  return Math.round(Number.parseFloat(cell ?? ""));
}

test.each([
  ["isFirst", "call-cpu", "isFirst"],
  ["locks.request", "cpu", "holdfast"],
  ["once", "call-cpu", "once"],
  ["cloudflareCron", "call-cpu", "cloudflareCron"],
])("the CPU times for %s in the Cloudflare Worker guide match the recorded benchmark", (call, part, row) => {
  const lines = readPage("docs/start/platforms/cloudflare-worker.md").split("\n");
  const stated = lines.find((line) => line.startsWith("|") && line.includes(`\`${call}\``));
  expect(stated?.match(/\d+/g)?.map(Number)).toEqual([
    recordedMs(part, row, "first"),
    recordedMs(part, row, "warm"),
  ]);
});
