// Keeps each user's single-use refresh token in Redis, and shares one access token among concurrent callers. If your
// whole app shares one account, pass a constant as `user`. Neither token is encrypted.

import { createLocks } from "holdfast";
import { createOnce } from "holdfast/once";

/** Your request to the provider. Don't cancel it with a `signal`, because it might still rotate the token. */
type Exchange = (
  refreshToken: string,
) => Promise<{ access_token: string; refresh_token?: string | null; expires_in: number }>;

interface Platform {
  /** `process.env`, or a Worker's `env`. */
  env: object;
  /** In a Worker, pass `waitUntil` from `cloudflare:workers`. */
  waitUntil?: (work: Promise<unknown>) => void;
}

// A refresh that takes longer than this loses its result, which can log the user out.
const MAX_REFRESH_MS = 600_000;

/** Call this once per process, outside your handlers. */
export function createTokens(platform: Platform) {
  const once = createOnce(platform);
  const locks = createLocks(platform);

  // The key contains the namespace, so that staging has its own refresh token.
  const namespace = (platform.env as { HOLDFAST_NAMESPACE?: string }).HOLDFAST_NAMESPACE || "holdfast";
  const refreshKey = (user: string) => `crm:${namespace}:refresh-token:${user}`;

  // If Redis stays down or exceeds its quota after an exchange, the new refresh token exists only here, and this
  // process's next refresh uses it. If the process exits first, or another process sends the old token, the user might
  // have to sign in again.
  const rotated = new Map<string, { from: string; to: string }>();

  async function refresh(user: string, exchange: Exchange) {
    let token = { access_token: "", expires_in: 0 };
    const rotate = async (current: string | null) => {
      if (current === null) throw new Error("There is no refresh token. Sign in to the provider first.");
      const backup = rotated.get(user);
      const sent = current === backup?.from ? backup.to : current;
      const { refresh_token, ...rest } = await exchange(sent);
      if (!rest.access_token) throw new Error("The provider sent no token.");
      const next = refresh_token || sent; // Returning null would delete the stored token.
      rotated.set(user, { from: current, to: next });
      token = rest;
      return next;
    };
    await locks.update(refreshKey(user), rotate, { renew: { maxHoldMs: MAX_REFRESH_MS } });
    return token;
  }

  async function accessToken(user: string, exchange: Exchange) {
    const { result } = await once(`token:crm:${user}`, () => refresh(user, exchange), {
      keepForMs: ({ expires_in }) => Math.max(expires_in - 60, expires_in / 2) * 1000,
      lockAtMostForMs: MAX_REFRESH_MS,
      shareFailure: true,
    });
    return result.access_token;
  }

  /** Call this when a user connects an account, and never at startup with a saved token. */
  async function signIn(user: string, refreshToken: string) {
    if (!user || !refreshToken) throw new Error("A user and a refresh token are required.");
    await locks.update(refreshKey(user), () => refreshToken, { waitMs: 60_000 });
    // Forget the previous account's access token. If a refresh is running, wait for it and try again.
    while (!(await once.forget(`token:crm:${user}`)))
      await new Promise((resolve) => setTimeout(resolve, 500));
  }

  /** Await this during shutdown. A plain `close()` gives a refresh only four seconds to finish. */
  async function stop(until = AbortSignal.timeout(25_000)) {
    for (const client of [once, locks]) await client.close({ until }).catch(console.error);
  }

  return { accessToken, signIn, stop };
}
