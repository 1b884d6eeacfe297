export { onceKeyOfRequest } from "./derive-once-key.ts";
export { idempotent } from "./fetch/idempotent.ts";
export type { IdempotentOptions } from "./idempotency-options.ts";
export { type IdempotentRun, idempotentRun } from "./idempotent-handler-context.ts";
