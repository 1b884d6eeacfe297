import { globSync } from "node:fs";
import { matchesGlob } from "node:path";
import { expect, it } from "vitest";
import type { TestProjectInlineConfiguration } from "vitest/config";
import config from "../vitest.config.ts";
import { GROUPS } from "./support/groups.mjs";

const projects = ((config.test?.projects ?? []) as TestProjectInlineConfiguration[]).map(
  ({ test }) => test ?? {},
);
const files = globSync("**/*.test.*", { exclude: ["**/node_modules", "**/dist"] }).map((file) =>
  file.replaceAll("\\", "/"),
);
const matches = (file: string, patterns: string[] = []) =>
  patterns.some((pattern) => matchesGlob(file, pattern));

it("each file of tests runs in a group of CI", () => {
  expect(projects.map(({ name }) => name)).toEqual(GROUPS);
  expect(files).toContain("test/groups.test.ts");
  const runs = (file: string) =>
    projects.some(({ include, exclude }) => matches(file, include) && !matches(file, exclude));
  expect(files.filter((file) => !runs(file))).toEqual([]);
});

it("each pattern of a group has a file", () => {
  const patterns = projects.flatMap(({ include = [] }) => include);
  expect(patterns.filter((pattern) => !files.some((file) => matchesGlob(file, pattern)))).toEqual([]);
});
