import { isWorkerd } from "./request-scope.ts";

/** The platforms on which variables are set in different ways. */
export type Platform = "workers" | "vercel" | "lambda" | "deno" | "browser" | "next" | "other";

interface Globals {
  readonly process?: { readonly env?: object };
  readonly Deno?: unknown;
  readonly document?: unknown;
}

/** False in Deno 1, which Supabase runs with `deno_version = 1`. */
export function hasProcess(): boolean {
  return (globalThis as Globals).process !== undefined;
}

/** The variables of this process. Empty in a browser, and in a Worker without `nodejs_compat`. */
export function processVariables(): object {
  const { process } = globalThis as Globals;
  return process?.env ?? {};
}

/**
 * Returns the value of a variable as its author meant it, or "" if it is not set. That is without the blanks, quotes and
 * invisible characters that editors, shells, `docker --env-file` and copying leave around it.
 *
 * @param acceptsNumber - Whether a number counts as its digits. Otherwise only a text counts as set.
 */
export function readVariable(variables: object, name: string, acceptsNumber = false): string {
  try {
    const all = variables as Record<string, unknown>;
    // What has read a file may have kept its byte-order mark before the first name.
    const value = all[name] || all[`\uFEFF${name}`];
    if (typeof value === "number" && acceptsNumber) return String(value);
    return typeof value === "string" ? unquote(bare(value)) : "";
  } catch {
    // Deno throws without `--allow-env`. The advice for a missing variable names that flag.
    return "";
  }
}

/** The names of the variables that are set. */
export function variableNames(variables: object): string[] {
  try {
    return Object.keys(variables)
      .map(bare)
      .filter((name) => readVariable(variables, name) !== "");
  } catch {
    // Deno throws unless it may read all variables.
    return [];
  }
}

/** Removes blanks, line ends and invisible characters at the start and end. */
function bare(text: string): string {
  // Compiling a pattern with Unicode properties takes a noticeable part of a Worker's CPU time.
  if (!/[^!-~]/.test(text)) return text;
  return text.replace(/^[\s\p{Cf}]+|[\s\p{Cf}]+$/gu, "");
}

const QUOTES = [`""`, "''", "``", "“”", "„“", "”“", "‘’", "«»"];

function unquote(text: string): string {
  const isQuoted = text.length > 1 && QUOTES.includes(`${text[0]}${text.at(-1)}`);
  return isQuoted ? bare(text.slice(1, -1)) : text;
}

/** Where this code runs, as far as its globals and variables tell. */
export function detectPlatform(): Platform {
  const { process, Deno, document } = globalThis as Globals;
  if (isWorkerd()) return "workers";
  if (Deno !== undefined) return "deno";
  // Vercel's functions have the variables of Lambda as well.
  if (readVariable(processVariables(), "VERCEL")) return "vercel";
  if (readVariable(processVariables(), "AWS_LAMBDA_FUNCTION_NAME")) return "lambda";
  if (readVariable(processVariables(), "NEXT_RUNTIME")) return "next";
  return document !== undefined && process === undefined ? "browser" : "other";
}
