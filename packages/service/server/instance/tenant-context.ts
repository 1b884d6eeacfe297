import type { Store } from "@holdfast/sdk";
import { inBackground } from "../background-tasks.ts";
import type { LockServiceOptions } from "../options/options.ts";
import { CommandBatch } from "./command-batch.ts";
import type { ServiceContext } from "./handler-types.ts";
import type { Service } from "./service-state.ts";

/** Scoped to one HTTP request. */
export interface TenantContext {
  readonly service: Service;
  /** Undefined for the operator's own locks. */
  readonly tenant: string | undefined;
  readonly keys: ReturnType<typeof tenantKeys>;
  readonly db: CommandBatch;
  readonly onEvent?: LockServiceOptions["onEvent"];
  waitUntil(promise: Promise<unknown>): void;
}

export function tenantContext(c: ServiceContext): TenantContext {
  const { service, principal, options, batch: db = new CommandBatch(service) } = c.var;
  c.set("batch", db);
  return forTenant({ service, db, onEvent: options.onEvent, waitUntil: inBackground(c) }, principal?.tenant);
}

export function forTenant(
  baseContext: Omit<TenantContext, "tenant" | "keys">,
  tenant: string | undefined,
): TenantContext {
  return { ...baseContext, tenant, keys: tenantKeys(baseContext.service, tenant) };
}

export function batchedLockStore({ service, db, waitUntil }: TenantContext): Store {
  return service.nodes?.storeFor(waitUntil, db.lockStores) ?? db.store;
}

/** All of a tenant's keys have a TTL. */
function tenantKeys(service: Service, tenant: string | undefined) {
  const prefixedKey = (suffix: string) => `${service.namespaceOf({ tenant })}:svc:${suffix}`;
  return {
    /** A stream of events. A channel with the same name announces new entries. */
    events: prefixedKey("events"),
    /** A hash of counters: see event-counters.ts. */
    counters: prefixedKey("counters"),
    /** How far the history has been processed: see process-events.ts. */
    reader: prefixedKey("reader"),
    /** Key prefix for per-minute statistics. */
    minutes: prefixedKey("minutes"),
    /** Key prefix for the index of events by lock name. */
    index: prefixedKey("index"),
    /** Open leases, and lock names by expiration: see held-leases.ts. */
    holds: prefixedKey("holds"),
    due: prefixedKey("due"),
    /** Key prefix for each lease's recent renewal: see lease-renewals.ts. */
    renewals: prefixedKey("renewal"),
    /** Each lock's latest events, and lock names by last use: see latest-events.ts. */
    latest: prefixedKey("latest"),
    names: prefixedKey("names"),
    /** A stream of the latest losses only. */
    latestLosses: prefixedKey("losses"),
    /** Key prefix for markers of recorded losses. */
    losses: prefixedKey("lost"),
    /** Key prefix for the caller behind each holder or waiter: see locks/holder-and-waiter-identities.ts. */
    callers: prefixedKey("caller"),
    /** Names of locks that may be in use: see lock-index.ts. */
    locks: prefixedKey("locks"),
    /** Cached state of all jobs: see inventory/read-jobs.ts. */
    jobs: prefixedKey("jobs"),
    /** Key prefix for what each webhook was sent. */
    alerts: prefixedKey("alerts"),
  } as const;
}

/** Returns the keys shared by all tenants. All have a TTL. */
export function crossTenantKeys({ options }: Service) {
  const prefixedKey = (suffix: string) => `${options.namespace}:svc:${suffix}`;
  return {
    /** A sorted set of tenants by last activity. */
    tenants: prefixedKey("tenants"),
    /** Time of the latest activity by any tenant or the operator. */
    activity: prefixedKey("activity"),
    /** Scan progress: see database-scan.ts. */
    scan: prefixedKey("scan"),
    /** When each tenant's next alert check is due: see alerts/when-checks-are-due.ts. */
    checks: prefixedKey("checks"),
  } as const;
}
