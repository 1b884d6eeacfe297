import { isResponse } from "../results/response-rule.ts";
import { TASK_LIMITS } from "../validate.ts";
import { keepPlainWords, redactSecrets } from "./redact.ts";

// Formats an error for a job or key record as a single string that every version can read. The error's causes are
// appended on the same line, because list views show only the first line.

const CAUSED_BY = "; caused by ";
const AND_BY = "; and by ";
/** The most errors shown from a cause chain. A longer chain loses its middle and keeps both ends. */
const MAX_SHOWN = 8;
/** Stops a chain whose getters create a new error on every access. */
const MAX_VISITED = 64;
const MAX_AGGREGATED = 3;
/** Matches a name or code, such as `TypeError`, `ERR_HTTP2_ERROR`, or `23505`. */
const IDENTIFIER = /^(?:[A-Za-z_]{1,40}|ERR_\w{1,60}|-?\w{1,6})$/;
/** Matches only a hostname or IP address. An error's host field sometimes holds a full URL with a password. */
const HOST = /^(?:[a-z\d.-]+|[a-f\d:.]+)$/;

/** The only error fields that are read. The rest often contain the request and its secrets. */
interface Thrown {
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
export function errorText(error: unknown): string {
  const parts: string[] = [];
  try {
    parts.push(redactSecrets(describe(error)) || "Error");
    addCauses(parts, error, new Set([error]));
  } catch {
    // A getter threw. Keep what was read so far.
  }
  if (parts.length === 0) return "an error with no message";
  if (parts.length > MAX_SHOWN) parts.splice(MAX_SHOWN / 2, parts.length - MAX_SHOWN, "; …");
  return shorten(parts, TASK_LIMITS.errorLength);
}

function describe(error: unknown): string {
  if (isResponse(error)) return `a response with status ${error.status}`;
  const { name, message } = Object(error) as Thrown;
  if (typeof message !== "string") return String(error);
  return `${typeof name === "string" ? name : "Error"}: ${message}`;
}

function addCauses(parts: string[], error: unknown, visited: Set<unknown>): void {
  const { name, cause, errors } = Object(error) as Thrown;
  const isAggregate = (error instanceof AggregateError || name === "AggregateError") && Array.isArray(errors);
  const aggregated: unknown[] = isAggregate ? errors : [];
  let link = CAUSED_BY;
  for (const one of [...aggregated.slice(0, MAX_AGGREGATED), cause]) {
    if (one === undefined || one === null || visited.has(one) || visited.size >= MAX_VISITED) continue;
    visited.add(one);
    const text = describeCause(one);
    if (text) {
      parts.push(link + text);
      link = AND_BY;
    }
    addCauses(parts, one, visited);
  }
  if (aggregated.length > MAX_AGGREGATED) parts.push(`${AND_BY}${aggregated.length - MAX_AGGREGATED} more`);
}

/** Returns "" for a plain data object. */
function describeCause(cause: unknown): string {
  const { name, message = typeof cause === "object" ? undefined : String(cause) } = Object(cause) as Thrown;
  const facts = listFacts(Object(cause));
  const words =
    typeof message === "string" ? [ifMatches(IDENTIFIER, name), keepPlainWords(message, facts)] : [];
  const text = words.filter(Boolean).join(": ");
  const added = facts.filter((fact) => !text.includes(fact)).join(" ");
  return added ? `${text} (${added})`.trim() : text;
}

function listFacts({ code, syscall, hostname, address, port }: Thrown): string[] {
  const call = ifMatches(IDENTIFIER, syscall);
  const host = call && ifMatches(HOST, hostname ?? address);
  const endpoint = host && typeof port === "number" ? `${host}:${port}` : host;
  return [call, ifMatches(IDENTIFIER, code), endpoint].filter(Boolean);
}

function ifMatches(form: RegExp, value: unknown): string {
  return (typeof value === "string" || typeof value === "number") && form.test(`${value}`) ? `${value}` : "";
}

/** Truncates the longest parts first, so a long message doesn't crowd out its causes. */
function shorten(parts: readonly string[], maxLength: number): string {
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
