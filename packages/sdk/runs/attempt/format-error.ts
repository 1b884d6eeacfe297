import { TASK_LIMITS } from "../limits-and-validation.ts";
import { isResponse } from "../results/classify-response.ts";
import { cutMessage, keepPlainWords, redactSecrets } from "./redact-error-secrets.ts";

// Formats an error for a job or key record as a single string that every version can read. The error's causes are
// appended on the same line, because list views show only the first line.

const FIRST_CAUSE_SEPARATOR = "; caused by ";
const NEXT_CAUSE_SEPARATOR = "; and by ";
/** The most errors shown from a cause chain. A longer chain loses its middle and keeps both ends. */
const MAX_SHOWN_ERRORS = 8;
/** Stops a chain whose getters create a new error on every access. */
const MAX_VISITED_ERRORS = 64;
const MAX_AGGREGATED_ERRORS = 3;
const MAX_SHOWN_ITEMS = 20;
/** Matches a name or code, such as `TypeError`, `ERR_HTTP2_ERROR`, or `23505`. */
const IDENTIFIER_PATTERN = /^(?:[A-Za-z_]{1,40}|ERR_\w{1,60}|-?\w{1,6})$/;
/** Matches only a hostname or IP address. An error's host field sometimes holds a full URL with a password. */
const HOST_PATTERN = /^(?:[a-z\d.-]+|[a-f\d:.]+)$/;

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
export function formatError(error: unknown, maxLength: number = TASK_LIMITS.errorLength): string {
  const messageParts: string[] = [];
  try {
    messageParts.push(redactSecrets(describeError(error)) || "Error");
    addCauses(messageParts, error, new Set([error]));
  } catch {
    // A getter threw. Keep what was read so far.
  }
  if (messageParts.length === 0) return "an error with no message";
  if (messageParts.length > MAX_SHOWN_ERRORS)
    messageParts.splice(MAX_SHOWN_ERRORS / 2, messageParts.length - MAX_SHOWN_ERRORS, "; …");
  return truncateParts(messageParts, maxLength);
}

function describeError(error: unknown): string {
  if (isResponse(error)) return `a response with status ${error.status}`;
  const { name, message } = Object(error) as ErrorFields;
  if (typeof message !== "string") return describeValue(error);
  return `${typeof name === "string" ? name : "Error"}: ${cutMessage(message)}`;
}

/** Binary data and arrays can be huge, and `String` would copy all of their contents. */
function describeValue(value: unknown, isItem = false): string {
  if (ArrayBuffer.isView(value)) return `${value.byteLength} bytes of binary data`;
  if (!Array.isArray(value)) return isItem ? cutMessage(String(value)) : String(value);
  if (isItem) return "an array";
  const items = value.slice(0, MAX_SHOWN_ITEMS).map((item) => describeValue(item, true));
  return [...items, ...(value.length > MAX_SHOWN_ITEMS ? ["…"] : [])].join();
}

function addCauses(messageParts: string[], error: unknown, visitedErrors: Set<unknown>): void {
  const { name, cause, errors } = Object(error) as ErrorFields;
  const isAggregate = (error instanceof AggregateError || name === "AggregateError") && Array.isArray(errors);
  const aggregatedErrors: unknown[] = isAggregate ? errors : [];
  let separator = FIRST_CAUSE_SEPARATOR;
  for (const innerError of [...aggregatedErrors.slice(0, MAX_AGGREGATED_ERRORS), cause]) {
    if (
      innerError === undefined ||
      innerError === null ||
      visitedErrors.has(innerError) ||
      visitedErrors.size >= MAX_VISITED_ERRORS
    )
      continue;
    visitedErrors.add(innerError);
    const text = describeCause(innerError);
    if (text) {
      messageParts.push(separator + text);
      separator = NEXT_CAUSE_SEPARATOR;
    }
    addCauses(messageParts, innerError, visitedErrors);
  }
  if (aggregatedErrors.length > MAX_AGGREGATED_ERRORS)
    messageParts.push(`${NEXT_CAUSE_SEPARATOR}${aggregatedErrors.length - MAX_AGGREGATED_ERRORS} more`);
}

/** Returns "" for a plain data object. */
function describeCause(cause: unknown): string {
  const { name, message = typeof cause === "object" ? undefined : String(cause) } = Object(
    cause,
  ) as ErrorFields;
  const errorDetails = listErrorDetails(Object(cause));
  const nameAndMessage =
    typeof message === "string"
      ? [textIfMatches(IDENTIFIER_PATTERN, name), keepPlainWords(message, errorDetails)]
      : [];
  const text = nameAndMessage.filter(Boolean).join(": ");
  const extraDetails = errorDetails.filter((detail) => !text.includes(detail)).join(" ");
  return extraDetails ? `${text} (${extraDetails})`.trim() : text;
}

function listErrorDetails({ code, syscall, hostname, address, port }: ErrorFields): string[] {
  const syscallName = textIfMatches(IDENTIFIER_PATTERN, syscall);
  const host = syscallName && textIfMatches(HOST_PATTERN, hostname ?? address);
  const endpoint = host && typeof port === "number" ? `${host}:${port}` : host;
  return [syscallName, textIfMatches(IDENTIFIER_PATTERN, code), endpoint].filter(Boolean);
}

function textIfMatches(pattern: RegExp, value: unknown): string {
  return (typeof value === "string" || typeof value === "number") && pattern.test(`${value}`)
    ? `${value}`
    : "";
}

/** Truncates the longest parts first, so a long message doesn't crowd out its causes. */
function truncateParts(messageParts: readonly string[], maxLength: number): string {
  const partLengths = messageParts.map(({ length }) => length).sort((a, b) => a - b);
  let [remainingLength, maxPartLength] = [maxLength, maxLength];
  for (const [i, length] of partLengths.entries()) {
    maxPartLength = Math.floor(remainingLength / (partLengths.length - i));
    if (length > maxPartLength) break;
    remainingLength -= length;
  }
  // Don't split a surrogate pair.
  return messageParts.map((part) => part.slice(0, maxPartLength).replace(/[\uD800-\uDBFF]$/, "")).join("");
}
