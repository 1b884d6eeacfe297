import type { CommandSuite } from "./compare.ts";
import { isFirstSuite } from "./first.ts";
import { guardSuite } from "./guard.ts";
import { jobs, once } from "./jobs/generate.ts";
import { lockSuite } from "./locks/generate.ts";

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
