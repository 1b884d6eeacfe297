import { expect, test } from "vitest";
import { expectFigures, read } from "./figures.ts";

// Times depend on the machine, so the users' page is compared with the recorded benchmark. After a new one:
//   npx vitest run --project tools tools/costs/cpu --update

/** The median in a table of the benchmarks' page, in whole milliseconds. */
function recordedMs(part: string, row: string, column: string): number {
  const table = read("docs/maintainers/benchmarks.md").split(`<!-- bench: ${part} -->`)[1]?.split("<!--")[0];
  const [header = [], ...rows] = (table?.match(/^\|.*/gm) ?? []).map((line) => line.split(/ *\| */));
  const cell = rows.find(([, name]) => name === row)?.[header.indexOf(`${column} (ms)`)];
  expect(cell, `${part}: ${row}, ${column}`).toBeDefined();
  return Math.round(Number.parseFloat(cell ?? ""));
}

test("the Worker's page has the CPU times of the benchmark", async () => {
  const timesOf = (column: string) => [
    recordedMs("cpu", "holdfast", column),
    ...["once", "cloudflareCron", "isFirst"].map((call) => recordedMs("call-cpu", call, column)),
  ];
  const freePlanMs = 10;
  const figures = [freePlanMs, ...timesOf("first"), Math.max(...timesOf("warm"))];
  await expectFigures("docs/start/platforms/cloudflare-worker.md", "#cpu-and-size", /\d+/g, figures);
});
