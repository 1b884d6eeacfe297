import { type HoldfastError, invalid } from "../errors.ts";
import { parseUrl } from "../parse-url.ts";
import { isWorkerd } from "../request-scope.ts";

/** Matches a value pasted with its quotes or environment variable name. */
const QUOTED_OR_PREFIXED_PATTERN = /^(["'`]|[A-Z_]+_[A-Z]+=)/;

function quotedOrPrefixedError(name: "url" | "token", variableName: string): HoldfastError {
  return invalid(
    `restStore: ${name} must be the value alone, without quotes, spaces, or a variable name; check ${variableName}.`,
  );
}

/** Matches Upstash URLs. Upstash always supports TLS, and its endpoint URLs never have a path. */
export const UPSTASH_URL_PATTERN: RegExp =
  /^https?:\/\/([^/]+\.)?(upstash\.(com|io)|kv\.vercel-storage\.com)\.?(:\d+)?\//i;

/** @throws HoldfastError `invalid-argument` for an invalid REST endpoint URL. */
export function checkUrl(urlText: string, variableName: string): string {
  if (QUOTED_OR_PREFIXED_PATTERN.test(urlText)) throw quotedOrPrefixedError("url", variableName);
  if (isTcpUrl(urlText)) throw tcpUrlError(urlText, variableName);
  const url = parseUrl(urlText);
  if (!url || !/^https?:$/.test(url.protocol))
    throw invalid(`restStore: url must start with https://; check ${variableName}.`);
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
function tcpUrlError(urlText: string, variableName: string): HoldfastError {
  const [scheme] = urlText.split("//");
  const problemMessage = `restStore: url must start with https://, but ${scheme}// is an address for TCP.`;
  const [, upstashHost] = /[@/]([\w-]+\.upstash\.io)(?::\d+)?\/?$/i.exec(urlText) ?? [];
  if (upstashHost)
    return invalid(
      `${problemMessage} Set ${variableName} to https://${upstashHost}, its REST URL, and use the REST token.`,
    );
  const fallbackAdvice = isWorkerd()
    ? "Workers can't keep connections between requests, so they need an Upstash-compatible REST API."
    : "If there isn't one, use ioredis or node-redis and pass ioredisStore(client) or nodeRedisStore(client) " +
      'from holdfast/redis as the "store" option.';
  return invalid(`${problemMessage} Set ${variableName} to the database's REST URL. ${fallbackAdvice}`);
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
export function checkToken(tokenText: string, variableName: string): string {
  if (QUOTED_OR_PREFIXED_PATTERN.test(tokenText) || /[^!-~]/.test(tokenText))
    throw quotedOrPrefixedError("token", variableName);
  return tokenText;
}
