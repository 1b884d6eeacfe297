export type { RefusalCode } from "../../../sdk/idempotency/problem.ts";
export { isFinal } from "../../../sdk/idempotency/remember.ts";
export type { IdempotentRun } from "../../../sdk/idempotency/run.ts";
export type { StoreOptions } from "./connection.ts";
export { type IdempotencyOptions, type IdempotencyVariables, idempotency } from "./idempotency.ts";
export { type LockRouteOptions, type LockRouteVariables, lockRoute, type RouteLocks } from "./lock-route.ts";
export { Refusal } from "./refusal.ts";
