import { invalid } from "../errors.ts";
import { isNamespace, NAMESPACE_FORMAT_TEXT } from "../lock-names-and-keys.ts";
import { readVariable, variableNames } from "../platform-and-env.ts";

// Resolves the database and namespace from environment variables. The SDK, CLI, and service share this code because
// processes that disagreed on either could hold the same lock concurrently.

/** A URL and token, or the names of their environment variables. */
export interface Credentials {
  readonly url: string;
  readonly token: string;
}

export interface EnvCredentials extends Credentials {
  readonly names: Credentials;
}

export const UPSTASH_VARIABLES: Credentials = {
  url: "UPSTASH_REDIS_REST_URL",
  token: "UPSTASH_REDIS_REST_TOKEN",
};
const VERCEL_VARIABLES: Credentials = { url: "KV_REST_API_URL", token: "KV_REST_API_TOKEN" };
const UPSTASH_SHORT_NAMED_VARIABLES: Credentials = { url: "UPSTASH_REDIS_URL", token: "UPSTASH_REDIS_TOKEN" };

/**
 * Finds the database by checking these pairs of environment variables in order: Upstash's pair, Vercel's pair, Vercel's
 * pair with a prefix, and Upstash's pair without `REST` in the names. The URL and token always come from the same pair,
 * since two pairs may belong to different databases.
 *
 * @throws HoldfastError `invalid-argument` if a pair is incomplete, multiple prefixed databases exist, or a database
 * found through a fallback differs from `HOLDFAST_REDIS_URL`.
 */
export function findDatabase(env: object): EnvCredentials | undefined {
  const upstashCredentials = readCredentialPair(env, UPSTASH_VARIABLES);
  if (upstashCredentials) return upstashCredentials;
  const fallbackCredentials =
    readCredentialPair(env, VERCEL_VARIABLES) ??
    findPrefixedCredentials(env) ??
    findShortNamedCredentials(env);
  // The CLI prefers `HOLDFAST_REDIS_URL` over these fallbacks, so both must point to the same database. Comparing hosts
  // works because Upstash serves TCP and REST from the same host.
  const tcpUrl = readVariable(env, "HOLDFAST_REDIS_URL");
  if (fallbackCredentials && tcpUrl && hostOf(tcpUrl) !== hostOf(fallbackCredentials.url))
    throw invalid(
      `HOLDFAST_REDIS_URL and ${fallbackCredentials.names.url} point to different hosts, so this app and the CLI wouldn't ` +
        "share locks. Remove HOLDFAST_REDIS_URL, or connect to that Redis with the store option.",
    );
  return fallbackCredentials;
}

function hostOf(url: string): string | undefined {
  try {
    return new URL(url).hostname.toLowerCase();
  } catch {
    return undefined;
  }
}

/** Vercel prompts for a prefix when a user connects a database to a project. */
function findPrefixedCredentials(env: object): EnvCredentials | undefined {
  const urlVariables = variableNames(env).filter((name) => name.endsWith(`_${VERCEL_VARIABLES.url}`));
  const [url, ...otherUrlVariables] = urlVariables;
  if (url === undefined) return undefined;
  if (otherUrlVariables.length > 0)
    throw invalid(
      `${urlVariables.sort().join(" and ")} each specify a database. Set ${UPSTASH_VARIABLES.url} and ` +
        `${UPSTASH_VARIABLES.token} to the one Holdfast should use.`,
    );
  return readCredentialPair(env, { url, token: url.replace(/URL$/, "TOKEN") });
}

/** Reads `UPSTASH_REDIS_URL` only if it's an HTTP URL with a token, because many apps store a TCP URL there. */
export function findShortNamedCredentials(env: object): EnvCredentials | undefined {
  const url = readVariable(env, UPSTASH_SHORT_NAMED_VARIABLES.url);
  const token = readVariable(env, UPSTASH_SHORT_NAMED_VARIABLES.token);
  return isHttpUrl(url) && token ? { url, token, names: UPSTASH_SHORT_NAMED_VARIABLES } : undefined;
}

export function isHttpUrl(text: string): boolean {
  return /^https?:/i.test(text);
}

/**
 * Reads two variables that must be set together.
 *
 * @throws HoldfastError `invalid-argument` if only one is set.
 */
export function readCredentialPair(env: object, names: Credentials): EnvCredentials | undefined {
  const url = readVariable(env, names.url);
  const token = readVariable(env, names.token);
  if (url && token) return { url, token, names };
  if (!url && !token) return undefined;
  const [presentVariable, missingVariable] = url ? [names.url, names.token] : [names.token, names.url];
  throw invalid(`${presentVariable} is set, but ${missingVariable} is not. Set both.`);
}

export const NAMESPACE_VARIABLE = "HOLDFAST_NAMESPACE";
export const DEFAULT_NAMESPACE = "holdfast";

/** Returns the unvalidated namespace variable, or "" if unset. */
export function readNamespaceVariable(env: object): string {
  // A Worker's `vars` are JSON, so a namespace such as 2027 may arrive as a number.
  return readVariable(env, NAMESPACE_VARIABLE, true);
}

/** @throws HoldfastError `invalid-argument` if the variable isn't a valid namespace. */
export function readNamespace(env: object): string {
  const namespace = readNamespaceVariable(env) || DEFAULT_NAMESPACE;
  if (!isNamespace(namespace)) throw invalid(`${NAMESPACE_VARIABLE} must be ${NAMESPACE_FORMAT_TEXT}`);
  return namespace;
}
