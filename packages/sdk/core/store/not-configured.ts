import { type HoldfastError, invalid } from "../errors.ts";
import {
  detectPlatform,
  hasProcess,
  type Platform,
  processVariables,
  readVariable,
  variableNames,
} from "../platform.ts";
import { isHttpUrl, UPSTASH_VARIABLES } from "./variables.ts";

const HOW_TO_SET: Readonly<Record<Platform, string>> = {
  workers: "Set secrets with `npx wrangler secret put NAME`, and in .dev.vars for `wrangler dev`.",
  vercel:
    "Connect an Upstash database to this environment in the project's Storage tab, which sets KV_REST_API_URL and " +
    "KV_REST_API_TOKEN, and deploy again.",
  lambda: "Set the variables in the function's configuration.",
  deno: "Set the variables in the settings of the app, or run deno with --allow-env and --env-file.",
  browser: "A page must not have the database's token: use createClient of holdfast/client.",
  next:
    "Put the variables into .env.local, or into the settings of your host, and start Next.js again. " +
    "`npx holdfast-gateway` starts a database for development and prints them.",
  other:
    "Set the variables for this process, for example with `node --env-file=.env`. If your framework keeps them out of " +
    "process.env, as SvelteKit does, pass its variables as the option env. `npx holdfast-gateway` starts a database " +
    "for development and prints them.",
};

/** Example `store` functions for wrappers, which are created at module scope where `env` isn't available. */
const STORE_FUNCTIONS: Readonly<Record<string, string>> = {
  cloudflareCron: "(_, env) => durableObjectStore(env.HOLDFAST)",
  idempotent: "(_, env) => durableObjectStore(env.HOLDFAST)",
  idempotency: "(c) => durableObjectStore(c.env.HOLDFAST)",
  lockRoute: "(c) => durableObjectStore(c.env.HOLDFAST)",
};

function adviseObject(maker: string): string {
  const store = STORE_FUNCTIONS[maker];
  const how = store ? `, from a function: { store: ${store} }` : "";
  return `To use a Durable Object, pass durableObjectStore(env.HOLDFAST) as the option store${how}.`;
}

/** Creates an error for a missing environment variable, with platform-specific setup instructions. */
export function notConfigured(problem: string): HoldfastError {
  return invalid(`${problem} ${HOW_TO_SET[detectPlatform()]}`);
}

/**
 * Creates the error for when the environment specifies no database.
 *
 * @param maker - The public function that was called.
 * @param env - Its `env` option, if any.
 */
export function foundNoDatabase(maker: string, env: object | undefined): HoldfastError {
  if (hasObjectBinding(env))
    return invalid(`${maker} found no database, but the binding HOLDFAST. ${adviseObject(maker)}`);
  if (env === undefined && detectPlatform() === "deno" && !hasProcess())
    return invalid(
      `${maker} found no database, since this Deno has no process.env. Pass Deno.env.toObject() as the option env.`,
    );
  const sentences = [
    `${maker} found no database: ${UPSTASH_VARIABLES.url} and ${UPSTASH_VARIABLES.token} are not set.`,
    env === undefined &&
      detectPlatform() === "workers" &&
      `Pass the Worker's variables: ${maker}({ env }). ${adviseObject(maker)}`,
    describeOthers(env ?? processVariables()),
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
  if (rest === "UPSTASH_REDIS_URL") return `To use the database of ${rest}, also set UPSTASH_REDIS_TOKEN.`;
  if (rest) return `To use the database of ${rest}, pass restStore({ url, token }) as the option store.`;
  if (names.includes("HOLDFAST_URL"))
    return "To use the lock service of HOLDFAST_URL, call createClient of holdfast/client.";
  const [tcp] = addresses;
  // Workers don't keep connections between requests, so a TCP client wouldn't help.
  if (tcp && detectPlatform() !== "workers")
    return `To use the Redis of ${tcp}, pass ioredisStore(client) or nodeRedisStore(client) of holdfast/redis as the option store.`;
  return undefined;
}
