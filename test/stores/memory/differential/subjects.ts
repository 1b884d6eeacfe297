import type { Subject } from "./compare.ts";
import { first } from "./first.ts";
import { guard } from "./guard.ts";
import { jobs, once } from "./jobs/generate.ts";
import { locks } from "./locks/generate.ts";

export const SUBJECTS: Readonly<Record<string, Subject<unknown>>> = {
  "mutexes and update": locks("mutex"),
  "read/write locks": locks("readwrite"),
  semaphores: locks("semaphore"),
  latches: locks("latch"),
  "guarded keys": guard,
  isFirst: first,
  jobs,
  once,
};
