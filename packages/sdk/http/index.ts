export { idempotent } from "./fetch/idempotent.ts";
export type { IdempotentOptions } from "./idempotency-options.ts";
export { onceKeyOfRequest } from "./request-once-key.ts";
export { isFinal } from "./response-storage-rules.ts";
export { type IdempotentRun, idempotentRun } from "./run.ts";
