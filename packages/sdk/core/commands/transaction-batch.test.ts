import { expect, it } from "vitest";
import { parseBatch } from "./transaction-batch.ts";

// Tests against real servers are in test/core/commands/transaction. Some of those servers don't support IFEQ.
it.each([
  ["SET", "ex", "1.5"],
  ["SET", "key", "px", "EX", 5],
  ["SET", "key", "value", "IFEQ", "px"],
  ["SET", "key", "value", "IFEQ", "px", "EX", 5],
])("parseBatch doesn't mistake a key or value for an EX or PX option: %s %s %s %s %s", (...command) => {
  expect(parseBatch("write", [command]).names).toEqual(["SET"]);
});
