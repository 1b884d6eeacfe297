import type { Clock } from "../core/index.ts";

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
}

/** Accepts the characters of bearer tokens (RFC 6750 §2.1), and further ones that some services use. */
export function isToken(value: unknown): value is string {
  return typeof value === "string" && /^[\x21-\x7e]+$/.test(value);
}

export function fixedToken(token: string): Tokens {
  return { current: token, get: async () => token, refuse: () => false };
}

/** How long before the expiry a new token is fetched, or in the last quarter of its lifetime if that is later. */
const EARLY_MS = 30_000;

/** Once for all requests that need a token. A provider that does not answer within `timeoutMs` is called again. */
export function providedToken(getToken: GetToken, clock: Clock, timeoutMs: number): Tokens {
  let token: string | undefined;
  /** By the wall clock. Infinite for a token without an expiry time. */
  let refreshAt = Number.POSITIVE_INFINITY;
  let endsAt = Number.POSITIVE_INFINITY;
  let pending: Promise<string> | undefined;
  let pendingSince = 0;

  async function fetchToken(refresh: boolean): Promise<string> {
    const newToken = await getToken({ refresh });
    if (!isToken(newToken)) throw new TypeError("no token");
    const now = clock.wall();
    const end = readExpiry(newToken);
    token = newToken;
    // If a new token seems to have expired, the local clock is wrong. Let the service decide.
    endsAt = end > now ? end : Number.POSITIVE_INFINITY;
    refreshAt = endsAt - Math.min(EARLY_MS, (endsAt - now) / 4);
    return newToken;
  }

  return {
    get current() {
      return token;
    },
    async get() {
      const now = clock.wall();
      if (token !== undefined && now < refreshAt) return token;
      // A provider that hangs must not block later requests.
      if (pending === undefined || clock.now() - pendingSince > timeoutMs) {
        pendingSince = clock.now();
        const request = fetchToken(token !== undefined || endsAt === 0).finally(() => {
          if (pending === request) pending = undefined;
        });
        pending = request;
      }
      if (token === undefined || now >= endsAt) return pending;
      // Use the old token while it is valid, since the provider may be slow, or fail.
      pending.catch(() => {});
      return token;
    },
    refuse(refused) {
      if (refused === token) {
        token = undefined;
        endsAt = 0;
      }
      return true;
    },
  };
}

/** In ms since the epoch. Without verification, since it only determines when to fetch the next token. */
function readExpiry(token: string): number {
  try {
    const payload = (token.split(".")[1] ?? "").replaceAll("-", "+").replaceAll("_", "/");
    const { exp } = JSON.parse(atob(payload)) as { exp?: unknown };
    if (typeof exp === "number" && Number.isFinite(exp)) return exp * 1000;
  } catch {}
  return Number.POSITIVE_INFINITY;
}
