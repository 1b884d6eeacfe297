import { sameDigest, sha256 } from "../../core/digest.ts";
import { readVariable } from "../../core/platform.ts";

/**
 * Checks whether a request has `Authorization: Bearer` with this secret, as Vercel sends its `CRON_SECRET`. Compares in
 * constant time. Without a secret, every request is refused.
 *
 * @param secret - Use at least 16 characters.
 * @example
 * ```ts
 * if (!(await carriesSecret(request, process.env.CRON_SECRET))) return new Response("unauthorized", { status: 401 });
 * ```
 */
export async function carriesSecret(request: Request, secret: string | undefined): Promise<boolean> {
  return hasBearerToken(request.headers, secret);
}

/** `carriesSecret` for the headers of any framework's request. */
async function hasBearerToken(headers: Headers, secret: string | undefined): Promise<boolean> {
  const received = /^bearer +(.+)$/i.exec(headers.get("authorization") ?? "")?.[1];
  // If the variable is not set, refuse everybody instead of accepting an empty secret.
  if (!secret || received === undefined) return false;
  // Digests have equal length, and the position of a difference reveals nothing about the secret.
  const [mine, theirs] = await Promise.all([sha256(secret), sha256(received)]);
  return sameDigest(mine, theirs);
}

/**
 * Returns the forms of `CRON_SECRET` in the first of these places that has it, or none if it is not set. If it was
 * pasted with its quotes, Vercel sends it with them, and a shell that reads the same line sends it without.
 */
export function readSecrets(places: readonly object[]): string[] {
  for (const variables of places) {
    const meant = readVariable(variables, "CRON_SECRET");
    if (!meant) continue;
    const { CRON_SECRET: stored } = variables as { readonly CRON_SECRET?: unknown };
    return typeof stored === "string" && stored.trim() !== meant ? [meant, stored.trim()] : [meant];
  }
  return [];
}

export async function hasSecret(headers: Headers, secrets: readonly string[]): Promise<boolean> {
  const matches = await Promise.all(secrets.map((secret) => hasBearerToken(headers, secret)));
  return matches.includes(true);
}
