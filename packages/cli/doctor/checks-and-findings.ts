import type { Store } from "@holdfast/sdk";
import { findRefusalReason, isDatabaseStoppedError } from "@holdfast/sdk/internal";
import type { DoctorDatabase } from "./database-client.ts";

/**
 * The result of a check.
 *
 * - `fine`: compatible with locks.
 * - `problem`: the database works, but not the way locks require.
 * - `not-allowed`: the token or user lacks permission.
 * - `not-supported`: the server doesn't support the feature.
 * - `unknown`: inconclusive. The message explains why.
 * - `not-tried`: the check only runs on request.
 */
export type FindingStatus = "fine" | "problem" | "not-allowed" | "not-supported" | "unknown" | "not-tried";

/** The impact on locks. `error`: they fail or are unsafe. `warning`: an optional feature is missing or slower. */
export type Severity = "none" | "warning" | "error";

export interface Finding {
  readonly status: FindingStatus;
  readonly severity: Severity;
  readonly found: string;
  /** The suggested fix. */
  readonly cure?: string;
  /** Machine-readable details. */
  readonly data?: Readonly<Record<string, string | number | boolean | readonly string[]>>;
}

export function successFinding(found: string, data?: Finding["data"]): Finding {
  return { status: "fine", severity: "none", found, ...(data && { data }) };
}

export function problemFinding(
  severity: Severity,
  found: string,
  cure: string,
  data?: Finding["data"],
): Finding {
  return { status: "problem", severity, found, cure, ...(data && { data }) };
}

/**
 * Whether the error says that the plan's quota or budget is exhausted. The HTTP status isn't enough to tell, because
 * Upstash may use the same one for an invalid token.
 */
function isQuotaExhausted(error: string): boolean {
  const errorText = error.replace(/^HTTP \d+: /, "");
  return findRefusalReason(errorText) === "quota" || isDatabaseStoppedError(errorText);
}

/** Matches several wordings, because they vary between servers, including inside scripts. */
export function statusFromServerError(error: string): "not-allowed" | "not-supported" | "unknown" {
  if (isQuotaExhausted(error)) return "unknown";
  if (/NOPERM|NOAUTH|WRONGPASS|Unauthorized|^HTTP 40[13]|ACL failure|user executing the script/i.test(error))
    return "not-allowed";
  if (
    /unknown .{0,40}command|not (?:available|supported|implemented)|unsupported|no such command/i.test(error)
  )
    return "not-supported";
  return "unknown";
}

/**
 * Creates a finding that quotes a server error.
 *
 * @param impactText - Describes the error's impact. It's appended to the advice unless the error is about the quota.
 */
export function serverErrorFinding(
  namespace: string,
  severity: Severity,
  error: string,
  fixByStatus: Partial<Record<ReturnType<typeof statusFromServerError>, string>> = {},
  impactText = "",
): Finding {
  const status = statusFromServerError(error);
  if (isQuotaExhausted(error))
    return { status, severity, found: error, cure: "Upgrade the database plan or raise its budget." };
  const advice = (status === "not-allowed" && suggestAclFix(error, namespace)) || fixByStatus[status];
  const cure = [advice, impactText].filter(Boolean).join(" ");
  return { status, severity, found: error, ...(cure && { cure }) };
}

/** Whether a permission error concerns keys. Redis 7.0 says "one of the keys", and Valkey says "a key". */
export function isKeyAccessDenied(error: string): boolean {
  return /\b(?:keys|access a key)\b/.test(error);
}

function suggestAclFix(error: string, namespace: string): string | undefined {
  const [, command] = /the '([\w|]+)' command/.exec(error) ?? [];
  if (command) return `Add +${command} to the Redis user's ACL.`;
  if (isKeyAccessDenied(error))
    return `Add "~${namespace}:*" to the Redis user's ACL, or choose another --namespace.`;
  if (/\bchannels?\b/.test(error))
    return `Add "&${namespace}:*" to the Redis user's ACL. In Redis 7, new users have no channel access.`;
  return undefined;
}

/** A check's environment. Keys that a check writes are deleted afterward, and have a TTL in case deletion fails. */
export interface CheckContext {
  readonly database: DoctorDatabase;
  /** The lock namespace. The Redis user may have no access to keys outside it. */
  readonly namespace: string;
  /** Aborts when the check times out or the user interrupts the command. */
  readonly signal: AbortSignal;
  /** Whether checks may block the database briefly. */
  readonly scriptLimit: boolean;
  /** Returns an unused lock name. The same `suffix` returns the same name. */
  name(suffix: string): string;
  /** Returns an unused key in the namespace. All of them share a hash tag. */
  key(suffix: string): string;
  newStore(): Promise<Store>;
  /** Registers background work that must finish before the keys are deleted. */
  keep(work: Promise<unknown>): void;
}

/** Verifies one of Holdfast's requirements. */
export interface Check {
  /** A stable, machine-readable ID. */
  readonly id: string;
  /** Runs the check in isolation, because it measures time or affects other checks. */
  readonly isolated?: true;
  /** Set if locks still work when this check fails. */
  readonly optional?: true;
  /** Skips the check if the connection failed, since the result would be misleading. */
  readonly needsConnection?: true;
  /** Throwing makes the result `unknown`, unless the error indicates a missing permission or feature. */
  run(context: CheckContext): Promise<Finding>;
}
