import { sameDigest, sha256 } from "@holdfast/sdk/internal";
import { Ratelimit } from "@upstash/ratelimit";
import type { MiddlewareHandler } from "hono";
import type { ServiceContext, ServiceEnv } from "../instance/handler-types.ts";
import { isRecent } from "../instance/is-recent.ts";
import type { Service } from "../instance/service-state.ts";
import { mapPerService } from "../instance/service-state.ts";
import type { Principal } from "../options/options.ts";
import { invalidToken, missingToken, Problem } from "../problem-response.ts";
import { lookUpKey } from "./api-key-cache.ts";
import { type KeyRecord, parseKeyId } from "./api-key-records.ts";
import { TENANT_HEADER, withRequestedTenant } from "./permissions.ts";
import { looksLikeJwt, verifyJwt } from "./verify-jwt.ts";

/** No API key is this long, and HTTP servers reject headers with longer tokens. */
const MAX_TOKEN_LENGTH = 8192;

const OPERATOR_PRINCIPAL: Principal = {
  id: "operator",
  via: "operator",
  scopes: ["locks:acquire", "locks:read", "locks:admin"],
  prefixes: [""],
};

/** Caches digests of the operator key and valid tokens. Most requests reuse one, and hashing is the slowest step. */
const getDigestCache = /* @__PURE__ */ mapPerService<string>(1000);

/** @throws Problem `unauthorized` if the token is invalid; `unavailable` or similar if it can't be verified now. */
async function authenticate(service: Service, token: string): Promise<Principal> {
  if (token.length > MAX_TOKEN_LENGTH) throw invalidToken("The token is too long.");
  const { operatorKey = "" } = service.options;
  const digestCache = getDigestCache(service);
  const operatorDigest = digestCache.get(operatorKey) ?? (await sha256(operatorKey));
  digestCache.set(operatorKey, operatorDigest);
  const digest = digestCache.get(token) ?? (await sha256(token));
  if (operatorKey !== "" && sameDigest(digest, operatorDigest)) return OPERATOR_PRINCIPAL;
  const keyId = parseKeyId(token);
  if (keyId !== undefined) {
    const principal = principalFromKey(await lookUpKey(service, keyId), digest);
    digestCache.set(token, digest);
    return principal;
  }
  if (looksLikeJwt(token)) return verifyJwt(service, token);
  throw invalidToken("The API key is not valid.");
}

/** Unknown, revoked, and incorrect keys get the same error, so callers can't distinguish them. */
function principalFromKey(record: KeyRecord | undefined, digest: string): Principal {
  const digestMatches = sameDigest(digest, record?.sha256 ?? "0".repeat(64));
  if (record === undefined || !digestMatches) throw invalidToken("The API key is not valid.");
  const { id, label, tenant, scopes, prefixes, maxTtlMs, rateLimit, expiresAt } = record;
  if (expiresAt !== undefined && expiresAt <= Date.now()) throw invalidToken("The API key has expired.");
  return { id, via: "key", label, tenant, scopes, prefixes, maxTtlMs, rateLimit, expiresAt };
}

/** Accepts tokens only in the header (RFC 6750), because URLs end up in logs. */
export const requireAuth: MiddlewareHandler<ServiceEnv> = async (c, next) => {
  const { service } = c.var;
  const token = /^Bearer +([\x21-\x7e]+)$/i.exec(c.req.header("authorization") ?? "")?.[1];
  if (token === undefined) throw missingToken();
  const principal = await authenticate(service, token);
  c.set("principal", principal);
  c.set("principal", withRequestedTenant(service, principal, c.req.header(TENANT_HEADER)));
  const rateLimitHeaders = await enforceRateLimit(c);
  await next();
  for (const [name, value] of Object.entries(rateLimitHeaders)) c.res.headers.set(name, value);
};

/** Requests are allowed if the rate limiter takes longer than this. */
const RATE_LIMIT_TIMEOUT_MS = 1000;
/**
 * How long a rate-limit rejection is cached. It's short because a sliding window frees capacity continuously, so the
 * caller may soon be under the limit again.
 */
const REJECTION_CACHE_MS = 1000;

const getLimiterCache = /* @__PURE__ */ mapPerService<Ratelimit>(500);
/** When each caller was last rejected and when its window resets, in ms since the epoch. */
const getRejectionCache = /* @__PURE__ */ mapPerService<{ readonly since: number; readonly reset: number }>(
  1000,
);

/**
 * Enforces the caller's rate limit. If the rate limiter's database doesn't respond, the request is allowed, because
 * wrongly rejecting a renewal would lose the lease. A request that needs the same database then fails with the real
 * cause instead of a rate-limit error. Quorum locks keep working.
 *
 * @returns The draft-ietf-httpapi-ratelimit-headers headers, or none if there's no limit.
 */
async function enforceRateLimit(c: ServiceContext): Promise<Record<string, string>> {
  const { service, principal } = c.var;
  const { rateLimit, id } = principal;
  if (rateLimit === undefined) return {};
  const result = await checkRateLimit(service, service.namespaceOf(principal), id, rateLimit);
  if (result === undefined) return {};

  const resetSeconds = Math.max(1, Math.ceil((result.reset - Date.now()) / 1000));
  const headers = {
    "ratelimit-policy": `"key";q=${rateLimit.requests};w=${Math.ceil(rateLimit.windowMs / 1000)}`,
    // Draft 12 parameters first, then earlier drafts' parameters for older clients.
    ratelimit: `"key";a=${result.remaining};w=${resetSeconds};r=${result.remaining};t=${resetSeconds}`,
  };
  if (result.success) return headers;
  throw new Problem(
    "rate-limited",
    `This key is limited to ${rateLimit.requests} requests in ${rateLimit.windowMs} ms.`,
    {
      headers: { ...headers, "retry-after": String(resetSeconds) },
    },
  );
}

type RateLimitConfig = NonNullable<Principal["rateLimit"]>;

/** Returns `undefined` if the database didn't respond. */
async function checkRateLimit(
  service: Service,
  namespace: string,
  callerId: string,
  rateLimit: RateLimitConfig,
) {
  const rejectionByCaller = getRejectionCache(service);
  const callerKey = `${namespace} ${callerId}`;
  const lastRejection = rejectionByCaller.get(callerKey);
  if (lastRejection && isRecent(lastRejection.since, REJECTION_CACHE_MS) && Date.now() < lastRejection.reset)
    return { success: false, remaining: 0, reset: lastRejection.reset };
  const limiter = limiterFor(service, namespace, rateLimit);
  const result = await limiter.limit(callerId).catch(() => undefined);
  if (result === undefined || result.reason === "timeout") return undefined;
  if (!result.success) rejectionByCaller.set(callerKey, { since: Date.now(), reset: result.reset });
  return result;
}

/** The limiter's keys expire two windows and a second after the last request. */
function limiterFor(service: Service, namespace: string, { requests, windowMs }: RateLimitConfig): Ratelimit {
  const limiterCache = getLimiterCache(service);
  const limiterKey = `${namespace} ${requests} ${windowMs}`;
  const limiter =
    limiterCache.get(limiterKey) ??
    new Ratelimit({
      redis: service.redis,
      limiter: Ratelimit.slidingWindow(requests, `${windowMs} ms`),
      prefix: `${namespace}:svc:rate`,
      timeout: RATE_LIMIT_TIMEOUT_MS,
      ephemeralCache: false,
      analytics: false,
      enableTelemetry: false,
    });
  limiterCache.set(limiterKey, limiter);
  return limiter;
}
