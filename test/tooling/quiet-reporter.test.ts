import { join } from "node:path";
import { afterEach, expect, it, vi } from "vitest";
import { runSample } from "./run-sample.ts";

const REPORTER = join(import.meta.dirname, "../support/quiet-reporter.ts");
const run = (title: string) => runSample(title, `--reporter=${REPORTER}`);

afterEach(() => void vi.unstubAllEnvs());

it("a passing run prints progress and a summary, but no test titles or logs", () => {
  const { status, output } = run("a passing sample");
  expect(status, output).toBe(0);
  expect(output).toContain("1 of 3 files finished");
  expect(output).toMatch(/Tests +1 passed/);
  expect(output).not.toContain("passing sample");
  expect(output).not.toContain("HOLDFAST_PROPERTY_SEED");
});

it("a passing run still prints NOT RUN notices", () => {
  expect(run("a passing sample").output).toContain("NOT RUN: a sample that needs a server");
});

it("a nightly test is skipped with a NOT RUN notice unless HOLDFAST_ALL_TESTS is set", () => {
  vi.stubEnv("HOLDFAST_ALL_TESTS", "");
  const merge = run("a nightly sample").output;
  expect(merge).toContain("NOT RUN: nightly tests in output.sample.ts (1)");
  expect(merge).not.toContain("passed");

  vi.stubEnv("HOLDFAST_ALL_TESTS", "1");
  const nightly = run("a nightly sample").output;
  expect(nightly).toMatch(/Tests +1 passed/);
  expect(nightly).not.toContain("NOT RUN");
});

it("a failing run prints its seed, and the error and logs of only the failed test", () => {
  const { status, output } = run("a (passing|failing) sample");
  expect(status).toBe(1);
  expect(output).toContain("HOLDFAST_PROPERTY_SEED=1 ");
  expect(output).toContain("expected 1 to be 2");
  expect(output).toContain("log from the failing sample");
  expect(output).not.toContain("log from the passing sample\n");
});
