import type { Store } from "@holdfast/sdk";
import { findRefusalReason } from "@holdfast/sdk/internal";
import type { Database } from "./database.ts";

/**
 * The result of a check.
 *
 * - `fine`: locks work with it.
 * - `problem`: the database works, but not as locks need it.
 * - `not-allowed`: the token or user lacks the right.
 * - `not-supported`: the server does not support it.
 * - `unknown`: it could not be determined. The text says why.
 * - `not-tried`: it runs only on request.
 */
export type Status = "fine" | "problem" | "not-allowed" | "not-supported" | "unknown" | "not-tried";

/** The effect on locks. `error`: they fail or are unsafe. `warning`: something optional is missing, or slower. */
export type Severity = "none" | "warning" | "error";

export interface Finding {
  readonly status: Status;
  readonly severity: Severity;
  /** A short description of what was found. */
  readonly found: string;
  /** What to do about it. */
  readonly cure?: string;
  /** Values for programs. */
  readonly data?: Readonly<Record<string, string | number | boolean | readonly string[]>>;
}

export function success(found: string, data?: Finding["data"]): Finding {
  return { status: "fine", severity: "none", found, ...(data && { data }) };
}

/** The result if the server works, but not as locks need it. */
export function problem(severity: Severity, found: string, cure: string, data?: Finding["data"]): Finding {
  return { status: "problem", severity, found, cure, ...(data && { data }) };
}

/** Whether the plan or its budget is used up. Upstash may say so with the HTTP status of a wrong token. */
function isUsedUp(error: string): boolean {
  return findRefusalReason(error.replace(/^HTTP \d+: /, "")) === "quota";
}

/** Classifies an error. Servers use different texts, also inside scripts. */
export function classifyRefusal(error: string): "not-allowed" | "not-supported" | "unknown" {
  if (isUsedUp(error)) return "unknown";
  if (/NOPERM|NOAUTH|WRONGPASS|Unauthorized|^HTTP 40[13]|ACL failure|user executing the script/i.test(error))
    return "not-allowed";
  if (/unknown .*command|not (?:available|supported|implemented)|unsupported|no such command/i.test(error))
    return "not-supported";
  return "unknown";
}

/** The result if the server returned an error. The report contains the server's text, and always this `effect`. */
export function refused(
  namespace: string,
  severity: Severity,
  error: string,
  cures: Partial<Record<ReturnType<typeof classifyRefusal>, string>> = {},
  effect = "",
): Finding {
  const status = classifyRefusal(error);
  if (isUsedUp(error))
    return { status, severity, found: error, cure: "Change the plan or raise its budget." };
  const advice = (status === "not-allowed" && missingRight(error, namespace)) || cures[status];
  const cure = [advice, effect].filter(Boolean).join(" ");
  return { status, severity, found: error, ...(cure && { cure }) };
}

/** Whether a refusal is about keys. Redis 7.0 says "one of the keys", and Valkey "a key". */
export function deniesKeys(error: string): boolean {
  return /\b(?:keys|access a key)\b/.test(error);
}

/** The missing right, if the error names it. */
function missingRight(error: string, namespace: string): string | undefined {
  const [, command] = /the '([\w|]+)' command/.exec(error) ?? [];
  if (command) return `Allow the user +${command}.`;
  if (deniesKeys(error)) return `Allow the user "~${namespace}:*", or choose another --namespace.`;
  if (/\bchannels?\b/.test(error))
    return `Allow the user "&${namespace}:*": new users of Redis 7 have no access to channels.`;
  return undefined;
}

/** What a check works with. All keys that it writes are deleted in the end, and have a TTL in case that fails. */
export interface Context {
  readonly database: Database;
  /** The namespace of the locks. The user may have access to it only. */
  readonly namespace: string;
  /** Aborts when the time for the check is over, or the user ends the command. */
  readonly signal: AbortSignal;
  /** Whether checks may block the database briefly. */
  readonly scriptLimit: boolean;
  /** Returns an unused lock name. The same `part` returns the same name. */
  name(part: string): string;
  /** Returns an unused key in the namespace. All of them share a hash tag. */
  key(part: string): string;
  /** Creates a new client. */
  newStore(): Promise<Store>;
  /** Registers background work, which must end before the keys are deleted. */
  keep(work: Promise<unknown>): void;
}

/** A requirement of Holdfast. */
export interface Check {
  /** A stable id for programs. */
  readonly id: string;
  /** True if the check measures time or affects others. Nothing else runs at the same time. */
  readonly alone?: true;
  /** True if locks also work without it. */
  readonly optional?: true;
  /** True if it is left out when the connection has failed, since its result would only mislead. */
  readonly needsConnection?: true;
  /** An error makes the result `unknown`. */
  run(context: Context): Promise<Finding>;
}
