import { readConnectionFile } from "./connection-file.ts";
import { EXIT, Failure } from "./failure.ts";

export type Environment = Readonly<Record<string, string | undefined>>;

/** The names of our settings. */
const OURS = /^(?:HOLDFAST|UPSTASH_REDIS_REST|KV_REST_API)_[A-Z_]+$/;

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
  if (CONNECTION.some((name) => env[name])) return env;
  throw new Failure(
    EXIT.config,
    `--connection: ${JSON.stringify(file)} contains no connection. Add lines such as UPSTASH_REDIS_REST_URL=https://… and UPSTASH_REDIS_REST_TOKEN=…`,
  );
}

function settings(env: Environment): Record<string, string> {
  return Object.fromEntries(
    Object.entries(env)
      // A shell or docker that has read a file may have kept its byte-order mark before the first name.
      .map(([name, value = ""]) => [bare(name), value] as const)
      .map(([name, value]) => [name, OURS.test(name) ? setting(name, value) : value] as const)
      .filter(([, value]) => value !== ""),
  );
}

const CONNECTION = [
  "HOLDFAST_URL",
  "HOLDFAST_API_KEY",
  "UPSTASH_REDIS_REST_URL",
  "UPSTASH_REDIS_REST_TOKEN",
  "HOLDFAST_REDIS_URL",
  "KV_REST_API_URL",
  "KV_REST_API_TOKEN",
] as const;

const QUOTES = [`""`, `''`, "``", "“”", "„“", "”“", "‘’", "«»"];
/** Blanks, line ends and invisible characters at the start or end. */
const AROUND = /^[\s\p{Cf}]+|[\s\p{Cf}]+$/gu;

/** Removes blanks, line ends and invisible characters at the start and end. */
function bare(text: string): string {
  return text.replaceAll(AROUND, "");
}

/**
 * Returns the intended value of a setting, without what editors, shells, `docker --env-file` and copying may add to it.
 *
 * @throws Failure that names an invalid character, but not the value, which is secret.
 */
function setting(name: string, value: string): string {
  let text = bare(value);
  if (
    QUOTES.some(([open = "", close = ""]) => text.length > 1 && text.startsWith(open) && text.endsWith(close))
  )
    text = bare(text.slice(1, -1));
  if (!(CONNECTION as readonly string[]).includes(name)) return text;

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
