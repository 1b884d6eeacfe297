import type { Once } from "holdfast/once";

/**
 * Refreshes a session once for all concurrent requests from one device. Every caller gets the new tokens, and sets the
 * cookie on its own response. Call it before you create a client that refreshes an expired session automatically.
 *
 * @param exchange - Your request to the provider. It must throw if the provider rejects the token.
 */
export async function refreshSession<Tokens>(
  once: Once,
  refreshToken: string | undefined,
  exchange: (token: string) => Promise<Tokens>,
) {
  if (!refreshToken) throw new Error("The request has no session.");
  // Hash the token, because keys appear in errors and on the dashboard.
  const digest = await crypto.subtle.digest("SHA-256", new TextEncoder().encode(refreshToken));
  const hash = Array.from(new Uint8Array(digest), (byte) => byte.toString(16).padStart(2, "0")).join("");
  const { result } = await once(`session:${hash}`, () => exchange(refreshToken), {
    // This covers requests that were already sent with the old cookie. Keep it short, because anyone with the old token
    // can get the new ones until it ends.
    keepForMs: 30_000,
    // A refresh that takes longer than this loses its result, which can log the user out.
    lockAtMostForMs: 600_000,
    shareFailure: true,
  });
  return result;
}
