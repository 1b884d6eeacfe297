import { expect, it } from "vitest";
import { findViolations } from "../../scripts/boundaries/import-violations.ts";

const ONCE = "sdk/once/run-or-replay.ts";

it.each([
  ["its own folder", 'import { peek } from "./peek-and-forget.ts";'],
  ["a lower layer", 'import { keyCommands } from "./commands/key-record-commands.ts";'],
  ["a module that is a declared dependency", 'import { invalid } from "../core/errors.ts";'],
  ["a third-party library", 'import { Hono } from "hono";'],
])("a file may import from %s", (_, code) => {
  expect(findViolations(ONCE, code)).toEqual([]);
});

it.each([
  'import { createCron } from "../cron/cron.ts";',
  'import type { Cron } from "../cron/cron.ts";',
  'import "../cron/cron.ts";',
  'export * from "../cron/cron.ts";',
  'export type { Cron } from "../cron/cron.ts";',
  'await import("../cron/cron.ts");',
  'type Cron = import("../cron/cron.ts").Cron;',
])("importing a module that is not a declared dependency is a violation: %s", (code) => {
  expect(findViolations(ONCE, code)).toEqual([
    `sdk/once/run-or-replay.ts imports "../cron/cron.ts": sdk/once can't use sdk/cron.`,
  ]);
});

it.each([
  ["a sibling folder in the same layer", "sdk/core/quorum/vote.ts", "../lease/lease.ts"],
  ["a higher-layer file in its own folder", "sdk/core/errors.ts", "./create-locks.ts"],
  ["an undeclared dependency listed earlier in MODULES", ONCE, "../compat/redlock/index.ts"],
  ["another package by relative path", "sdk/client/client-interface.ts", "../../service/protocol/index.ts"],
  [
    "a module's files other than those it is allowed to use",
    "sdk/cron/job/handle-delivery.ts",
    "../../once/run-or-replay.ts",
  ],
  ["its own package by package name", ONCE, "holdfast/cron"],
  ["a path that ends in .js instead of .ts", ONCE, "../cron/index.js"],
  ["a test helper", "sdk/core/errors.ts", "./test-clock.ts"],
  ["a file outside packages/", ONCE, "../../../test/support/fixture.ts"],
])("a file may not import from %s", (_, file, source) => {
  expect(findViolations(file, `import { one } from "${source}";`)).toHaveLength(1);
});

it("a folder that is not assigned to a layer is a violation", () => {
  expect(findViolations("sdk/new/index.ts", "")).toEqual([
    "sdk/new/index.ts: assign the folder sdk/new to a layer.",
  ]);
});
