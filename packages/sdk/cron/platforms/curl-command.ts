import { shellQuote } from "./failed-run-advice.ts";
import { withoutSecret } from "./verify-cron-secret.ts";

export const EXTRA_RUN_HEADER = "holdfast-extra-run";

/** The part of a request that a command repeats. */
export interface RepeatedRequest {
  readonly url: string;
  readonly method?: string | undefined;
  readonly headers: Headers;
}

/** Matches the name of a query parameter that may hold a credential. */
const CREDENTIAL_PATTERN = /secret|token|key|pass|pwd|auth|sig|credential|jwt|code/i;

export function readExtraRunHeader(headers: Headers): string | undefined {
  const value = headers.get(EXTRA_RUN_HEADER);
  if (value === null) return undefined;
  // Most runtimes read a header's UTF-8 as Latin-1. The logged command would then send another name.
  if (/[\u0100-\uffff]/.test(value)) return value;
  try {
    return new TextDecoder("utf-8", { fatal: true }).decode(
      Uint8Array.from(value, (char) => char.charCodeAt(0)),
    );
  } catch {
    return value;
  }
}

export function headerArgument(name: string, value: string): string {
  return `-H ${shellQuote(`${name}: ${value}`)}`;
}

/** Returns a command that calls the request's URL, indented on a line of its own. It contains no credentials. */
export function formatCurl(
  { url, method = "GET" }: RepeatedRequest,
  secrets: readonly string[],
  quotedArguments: readonly string[],
): string {
  return [
    "\n  curl",
    ...(method === "GET" ? [] : ["-X", /^[A-Z]+$/.test(method) ? method : shellQuote(method)]),
    // Otherwise, curl expands brackets and braces into multiple URLs.
    ...(/[[\]{}]/.test(url) ? ["--globoff"] : []),
    quoteUrl(new URL(url), secrets),
    '-H "authorization: Bearer $CRON_SECRET"',
    ...quotedArguments,
  ].join(" ");
}

/**
 * Credentials become variables that the shell requires. A placeholder could be sent unchanged, and on Vercel, another
 * query is another run.
 */
function quoteUrl({ origin, pathname, search }: URL, secrets: readonly string[]): string {
  // A parsed URL has no line breaks, so they can delimit the variables' names.
  const query = withoutSecret(search, secrets).replace(
    /(^\?|&)([^=&]+)=[^&]+/g,
    (parameter, separator, name) =>
      CREDENTIAL_PATTERN.test(name)
        ? `${separator}${name}=\nQUERY_${name.toUpperCase().replace(/\W/g, "_")}\n`
        : parameter,
  );
  const hideSecrets = (text: string) =>
    secrets.reduce((hiddenText, secret) => hiddenText.replaceAll(secret, "\nCRON_SECRET\n"), text);
  return (origin + hideSecrets(pathname + query))
    .split("\n")
    .map((part, i) => (i % 2 === 1 ? `"\${${part}:?}"` : part && shellQuote(part)))
    .join("");
}

/** Returns the URL that the caller used, which a proxy or Node's `req.url` hides. */
export function findPublicUrl({ url, headers }: RepeatedRequest): string {
  const { protocol, host, pathname, search } = new URL(url);
  const readHeader = (name: string) => headers.get(name)?.split(",")[0]?.trim();
  const publicHost = readHeader("x-forwarded-host") || readHeader("host") || host;
  const scheme = readHeader("x-forwarded-proto") === "https" ? "https:" : protocol;
  try {
    return new URL(`${scheme}//${publicHost}`).origin + pathname + search;
  } catch {
    return url;
  }
}
