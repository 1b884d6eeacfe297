import { findShort, readVariable, UPSTASH_VARIABLES, variableNames } from "@holdfast/sdk/internal";
import { readConnectionFile } from "./connection-file.ts";
import { EXIT, Failure } from "./failure.ts";
import { isDatabaseVariable, isDedicatedDatabaseVariable, isHoldfastVariable } from "./variable-names.ts";

export type Environment = Readonly<Record<string, string | undefined>>;

/** The connection settings that only the CLI reads. */
const CLI_CONNECTION = ["HOLDFAST_URL", "HOLDFAST_API_KEY", "HOLDFAST_REDIS_URL"];
/** Other database variables may belong to something else, so they're only validated once they're chosen. */
const ALWAYS_VALIDATED = [...CLI_CONNECTION, UPSTASH_VARIABLES.url, UPSTASH_VARIABLES.token];

/**
 * Returns the environment, completed by the settings in a file. Non-empty variables of the environment take precedence,
 * as with `node --env-file`. The started command does not get the file's settings.
 *
 * @throws Failure if the file cannot be read, has an invalid line, or contains no connection.
 */
export function environment(file: string | undefined): Environment {
  const set = settings(process.env);
  if (file === undefined) return set;
  const env = { ...settings(readConnectionFile(file)), ...set };
  const isConnection = (name: string) => CLI_CONNECTION.includes(name) || isDedicatedDatabaseVariable(name);
  if (Object.keys(env).some(isConnection) || findShort(env)) return env;
  throw new Failure(
    EXIT.config,
    `--connection: ${JSON.stringify(file)} contains no connection. Add lines such as UPSTASH_REDIS_REST_URL=https://… and UPSTASH_REDIS_REST_TOKEN=…`,
  );
}

function settings(env: Environment): Record<string, string> {
  return Object.fromEntries(variableNames(env).map((name) => [name, setting(env, name)]));
}

/** Returns a variable's value. Our own settings are cleaned up as in the SDK, and others are left unchanged. */
function setting(env: Environment, name: string): string {
  if (!isHoldfastVariable(name) && !isDatabaseVariable(name)) return env[name] ?? "";
  const text = readVariable(env, name);
  return ALWAYS_VALIDATED.includes(name) ? checkConnection(name, text) : text;
}

/**
 * Returns the URL or the token that a variable has.
 *
 * @throws Failure that names an invalid character, but not the value, which is secret.
 */
export function checkConnection(name: string, text: string): string {
  const url = name.endsWith("_URL");
  const odd = (url ? /[\s\p{C}\uFFFD]/u : /[^!-~]/u).exec(text)?.[0] ?? /[;,]$/.exec(text)?.[0];
  if (odd !== undefined)
    throw new Failure(
      EXIT.config,
      `${name} contains ${describeCharacter(odd)}, which is not allowed. Copy the value again.`,
    );
  const [, plain] = /^(http|redis):\/\/[^/]*\.upstash\.io\b/i.exec(text) ?? [];
  if (url && plain)
    throw new Failure(
      EXIT.config,
      `${name} would send the token unencrypted. Begin it with ${plain.toLowerCase()}s://.`,
    );
  return url ? text.replace(/\/+$/, "") : text;
}

function describeCharacter(character: string): string {
  if (character === " ") return "a blank";
  if (character === "\uFFFD") return "a character that is not UTF-8";
  const code = `\\u{${character.codePointAt(0)?.toString(16)}}`;
  return /[\p{Z}\p{C}]/u.test(character) ? `an invisible character (${code})` : `"${character}"`;
}
