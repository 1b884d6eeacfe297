import { systemClock } from "@holdfast/sdk";
import { atMost, explained, findRefusalReason } from "@holdfast/sdk/internal";
import { OPTION_NAMES } from "../options/options.ts";
import { misconfigured, Problem } from "../problem.ts";

/**
 * Newer versions may add fields, which are ignored and kept. If this version must not read the object, its `version` is
 * greater than 1. Without one, it is 1.
 */
export function parseStored(text: unknown): Readonly<Record<string, unknown>> | "newer" | undefined {
  if (typeof text !== "string") return undefined;
  try {
    const value: unknown = JSON.parse(text);
    if (typeof value !== "object" || value === null || Array.isArray(value)) return undefined;
    const { version = 1 } = value as { readonly version?: unknown };
    return version === 1 ? (value as Record<string, unknown>) : "newer";
  } catch {
    return undefined;
  }
}

/** The same for objects that can be missing. Those of a newer format are treated like that. */
export function readStored<T extends object>(text: unknown): Partial<T> | undefined {
  const stored = parseStored(text);
  return stored === "newer" ? undefined : (stored as Partial<T> | undefined);
}

/** Returns a field of a stream entry. The database returns names and values alternately. */
export function findField(fields: readonly string[], name: string): string | undefined {
  const at = fields.findIndex((field, i) => i % 2 === 0 && field === name);
  return at < 0 ? undefined : fields[at + 1];
}

/** Returns a 503. The request may succeed with another instance that is up to date. */
export function newerFormat(what: string): Problem {
  return new Problem(
    "newer-format",
    `A newer version of Holdfast has stored ${what}. Retry the request, and upgrade this service.`,
  );
}

const TIMEOUT_MS = 3000;

/** The client's own errors contain the whole command, which may contain secrets, so they are not passed on. */
export async function awaitReply<T>(asked: Promise<T>): Promise<T> {
  const reply = asked.then((value) => ({ value }));
  const inTime = await atMost(systemClock, TIMEOUT_MS, reply, undefined).catch((error) => {
    throw databaseProblem(error);
  });
  if (inTime === undefined) throw new DatabaseUnavailable();
  return inTime.value;
}

export function databaseProblem(error: unknown): Problem {
  if (error instanceof Problem) return error;
  const { name, message } = error instanceof Error ? error : new Error("not an Error");
  if (name !== "UpstashError") return new DatabaseUnavailable();
  if (/^(?:WRONGPASS|NOAUTH|Unauthorized)/i.test(message))
    return misconfigured(`the database does not accept ${OPTION_NAMES.token}.`);
  // Only the words before any value, such as "ERR max requests limit exceeded".
  const [why = ""] = /^[A-Z]+ [A-Za-z ,-]*[A-Za-z](?=[^\w]|$)/.exec(message) ?? [];
  return new Problem("refused", `The database refused a command of this service${why && `: ${why}`}.`, {
    members: { reason: findRefusalReason(message) },
  });
}

/** A request to the database failed or timed out. */
export class DatabaseUnavailable extends Problem {
  readonly explanation: string;

  constructor(explanation = "") {
    super("unavailable", `${explained("The database does not answer", explanation)}.`);
    this.explanation = explanation;
  }
}

/** A command with its arguments. */
export type Command = readonly (string | number)[];
