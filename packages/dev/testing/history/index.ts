export type { CheckOptions, Violation } from "./check-types-and-reporter.ts";
export { CHECKS, checkHistory } from "./checks/check-history.ts";
export type * from "./event-types.ts";
export { type FormatOptions, formatHistory } from "./format-history.ts";
export { type LockModel, mutexModel, semaphoreModel } from "./linearizable/candidate-state.ts";
export { type Linearizability, type LinearizableOptions, linearizable } from "./linearizable/linearizable.ts";
