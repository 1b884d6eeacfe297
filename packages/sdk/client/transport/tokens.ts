import type { Clock } from "../../core/index.ts";

/**
 * Returns the token for requests. With `refresh`, the service has refused the last token or it expires soon, so do not
 * return a cached one.
 */
export type GetToken = (options: { readonly refresh: boolean }) => string | Promise<string>;

export interface Tokens {
  /** The latest token, unless the service has refused it. */
  readonly current: string | undefined;
  /** Returns a valid token. Rejects with the provider's error. */
  get(): Promise<string>;
  /** Call this after the service has refused a token. Returns whether another one can be fetched. */
  refuse(token: string): boolean;
  /** Fetches a new token, which may allow more. The present one stays in use until then. Resolves to whether one came. */
  replace(): Promise<boolean>;
  /** Fetches no further token, since the provider may serve another user by now. */
  stop(): void;
}

/** Accepts the characters of bearer tokens (RFC 6750 §2.1), and further ones that some services use. */
export function isToken(value: unknown): value is string {
  return typeof value === "string" && /^[\x21-\x7e]+$/.test(value);
}

export function fixedToken(token: string): Tokens {
  return {
    current: token,
    get: async () => token,
    refuse: () => false,
    replace: async () => false,
    stop() {},
  };
}

/**
 * How long before the expiry a new token is fetched, or after half of its lifetime if that is later. A page that is
 * blocked by a dialog, or closed, cannot fetch one, and has to do with what is left.
 */
const EARLY_MS = 300_000;

/** Once for all requests that need a token. A provider that does not answer within `timeoutMs` is called again. */
export function providedToken(getToken: GetToken, clock: Clock, timeoutMs: number): Tokens {
  let token: string | undefined;
  /** By the wall clock. Infinite for a token without an expiry time. */
  let refreshAt = Number.POSITIVE_INFINITY;
  let endsAt = Number.POSITIVE_INFINITY;
  let pending: Promise<string> | undefined;
  let pendingSince = 0;
  let isStopped = false;

  async function fetchToken(refresh: boolean): Promise<string> {
    if (isStopped) throw new TypeError("no further token");
    const newToken = await getToken({ refresh });
    if (!isToken(newToken)) throw new TypeError("no token");
    const now = clock.wall();
    const { expiresAt, lifetimeMs } = readTimes(newToken);
    token = newToken;
    // If a new token seems to have expired, or to last longer than its lifetime, the local clock is wrong.
    endsAt = expiresAt > now ? Math.min(expiresAt, now + lifetimeMs) : now + lifetimeMs;
    refreshAt = endsAt - Math.min(EARLY_MS, (endsAt - now) / 2);
    return newToken;
  }

  function fetchShared(): Promise<string> {
    // A provider that hangs must not block later requests.
    if (pending === undefined || clock.now() - pendingSince > timeoutMs) {
      pendingSince = clock.now();
      const request = fetchToken(token !== undefined || endsAt === 0).finally(() => {
        if (pending === request) pending = undefined;
      });
      pending = request;
    }
    return pending;
  }

  return {
    get current() {
      return token;
    },
    async get() {
      const now = clock.wall();
      if (token !== undefined && now < refreshAt) return token;
      const next = fetchShared();
      if (token === undefined || now >= endsAt) return next;
      // Use the old token while it is valid, since the provider may be slow, or fail.
      next.catch(() => {});
      return token;
    },
    refuse(refused) {
      if (refused === token) {
        token = undefined;
        endsAt = 0;
      }
      return true;
    },
    replace: () =>
      fetchShared().then(
        () => true,
        () => false,
      ),
    stop() {
      isStopped = true;
    },
  };
}

/** How often a page checks that its token is fresh. */
const CHECK_MS = 2000;

/**
 * A page that is closed has no time to fetch a token, so it needs a valid one for as long as it has something to release,
 * even if it sends no request meanwhile. Returns a function to call when that may have begun.
 */
export function tokenKeeper(tokens: Tokens, clock: Clock, isNeeded: () => boolean): () => void {
  let isScheduled = false;
  function schedule(): void {
    if (isScheduled) return;
    isScheduled = true;
    clock.setTimeout(() => {
      isScheduled = false;
      if (!isNeeded()) return;
      tokens.get().catch(() => {});
      schedule();
    }, CHECK_MS);
  }
  return schedule;
}

/** In milliseconds; infinite if unknown. Without verification, since they only determine when to fetch the next token. */
function readTimes(token: string): { readonly expiresAt: number; readonly lifetimeMs: number } {
  const unknown = Number.POSITIVE_INFINITY;
  try {
    const payload = (token.split(".")[1] ?? "").replaceAll("-", "+").replaceAll("_", "/");
    const { exp, iat } = JSON.parse(atob(payload)) as { exp?: unknown; iat?: unknown };
    if (typeof exp === "number") {
      const lifetimeMs = typeof iat === "number" && iat < exp ? (exp - iat) * 1000 : unknown;
      return { expiresAt: exp * 1000, lifetimeMs };
    }
  } catch {}
  return { expiresAt: unknown, lifetimeMs: unknown };
}
