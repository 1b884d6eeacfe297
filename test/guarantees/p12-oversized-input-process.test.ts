import { execFile } from "node:child_process";
import { join } from "node:path";
import { promisify } from "node:util";
import { expect, it } from "vitest";

const APP = join(import.meta.dirname, "../support/oversized-input-app.ts");

it.each([
  ["lock metadata", "invalid-argument"],
  ["job metadata", "invalid-argument"],
  ["names and lists", "invalid-argument"],
  ["useLock metadata", "rendered"],
  ["once results", "refused"],
  ["job results", "ran"],
  ["job responses", "200 omitted"],
  ["arrays of functions", "ran"],
  ["errors", "rethrown"],
])("P12 a process with a 256 MB heap survives oversized %s", { timeout: 60_000 }, async (group, outcome) => {
  const flags = ["--max-old-space-size=256", "--expose-gc"];
  const { stdout } = await promisify(execFile)(process.execPath, [...flags, APP, group]);
  const lines = stdout.trimEnd().split("\n");
  expect(lines.filter((line) => !line.endsWith(`: ${outcome}`))).toEqual([]);
});
