export type { CheckOptions, Violation } from "./check.ts";
export { CHECKS, checkHistory } from "./checks/check-history.ts";
export type * from "./events.ts";
export { type FormatOptions, formatHistory } from "./format-history.ts";
export { type LockModel, mutexModel, semaphoreModel } from "./linearizable/configuration.ts";
export { type Linearizability, type LinearizableOptions, linearizable } from "./linearizable/linearizable.ts";
