import { type HoldfastError, invalid } from "../errors.ts";
import { detectPlatform, type Platform, processVariables, readVariable } from "../platform.ts";

/** A URL and a token, or the names of the variables that have them. */
interface Credentials {
  readonly url: string;
  readonly token: string;
}

export const UPSTASH_VARIABLES: Credentials = {
  url: "UPSTASH_REDIS_REST_URL",
  token: "UPSTASH_REDIS_REST_TOKEN",
};
const VERCEL_VARIABLES: Credentials = { url: "KV_REST_API_URL", token: "KV_REST_API_TOKEN" };

/**
 * Returns the names of the first pair of variables that is in use, and their values. Pairs are never mixed, since they
 * may belong to different databases.
 *
 * @param maker - The public function that was called.
 * @param env - A Worker's `env`. Default: the variables of the process.
 * @throws HoldfastError `invalid-argument` that says what is missing, and how to set it on this platform.
 */
export function findCredentials(
  maker: string,
  env: object | undefined,
): Credentials & { names: Credentials } {
  const variables = env ?? processVariables();
  for (const names of [UPSTASH_VARIABLES, VERCEL_VARIABLES]) {
    const url = readVariable(variables, names.url);
    const token = readVariable(variables, names.token);
    if (url && token) return { url, token, names };
    if (url) throw notConfigured(`${maker}: ${names.url} is set, but ${names.token} is not.`);
    if (token) throw notConfigured(`${maker}: ${names.token} is set, but ${names.url} is not.`);
  }
  const missing = `${maker} found no database: ${UPSTASH_VARIABLES.url} and ${UPSTASH_VARIABLES.token} are not set.`;
  if (env !== undefined || detectPlatform() !== "workers") throw notConfigured(missing);
  throw notConfigured(`${missing} Pass the Worker's variables: ${maker}({ env }).`);
}

const ADVICE: Readonly<Record<Platform, string>> = {
  workers: "Set secrets with `npx wrangler secret put NAME`, and in .dev.vars for `wrangler dev`.",
  vercel:
    "Connect an Upstash database in the project's Storage tab, which sets KV_REST_API_URL and KV_REST_API_TOKEN, and " +
    "deploy again.",
  lambda: "Set the variables in the function's configuration.",
  deno: "Set the variables in the settings of the app, or run deno with --allow-env and --env-file.",
  browser: "A page must not have the database's token: use createClient of holdfast/client.",
  other:
    "Export the variables, or load a file with --env-file=.env. `npx holdfast-gateway` starts a database for " +
    "development and prints them.",
};

/** The error for a missing variable: the problem, and how to set variables on this platform. */
export function notConfigured(problem: string): HoldfastError {
  return invalid(`${problem} ${ADVICE[detectPlatform()]}`);
}
