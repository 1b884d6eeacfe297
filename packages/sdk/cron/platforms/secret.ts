import { sameDigest, sha256 } from "../../core/digest.ts";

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
export async function hasBearerToken(headers: Headers, secret: string | undefined): Promise<boolean> {
  const received = /^bearer +(.+)$/i.exec(headers.get("authorization") ?? "")?.[1];
  // If the variable is not set, refuse everybody instead of accepting an empty secret.
  if (!secret || received === undefined) return false;
  // Digests have equal length, and the position of a difference reveals nothing about the secret.
  const [mine, theirs] = await Promise.all([sha256(secret), sha256(received)]);
  return sameDigest(mine, theirs);
}
