export type { IdempotentRun } from "../idempotent-handler-context.ts";
export type { RefusalCode } from "../problem-details.ts";
export { isFinal } from "../response-storage-rules.ts";
export { type IdempotencyOptions, type IdempotencyVariables, idempotency } from "./idempotency.ts";
export { type LockRouteOptions, type LockRouteVariables, lockRoute, type RouteLocks } from "./lock-route.ts";
export { Refusal } from "./middleware-http-exception.ts";
export type { StoreOptions } from "./store-options.ts";
