import type { Scope } from "../shared-types.ts";
import { jobRoutes } from "./jobs.ts";
import { lockRoutes } from "./locks.ts";
import { monitoringAndAccountRoutes } from "./monitoring-and-accounts.ts";

/** Route definitions, used to validate requests and generate /openapi.json and the client's types. */
export const routes = { ...lockRoutes, ...jobRoutes, ...monitoringAndAccountRoutes } as const;

/** Returns the route's required scope, or `undefined` if it's public or accepts any valid key. */
export function scopeOf(route: { readonly security?: Record<string, string[]>[] }): Scope | undefined {
  return route.security?.[0]?.key?.[0] as Scope | undefined;
}
