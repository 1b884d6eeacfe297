import { expect, it } from "vitest";
import { findViolations } from "../../scripts/boundaries/violations.ts";

const ONCE = "sdk/once/call.ts";

it.each([
  ["its own folder", 'import { peek } from "./records.ts";'],
  ["a lower layer", 'import { keyCommands } from "./commands/key-commands.ts";'],
  ["a module that it uses", 'import { invalid } from "../core/errors.ts";'],
  ["a library", 'import { Hono } from "hono";'],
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
])("a module that it does not use is refused: %s", (code) => {
  expect(findViolations(ONCE, code)).toEqual([
    `sdk/once/call.ts imports "../cron/cron.ts": sdk/once can't use sdk/cron.`,
  ]);
});

it.each([
  ["a place on the same layer", "sdk/core/quorum/vote.ts", "../lease/lease.ts"],
  ["a file of its folder that stands higher", "sdk/core/errors.ts", "./create-locks.ts"],
  ["an earlier module that it does not use", ONCE, "../compat/redlock/index.ts"],
  ["another package by a path", "sdk/client/client.ts", "../../service/protocol/index.ts"],
  ["a module of which it uses other files only", "sdk/cron/job/handle-delivery.ts", "../../once/call.ts"],
  ["the package by its name", ONCE, "holdfast/cron"],
  ["a file by the name that a compiler would give it", ONCE, "../cron/index.js"],
  ["a helper of tests", "sdk/core/errors.ts", "./test-clock.ts"],
  ["a file outside of the packages", ONCE, "../../../test/support/fixture.ts"],
])("a file may not import from %s", (_, file, source) => {
  expect(findViolations(file, `import { one } from "${source}";`)).toHaveLength(1);
});

it("a new folder needs a layer", () => {
  expect(findViolations("sdk/new/index.ts", "")).toEqual([
    "sdk/new/index.ts: assign the folder sdk/new to a layer.",
  ]);
});
