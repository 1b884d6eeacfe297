import { type HoldfastError, invalid } from "../errors.ts";
import { parseUrl } from "../parse-url.ts";
import { isWorkerd } from "../request-scope.ts";

/** Matches a value pasted with its quotes or environment variable name. */
const EXTRA_TEXT_PATTERN = /^(["'`]|[A-Z_]+_[A-Z]+=)/;

function extraTextError(name: "url" | "token", variable: string): HoldfastError {
  return invalid(
    `restStore: ${name} must be the value alone, without quotes, spaces, or a variable name; check ${variable}.`,
  );
}

/** Matches Upstash URLs. Upstash always supports TLS, and its endpoint URLs never have a path. */
export const UPSTASH_URL_PATTERN: RegExp =
  /^https?:\/\/([^/]+\.)?(upstash\.(com|io)|kv\.vercel-storage\.com)\.?(:\d+)?\//i;

/** @throws HoldfastError `invalid-argument` for an invalid REST endpoint URL. */
export function checkUrl(text: string, variable: string): string {
  if (EXTRA_TEXT_PATTERN.test(text)) throw extraTextError("url", variable);
  if (isTcpUrl(text)) throw tcpUrlError(text, variable);
  const url = parseUrl(text);
  if (!url || !/^https?:$/.test(url.protocol))
    throw invalid(`restStore: url must start with https://; check ${variable}.`);
  const hasUpstashPath = UPSTASH_URL_PATTERN.test(url.href) && url.pathname !== "/";
  if (hasUpstashPath || url.username || url.password || url.search || url.hash)
    throw invalid(
      "restStore: url must be the host alone, without a path, query or password; pass the token as `token`.",
    );
  checkEncrypted("restStore", url.href);
  return url.href;
}

export function isTcpUrl(text: string): boolean {
  return /^(redis|valkey)s?:\/\//i.test(text);
}

/** A TCP URL contains a password, so the error shows at most the host. */
function tcpUrlError(text: string, variable: string): HoldfastError {
  const [scheme] = text.split("//");
  const problem = `restStore: url must start with https://, but ${scheme}// is an address for TCP.`;
  const [, upstashHost] = /[@/]([\w-]+\.upstash\.io)(?::\d+)?\/?$/i.exec(text) ?? [];
  if (upstashHost)
    return invalid(
      `${problem} Set ${variable} to https://${upstashHost}, its REST URL, and use the REST token.`,
    );
  const fallbackAdvice = isWorkerd()
    ? "Workers can't keep connections between requests, so they need an Upstash-compatible REST API."
    : "If there isn't one, use ioredis or node-redis and pass ioredisStore(client) or nodeRedisStore(client) " +
      'from holdfast/redis as the "store" option.';
  return invalid(`${problem} Set ${variable} to the database's REST URL. ${fallbackAdvice}`);
}

/**
 * Rejects `http:` Upstash URLs.
 *
 * @throws HoldfastError `invalid-argument` for a URL that would send the token unencrypted over the internet.
 */
export function checkEncrypted(apiName: string, url: string): void {
  if (/^http:/i.test(url) && UPSTASH_URL_PATTERN.test(`${url}/`))
    throw invalid(`${apiName}: url must start with https://, since http:// sends the token unencrypted.`);
}

/** @throws HoldfastError `invalid-argument` for a malformed bearer token. */
export function checkToken(text: string, variable: string): string {
  if (EXTRA_TEXT_PATTERN.test(text) || /[^!-~]/.test(text)) throw extraTextError("token", variable);
  return text;
}
