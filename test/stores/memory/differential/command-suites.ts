import type { CommandSuite } from "./compare-stores.ts";
import { guardSuite } from "./fenced-write-suite.ts";
import { isFirstSuite } from "./is-first-suite.ts";
import { jobs, once } from "./jobs/generate-operations.ts";
import { lockSuite } from "./locks/generate-operations.ts";

export const SUITES: Readonly<Record<string, CommandSuite<unknown>>> = {
  "mutexes and update": lockSuite("mutex"),
  "read/write locks": lockSuite("readwrite"),
  semaphores: lockSuite("semaphore"),
  latches: lockSuite("latch"),
  "guarded keys": guardSuite,
  isFirst: isFirstSuite,
  jobs,
  once,
};
