import { type HoldfastError, invalid } from "../errors.ts";
import {
  detectPlatform,
  hasProcess,
  type Platform,
  processEnv,
  readVariable,
  variableNames,
} from "../platform.ts";
import { isHttpUrl, UPSTASH_VARIABLES } from "./env-vars.ts";

const HOW_TO_SET: Readonly<Record<Platform, string>> = {
  workers: "Set secrets with `npx wrangler secret put NAME`, or in .dev.vars for `wrangler dev`.",
  vercel:
    "Connect an Upstash database to this environment in the project's Storage tab, which sets KV_REST_API_URL and " +
    "KV_REST_API_TOKEN, and redeploy.",
  lambda: "Set the variables in the function's configuration.",
  deno: "Set the variables in the app's settings, or run deno with --allow-env and --env-file.",
  browser: "Never expose the database token to a browser: use createClient from holdfast/client.",
  next:
    "Set the variables in .env.local or your host's settings, and restart Next.js. " +
    "`npx holdfast-gateway` starts a dev database and prints its variables.",
  other:
    "Set the variables for this process, for example with `node --env-file=.env`. If your framework keeps them out of " +
    "process.env, as SvelteKit does, pass them as the env option. `npx holdfast-gateway` starts a dev database " +
    "and prints its variables.",
};

/** Example `store` functions for wrappers, which are created at module scope where `env` isn't available. */
const STORE_FUNCTIONS: Readonly<Record<string, string>> = {
  cloudflareCron: "(_, env) => durableObjectStore(env.HOLDFAST)",
  idempotent: "(_, env) => durableObjectStore(env.HOLDFAST)",
  idempotency: "(c) => durableObjectStore(c.env.HOLDFAST)",
  lockRoute: "(c) => durableObjectStore(c.env.HOLDFAST)",
};

function durableObjectAdvice(apiName: string): string {
  const store = STORE_FUNCTIONS[apiName];
  const how = store ? `, using a function: { store: ${store} }` : "";
  return `To use a Durable Object, pass durableObjectStore(env.HOLDFAST) as the store option${how}.`;
}

export function notConfigured(problem: string): HoldfastError {
  return invalid(`${problem} ${HOW_TO_SET[detectPlatform()]}`);
}

/**
 * @param apiName - The public function that was called.
 * @param env - Its `env` option, if any.
 */
export function noDatabaseError(apiName: string, env: object | undefined): HoldfastError {
  if (hasObjectBinding(env))
    return invalid(`${apiName} found no database, only a HOLDFAST binding. ${durableObjectAdvice(apiName)}`);
  if (env === undefined && detectPlatform() === "deno" && !hasProcess())
    return invalid(
      `${apiName} found no database: this Deno version has no process.env. Pass Deno.env.toObject() as the env option.`,
    );
  const sentences = [
    `${apiName} found no database: ${UPSTASH_VARIABLES.url} and ${UPSTASH_VARIABLES.token} are not set.`,
    env === undefined &&
      detectPlatform() === "workers" &&
      `Pass the Worker's variables: ${apiName}({ env }). ${durableObjectAdvice(apiName)}`,
    describeOthers(env ?? processEnv()),
  ];
  return notConfigured(sentences.filter(Boolean).join(" "));
}

function hasObjectBinding(env: { readonly HOLDFAST?: unknown } | undefined): boolean {
  try {
    return typeof env?.HOLDFAST === "object";
  } catch {
    // Deno throws without `--allow-env`.
    return false;
  }
}

/** Explains how to use an environment variable that the user may have expected Holdfast to read. */
function describeOthers(variables: object): string | undefined {
  const names = variableNames(variables);
  const addresses = names.filter((name) => /(^|_)(REDIS|KV)_URL$/.test(name));
  const rest =
    names.find((name) => /(REDIS_REST|REST_API)_URL$/i.test(name)) ??
    addresses.find((name) => isHttpUrl(readVariable(variables, name)));
  if (rest === "UPSTASH_REDIS_URL") return `To use ${rest}, also set UPSTASH_REDIS_TOKEN.`;
  if (rest) return `To use ${rest}, pass restStore({ url, token }) as the store option.`;
  if (names.includes("HOLDFAST_URL"))
    return "To use the lock service at HOLDFAST_URL, call createClient from holdfast/client.";
  const [tcp] = addresses;
  // Workers don't keep connections between requests, so a TCP client wouldn't help.
  if (tcp && detectPlatform() !== "workers")
    return `To use ${tcp}, pass ioredisStore(client) or nodeRedisStore(client) from holdfast/redis as the store option.`;
  return undefined;
}
