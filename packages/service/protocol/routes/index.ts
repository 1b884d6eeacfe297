import type { Scope } from "../plain.ts";
import { jobRoutes } from "./jobs.ts";
import { lockRoutes } from "./locks.ts";
import { operationRoutes } from "./operations.ts";

/** The service validates requests with them, /openapi.json is generated from them, and so are the client's types. */
export const routes = { ...lockRoutes, ...jobRoutes, ...operationRoutes } as const;

/** Returns the scope that a route requires. `undefined` if any valid key is enough, or none is needed. */
export function scopeOf(route: { readonly security?: Record<string, string[]>[] }): Scope | undefined {
  return route.security?.[0]?.key?.[0] as Scope | undefined;
}
