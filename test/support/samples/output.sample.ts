import { expect, it } from "vitest";

// `test/tooling/quiet-reporter.test.ts` checks what these tests print.

it("a passing sample", () => {
  console.error("log from the passing sample");
  console.warn("NOT RUN: a sample that needs a server");
  expect(1).toBe(1);
});

it("a failing sample", () => {
  console.error("log from the failing sample");
  expect(1).toBe(2);
});

it("a nightly sample", { tags: "nightly" }, () => {
  expect(1).toBe(1);
});
