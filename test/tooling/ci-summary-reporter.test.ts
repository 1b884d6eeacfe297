import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { tempFolder } from "../support/temp-folder.ts";
import { runSample } from "./run-sample.ts";

it("the CI summary lists failed hooks, failed tests, and retries, and counts tests that didn't run", () => {
  using folder = tempFolder("summary");
  const file = join(folder.path, "summary");
  const reporter = join(import.meta.dirname, "../support/ci-summary-reporter.ts");
  runSample("summary", "summary.sample.ts", `--reporter=${reporter}`, `--outputFile=${file}`);
  expect(readFileSync(file, "utf8").trimEnd().split("\n")).toEqual([
    "1 2 2",
    "failed: summary.sample.ts: summary > broken setup: no server",
    "failed: summary.sample.ts: summary > always throws: wrong result",
    "second try: summary.sample.ts: summary > is flaky: expected 1 to be greater than 1",
  ]);
});
