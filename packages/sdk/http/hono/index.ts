export type { IdempotentRun } from "../idempotent-handler-context.ts";
export type { RefusalCode } from "../problem-details.ts";
export { type IdempotencyOptions, type IdempotencyVariables, idempotency } from "./idempotency.ts";
export { lockRoute } from "./lock-route.ts";
export type { LockRouteOptions, LockRouteVariables } from "./lock-route-types.ts";
export { Refusal } from "./middleware-http-exception.ts";
export type { RouteLocks } from "./respond-under-lock.ts";
export type { StoreOptions } from "./store-options.ts";
