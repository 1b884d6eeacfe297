import { canAccessName, canAccessPrefix } from "../../protocol/allowed-names.ts";
import { type CreateKeyRequest, type Scope, tenant as tenantName } from "../../protocol/index.ts";
import type { ServiceContext } from "../instance/context.ts";
import type { Service } from "../instance/service.ts";
import { maxTenantLength } from "../options/jwt.ts";
import type { Principal } from "../options/options.ts";
import { invalidToken, missingScope, Problem, unprocessable } from "../problem.ts";
import { check } from "../validate.ts";

/** Scopes are independent: locks:admin alone can't acquire or read locks. */

export function requireScope(c: ServiceContext, scope: Scope | undefined): void {
  if (scope !== undefined && !hasScope(c.get("principal"), scope)) throw missingScope(scope);
}

/** `locks:admin` includes `locks:take-over`, because admins can revoke any lease. */
function hasScope({ scopes }: Principal, scope: Scope): boolean {
  return scopes.includes(scope) || (scope === "locks:take-over" && scopes.includes("locks:admin"));
}

export function canReadResponses(principal: Principal): boolean {
  return hasScope(principal, "locks:acquire") || hasScope(principal, "locks:admin");
}

/**
 * A stream can stay open at least this long, even if its token has expired and was accepted only because of the clock
 * skew tolerance.
 */
const MIN_STREAM_MS = 1000;

export function msUntilExpiry({ expiresAt = Number.POSITIVE_INFINITY }: Principal): number {
  return Math.max(expiresAt - Date.now(), MIN_STREAM_MS);
}

export { canAccessName, canAccessPrefix };

export function intersectPrefixes(a: string, b: string): string[] {
  if (a.startsWith(b)) return [a];
  return b.startsWith(a) ? [b] : [];
}

export function checkName(c: ServiceContext, name: string): void {
  if (!canAccessName(c.get("principal"), name))
    throw new Problem(
      "forbidden",
      "This key or token cannot access this lock name. GET /v1/me lists the allowed prefixes and names.",
    );
}

/**
 * How long a lease can outlive its token. Earlier client versions request 150-second leases, and this margin lets them
 * keep renewing until the token expires.
 */
const MAX_MINUTES_PAST_EXPIRY = 5;

/**
 * Rejects a TTL above `maxTtlMs`. If there's no `maxTtlMs`, rejects a TTL that runs too far past the token's
 * expiration, with a 401 so the client fetches a new token. The TTL is never shortened to fit, because the lease would
 * then expire while the holder still relies on it.
 */
export function checkTtl(c: ServiceContext, ttlMs: number, field = "ttlMs"): void {
  const principal = c.get("principal");
  const { maxTtlMs } = principal;
  if (maxTtlMs !== undefined && ttlMs > maxTtlMs)
    throw unprocessable([{ field, detail: `must be at most ${maxTtlMs} for this API key or token.` }]);
  if (maxTtlMs === undefined && ttlMs > msUntilExpiry(principal) + MAX_MINUTES_PAST_EXPIRY * 60_000)
    throw invalidToken(
      `${field} would make the lease outlast the auth token by more than ${MAX_MINUTES_PAST_EXPIRY} minutes. ` +
        "Request a shorter lease, use a longer-lived token, or set maxTtlMs on the JWT issuer or API key.",
    );
}

type KeyPermissions = Pick<Principal, "scopes" | "prefixes" | "maxTtlMs" | "rateLimit" | "expiresAt">;

export function findMissingPermission(principal: Principal, permissions: KeyPermissions): string | undefined {
  const scope = permissions.scopes.find((requested) => !hasScope(principal, requested));
  if (scope !== undefined) return `the ${scope} scope`;
  if (!permissions.prefixes.every((prefix) => canAccessPrefix(principal, prefix)))
    return "one of the prefixes";
  if (exceeds(permissions.maxTtlMs, principal.maxTtlMs)) return `leases longer than ${principal.maxTtlMs} ms`;
  if (exceedsRateLimit(permissions.rateLimit, principal.rateLimit)) return "a higher rate limit";
  if (exceeds(permissions.expiresAt, principal.expiresAt)) return "a later expiry";
  return undefined;
}

function exceeds(requested = Number.POSITIVE_INFINITY, allowed = Number.POSITIVE_INFINITY): boolean {
  return requested > allowed;
}

function exceedsRateLimit(
  requested: KeyPermissions["rateLimit"],
  allowed: KeyPermissions["rateLimit"],
): boolean {
  if (allowed === undefined) return false;
  if (requested === undefined) return true;
  return (
    requested.requests > allowed.requests ||
    requested.requests * allowed.windowMs > allowed.requests * requested.windowMs
  );
}

export function resolveKeyPermissions(
  principal: Principal,
  requested: CreateKeyRequest & { prefixes: string[] },
): Omit<typeof requested, "tenant" | "label"> {
  const { maxTtlMs = principal.maxTtlMs, rateLimit = principal.rateLimit, scopes, prefixes } = requested;
  const permissions = {
    scopes,
    prefixes,
    maxTtlMs,
    rateLimit,
    expiresAt: requested.expiresAt ?? principal.expiresAt,
  };
  const missing = findMissingPermission(principal, permissions);
  if (missing !== undefined)
    throw new Problem("forbidden", `The new key cannot have a permission that your key lacks: ${missing}.`);
  return permissions;
}

/** Each tenant has its own locks, in the namespace `<service namespace>.<tenant>`. */

export const TENANT_HEADER = "Holdfast-Tenant";

/** Only the operator can choose a tenant. Other callers get the same error whether or not the tenant exists. */
export function withTenant(
  service: Service,
  principal: Principal,
  requestedTenant: string | undefined,
): Principal {
  if (requestedTenant === undefined || requestedTenant === principal.tenant) return principal;
  if (principal.via !== "operator") throw tenantForbidden();
  check(tenantName, requestedTenant, TENANT_HEADER);
  checkTenantLength(service, requestedTenant, TENANT_HEADER);
  return { ...principal, tenant: requestedTenant };
}

export function tenantForbidden(): Problem {
  return new Problem("forbidden", "This key cannot access the requested tenant.");
}

export function checkTenantLength({ options }: Service, tenant: string, field: string): void {
  const max = maxTenantLength(options.namespace);
  if (tenant.length > max)
    throw unprocessable([{ field, detail: `must be at most ${max} characters long on this service.` }]);
}
