import { type HoldfastError, invalid } from "../errors.ts";
import {
  detectPlatform,
  hasProcessGlobal,
  type Platform,
  processEnv,
  readVariable,
  variableNames,
} from "../platform-and-env.ts";
import { isHttpUrl, UPSTASH_VARIABLES } from "./env-vars.ts";

const SETUP_ADVICE: Readonly<Record<Platform, string>> = {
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
const STORE_FUNCTION_EXAMPLES: Readonly<Record<string, string>> = {
  cloudflareCron: "(_, env) => durableObjectStore(env.HOLDFAST)",
  idempotent: "(_, env) => durableObjectStore(env.HOLDFAST)",
  idempotency: "(c) => durableObjectStore(c.env.HOLDFAST)",
  lockRoute: "(c) => durableObjectStore(c.env.HOLDFAST)",
};

function durableObjectAdvice(apiName: string): string {
  const storeExample = STORE_FUNCTION_EXAMPLES[apiName];
  const exampleHint = storeExample ? `, using a function: { store: ${storeExample} }` : "";
  return `To use a Durable Object, pass durableObjectStore(env.HOLDFAST) as the store option${exampleHint}.`;
}

export function notConfiguredError(problemDescription: string): HoldfastError {
  return invalid(`${problemDescription} ${SETUP_ADVICE[detectPlatform()]}`);
}

/**
 * @param apiName - The public function that was called.
 * @param env - Its `env` option, if any.
 */
export function noDatabaseError(apiName: string, env: object | undefined): HoldfastError {
  if (hasDurableObjectBinding(env))
    return invalid(`${apiName} found no database, only a HOLDFAST binding. ${durableObjectAdvice(apiName)}`);
  if (env === undefined && detectPlatform() === "deno" && !hasProcessGlobal())
    return invalid(
      `${apiName} found no database: this Deno version has no process.env. Pass Deno.env.toObject() as the env option.`,
    );
  const messageSentences = [
    `${apiName} found no database: ${UPSTASH_VARIABLES.url} and ${UPSTASH_VARIABLES.token} are not set.`,
    env === undefined &&
      detectPlatform() === "workers" &&
      `Pass the Worker's variables: ${apiName}({ env }). ${durableObjectAdvice(apiName)}`,
    describeUnusedVariable(env ?? processEnv()),
  ];
  return notConfiguredError(messageSentences.filter(Boolean).join(" "));
}

function hasDurableObjectBinding(env: { readonly HOLDFAST?: unknown } | undefined): boolean {
  try {
    return typeof env?.HOLDFAST === "object";
  } catch {
    // Deno throws without `--allow-env`.
    return false;
  }
}

/** Explains how to use an environment variable that the user may have expected Holdfast to read. */
function describeUnusedVariable(env: object): string | undefined {
  const envNames = variableNames(env);
  const urlVariables = envNames.filter((name) => /(^|_)(REDIS|KV)_URL$/.test(name));
  const restUrlVariable =
    envNames.find((name) => /(REDIS_REST|REST_API)_URL$/i.test(name)) ??
    urlVariables.find((name) => isHttpUrl(readVariable(env, name)));
  if (restUrlVariable === "UPSTASH_REDIS_URL")
    return `To use ${restUrlVariable}, also set UPSTASH_REDIS_TOKEN.`;
  if (restUrlVariable)
    return `To use ${restUrlVariable}, pass restStore({ url, token }) as the store option.`;
  if (envNames.includes("HOLDFAST_URL"))
    return "To use the lock service at HOLDFAST_URL, call createClient from holdfast/client.";
  const [tcpUrlVariable] = urlVariables;
  // Workers don't keep connections between requests, so a TCP client wouldn't help.
  if (tcpUrlVariable && detectPlatform() !== "workers")
    return `To use ${tcpUrlVariable}, pass ioredisStore(client) or nodeRedisStore(client) from holdfast/redis as the store option.`;
  return undefined;
}
