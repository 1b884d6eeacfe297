export type { RefusalCode } from "../problem.ts";
export { isFinal } from "../remember.ts";
export type { IdempotentRun } from "../run.ts";
export type { StoreOptions } from "./connection.ts";
export { type IdempotencyOptions, type IdempotencyVariables, idempotency } from "./idempotency.ts";
export { type LockRouteOptions, type LockRouteVariables, lockRoute, type RouteLocks } from "./lock-route.ts";
export { Refusal } from "./rejection.ts";
