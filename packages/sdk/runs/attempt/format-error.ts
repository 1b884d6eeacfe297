import { isResponse } from "../results/response-rule.ts";
import { TASK_LIMITS } from "../validate.ts";
import { keepPlainWords, redactSecrets } from "./redact.ts";

// Formats an error for a job or key record as a single string that every version can read. The error's causes are
// appended on the same line, because list views show only the first line.

const FIRST_CAUSE_SEPARATOR = "; caused by ";
const NEXT_CAUSE_SEPARATOR = "; and by ";
/** The most errors shown from a cause chain. A longer chain loses its middle and keeps both ends. */
const MAX_SHOWN_ERRORS = 8;
/** Stops a chain whose getters create a new error on every access. */
const MAX_VISITED_ERRORS = 64;
const MAX_AGGREGATED_ERRORS = 3;
/** Matches a name or code, such as `TypeError`, `ERR_HTTP2_ERROR`, or `23505`. */
const IDENTIFIER = /^(?:[A-Za-z_]{1,40}|ERR_\w{1,60}|-?\w{1,6})$/;
/** Matches only a hostname or IP address. An error's host field sometimes holds a full URL with a password. */
const HOST = /^(?:[a-z\d.-]+|[a-f\d:.]+)$/;

/** The only error fields that are read. The rest often contain the request and its secrets. */
interface ErrorFields {
  readonly name?: unknown;
  readonly message?: unknown;
  readonly code?: unknown;
  readonly syscall?: unknown;
  readonly hostname?: unknown;
  readonly address?: unknown;
  readonly port?: unknown;
  readonly cause?: unknown;
  readonly errors?: unknown;
}

/** Never throws. */
export function formatError(error: unknown): string {
  const parts: string[] = [];
  try {
    parts.push(redactSecrets(describeError(error)) || "Error");
    addCauses(parts, error, new Set([error]));
  } catch {
    // A getter threw. Keep what was read so far.
  }
  if (parts.length === 0) return "an error with no message";
  if (parts.length > MAX_SHOWN_ERRORS)
    parts.splice(MAX_SHOWN_ERRORS / 2, parts.length - MAX_SHOWN_ERRORS, "; …");
  return truncateParts(parts, TASK_LIMITS.errorLength);
}

function describeError(error: unknown): string {
  if (isResponse(error)) return `a response with status ${error.status}`;
  const { name, message } = Object(error) as ErrorFields;
  if (typeof message !== "string") return String(error);
  return `${typeof name === "string" ? name : "Error"}: ${message}`;
}

function addCauses(parts: string[], error: unknown, visited: Set<unknown>): void {
  const { name, cause, errors } = Object(error) as ErrorFields;
  const isAggregate = (error instanceof AggregateError || name === "AggregateError") && Array.isArray(errors);
  const aggregated: unknown[] = isAggregate ? errors : [];
  let separator = FIRST_CAUSE_SEPARATOR;
  for (const inner of [...aggregated.slice(0, MAX_AGGREGATED_ERRORS), cause]) {
    if (inner === undefined || inner === null || visited.has(inner) || visited.size >= MAX_VISITED_ERRORS)
      continue;
    visited.add(inner);
    const text = describeCause(inner);
    if (text) {
      parts.push(separator + text);
      separator = NEXT_CAUSE_SEPARATOR;
    }
    addCauses(parts, inner, visited);
  }
  if (aggregated.length > MAX_AGGREGATED_ERRORS)
    parts.push(`${NEXT_CAUSE_SEPARATOR}${aggregated.length - MAX_AGGREGATED_ERRORS} more`);
}

/** Returns "" for a plain data object. */
function describeCause(cause: unknown): string {
  const { name, message = typeof cause === "object" ? undefined : String(cause) } = Object(
    cause,
  ) as ErrorFields;
  const details = listErrorDetails(Object(cause));
  const segments =
    typeof message === "string" ? [textIfMatches(IDENTIFIER, name), keepPlainWords(message, details)] : [];
  const text = segments.filter(Boolean).join(": ");
  const extraDetails = details.filter((detail) => !text.includes(detail)).join(" ");
  return extraDetails ? `${text} (${extraDetails})`.trim() : text;
}

function listErrorDetails({ code, syscall, hostname, address, port }: ErrorFields): string[] {
  const syscallName = textIfMatches(IDENTIFIER, syscall);
  const host = syscallName && textIfMatches(HOST, hostname ?? address);
  const endpoint = host && typeof port === "number" ? `${host}:${port}` : host;
  return [syscallName, textIfMatches(IDENTIFIER, code), endpoint].filter(Boolean);
}

function textIfMatches(pattern: RegExp, value: unknown): string {
  return (typeof value === "string" || typeof value === "number") && pattern.test(`${value}`)
    ? `${value}`
    : "";
}

/** Truncates the longest parts first, so a long message doesn't crowd out its causes. */
function truncateParts(parts: readonly string[], maxLength: number): string {
  const lengths = parts.map(({ length }) => length).sort((a, b) => a - b);
  let [remaining, share] = [maxLength, maxLength];
  for (const [i, length] of lengths.entries()) {
    share = Math.floor(remaining / (lengths.length - i));
    if (length > share) break;
    remaining -= length;
  }
  // Don't split a surrogate pair.
  return parts.map((part) => part.slice(0, share).replace(/[\uD800-\uDBFF]$/, "")).join("");
}
