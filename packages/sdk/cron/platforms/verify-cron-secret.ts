import { readVariable } from "../../core/platform-and-env.ts";
import { sameDigest, sha256 } from "../../core/sha-hashes.ts";

/**
 * Checks whether a request's `Authorization: Bearer` header matches the secret, which is how Vercel sends
 * `CRON_SECRET`. Compares in constant time. Always returns false if there's no secret.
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

async function hasBearerToken(headers: Headers, secret: string | undefined): Promise<boolean> {
  const receivedToken = /^bearer +([^ ].*)$/i.exec(headers.get("authorization") ?? "")?.[1];
  // If the variable isn't set, reject everyone instead of accepting an empty secret.
  if (!secret || receivedToken === undefined) return false;
  // Digests have equal length, and the position where they differ reveals nothing about the secret.
  const [expectedDigest, receivedDigest] = await Promise.all([sha256(secret), sha256(receivedToken)]);
  return sameDigest(expectedDigest, receivedDigest);
}

/**
 * Returns the accepted forms of `CRON_SECRET` from the first place that has it, or none if it's unset. If it was pasted
 * with quotes, Vercel sends the quotes, but a shell reading the same line strips them.
 */
export function readSecrets(envSources: readonly object[]): string[] {
  for (const envSource of envSources) {
    const unquotedSecret = readVariable(envSource, "CRON_SECRET");
    if (!unquotedSecret) continue;
    const { CRON_SECRET: rawSecret } = envSource as { readonly CRON_SECRET?: unknown };
    return typeof rawSecret === "string" && rawSecret.trim() !== unquotedSecret
      ? [unquotedSecret, rawSecret.trim()]
      : [unquotedSecret];
  }
  return [];
}

export async function hasValidSecret(headers: Headers, secrets: readonly string[]): Promise<boolean> {
  const matches = await Promise.all(secrets.map((secret) => hasBearerToken(headers, secret)));
  return matches.includes(true);
}

/**
 * Removes the secret from the query string, where many routes also accept it. The query becomes part of a trigger's
 * name and of logged commands, and the secret belongs in neither.
 */
export function withoutSecret(search: string, secrets: readonly string[]): string {
  const secretSuffixes = secrets
    .flatMap((secret) => [secret, encodeURIComponent(secret)])
    .map((secretVariant) => encodeQueryText(`=${secretVariant}`));
  const parameters = search.slice(1).split("&");
  const query = parameters
    .filter((parameter) => !secretSuffixes.some((suffix) => parameter.endsWith(suffix)))
    .join("&");
  return query && `?${query}`;
}

/** `URL` automatically escapes some query characters, including quotes. */
function encodeQueryText(text: string): string {
  const url = new URL("https://app.example");
  url.search = text;
  return url.search.slice(1);
}
