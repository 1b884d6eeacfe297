import { isWorkerd } from "./request-scope.ts";

/** The platforms on which variables are set in different ways. */
export type Platform = "workers" | "vercel" | "lambda" | "deno" | "browser" | "other";

interface Globals {
  readonly process?: { readonly env?: object };
  readonly Deno?: unknown;
  readonly document?: unknown;
}

/** The variables of this process. Empty in a browser, and in a Worker without `nodejs_compat`. */
export function processVariables(): object {
  const { process } = globalThis as Globals;
  return process?.env ?? {};
}

/** Returns the text of a variable without the blanks around it, or "" if it is not set. */
export function readVariable(variables: object, name: string): string {
  try {
    const value = (variables as Record<string, unknown>)[name];
    return typeof value === "string" ? value.trim() : "";
  } catch {
    // Deno throws without `--allow-env`. The advice for a missing variable names that flag.
    return "";
  }
}

/** Where this code runs, as far as its globals and variables tell. */
export function detectPlatform(): Platform {
  const { process, Deno, document } = globalThis as Globals;
  if (isWorkerd()) return "workers";
  if (Deno !== undefined) return "deno";
  // Vercel's functions have the variables of Lambda as well.
  if (readVariable(processVariables(), "VERCEL")) return "vercel";
  if (readVariable(processVariables(), "AWS_LAMBDA_FUNCTION_NAME")) return "lambda";
  return document !== undefined && process === undefined ? "browser" : "other";
}
