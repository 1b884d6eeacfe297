import type { Clock } from "../../core/index.ts";

/**
 * Returns the token for requests. Don't return a cached token when `refresh` is true, because the last one was rejected
 * or expires soon.
 */
export type GetToken = (options: { readonly refresh: boolean }) => string | Promise<string>;

export interface TokenSource {
  /** The latest token, unless the service rejected it. */
  readonly current: string | undefined;
  /** Rejects with the provider's error. */
  get(): Promise<string>;
  /** Returns whether another token can be fetched. */
  invalidate(token: string): boolean;
  /**
   * Fetches a new token, which may have more permissions, while the current one stays in use. Resolves to true on
   * success.
   */
  replace(): Promise<boolean>;
  /** Stops fetching tokens, because `getToken` may now return another user's token. */
  stop(): void;
}

/** Accepts bearer token characters (RFC 6750 §2.1), plus others that some services use. */
export function isToken(value: unknown): value is string {
  return typeof value === "string" && /^[\x21-\x7e]+$/.test(value);
}

export function fixedToken(token: string): TokenSource {
  return {
    current: token,
    get: async () => token,
    invalidate: () => false,
    replace: async () => false,
    stop() {},
  };
}

/**
 * Tokens are refreshed this long before expiration, or halfway through their lifetime if that's later. The margin is
 * for a blocked or closing page, which can't fetch a new token and needs the current one to still be valid.
 */
const REFRESH_MARGIN_MS = 300_000;

/**
 * Concurrent requests share one pending `getToken` call. Once that call has taken longer than `timeoutMs`, the next
 * request starts a new one.
 */
export function tokenFromProvider(getToken: GetToken, clock: Clock, timeoutMs: number): TokenSource {
  let token: string | undefined;
  /** Wall-clock time. Infinity if the token doesn't expire. */
  let refreshAt = Number.POSITIVE_INFINITY;
  let tokenExpiresAt = Number.POSITIVE_INFINITY;
  let pendingFetch: Promise<string> | undefined;
  let fetchStartedAt = 0;
  let isStopped = false;

  async function fetchToken(refresh: boolean): Promise<string> {
    if (isStopped) throw new TypeError("no more tokens");
    const newToken = await getToken({ refresh });
    if (!isToken(newToken)) throw new TypeError("no token");
    const now = clock.wall();
    const { expiresAt, lifetimeMs } = readJwtExpiry(newToken);
    token = newToken;
    // Normally, the token ends at `expiresAt`. If that's already past or more than a full lifetime away, the local
    // clock is wrong, so count the lifetime from now.
    tokenExpiresAt = expiresAt > now ? Math.min(expiresAt, now + lifetimeMs) : now + lifetimeMs;
    refreshAt = tokenExpiresAt - Math.min(REFRESH_MARGIN_MS, (tokenExpiresAt - now) / 2);
    return newToken;
  }

  function fetchTokenDeduplicated(): Promise<string> {
    // A hung provider must not block later requests.
    if (pendingFetch === undefined || clock.now() - fetchStartedAt > timeoutMs) {
      fetchStartedAt = clock.now();
      const tokenPromise = fetchToken(token !== undefined || tokenExpiresAt === 0).finally(() => {
        if (pendingFetch === tokenPromise) pendingFetch = undefined;
      });
      pendingFetch = tokenPromise;
    }
    return pendingFetch;
  }

  return {
    get current() {
      return token;
    },
    async get() {
      const now = clock.wall();
      if (token !== undefined && now < refreshAt) return token;
      const nextTokenPromise = fetchTokenDeduplicated();
      if (token === undefined || now >= tokenExpiresAt) return nextTokenPromise;
      // Use the old token while it is valid, since the provider may be slow, or fail.
      nextTokenPromise.catch(() => {});
      return token;
    },
    invalidate(rejectedToken) {
      if (rejectedToken === token) {
        token = undefined;
        tokenExpiresAt = 0;
      }
      return true;
    },
    replace: () =>
      fetchTokenDeduplicated().then(
        () => true,
        () => false,
      ),
    stop() {
      isStopped = true;
    },
  };
}

const CHECK_INTERVAL_MS = 2000;

/**
 * Keeps the token fresh while the page has anything to release, even if it isn't sending requests. A closing page needs
 * a token to release its locks and has no time to fetch one. Call the returned function whenever `isTokenNeeded` may
 * have become true.
 */
export function tokenRefresher(tokens: TokenSource, clock: Clock, isTokenNeeded: () => boolean): () => void {
  let isRefreshScheduled = false;
  function scheduleRefresh(): void {
    if (isRefreshScheduled) return;
    isRefreshScheduled = true;
    clock.setTimeout(() => {
      isRefreshScheduled = false;
      if (!isTokenNeeded()) return;
      tokens.get().catch(() => {});
      scheduleRefresh();
    }, CHECK_INTERVAL_MS);
  }
  return scheduleRefresh;
}

/**
 * Reads a JWT's expiration and lifetime in milliseconds (Infinity if unknown). The JWT isn't verified, because these
 * values only schedule the next refresh.
 */
function readJwtExpiry(token: string): { readonly expiresAt: number; readonly lifetimeMs: number } {
  const UNKNOWN_EXPIRY = Number.POSITIVE_INFINITY;
  try {
    const payload = (token.split(".")[1] ?? "").replaceAll("-", "+").replaceAll("_", "/");
    const { exp, iat } = JSON.parse(atob(payload)) as { exp?: unknown; iat?: unknown };
    if (typeof exp === "number") {
      const lifetimeMs = typeof iat === "number" && iat < exp ? (exp - iat) * 1000 : UNKNOWN_EXPIRY;
      return { expiresAt: exp * 1000, lifetimeMs };
    }
  } catch {}
  return { expiresAt: UNKNOWN_EXPIRY, lifetimeMs: UNKNOWN_EXPIRY };
}
