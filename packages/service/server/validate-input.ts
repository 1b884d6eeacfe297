import { bufferBody } from "@holdfast/sdk/internal";
import type { z } from "@hono/zod-openapi";
import type { MiddlewareHandler } from "hono";
import { type FieldError, LIMITS } from "../protocol/index.ts";
import { misconfigured, Problem, validationProblem } from "./problem-response.ts";

// Validation errors name fields but never echo values, which may be secret.

/** A missing body is treated as `{}`. */
export async function readBody<T extends z.ZodType>(request: Request, schema: T): Promise<z.output<T>> {
  const bytes = await request.arrayBuffer();
  const contentType = request.headers.get("content-type");
  if (
    bytes.byteLength > 0 &&
    contentType !== null &&
    !/^application\/(?:[\w.+-]+\+)?json\s*(?:;|$)/i.test(contentType)
  )
    throw new Problem("unsupported-media-type", "Send the header Content-Type: application/json.");
  return parseOrThrow(schema, bytes.byteLength === 0 ? {} : decodeBody(bytes), "body");
}

let utf8Decoder: TextDecoder | undefined;

function decodeBody(bytes: ArrayBuffer): unknown {
  try {
    utf8Decoder ??= new TextDecoder("utf-8", { fatal: true, ignoreBOM: false });
    return JSON.parse(utf8Decoder.decode(bytes));
  } catch {
    throw new Problem("malformed-json", "The body must be a single JSON value encoded as UTF-8.");
  }
}

/** Duplicate parameters are invalid. */
export function readQuery<T extends z.ZodType>(url: string, schema: T): z.output<T> {
  const valuesByKey = new Map<string, string[]>();
  for (const [key, value] of new URL(url).searchParams) {
    const values = valuesByKey.get(key) ?? [];
    values.push(value);
    valuesByKey.set(key, values);
  }
  const entries = [...valuesByKey].map(([key, values]) => [key, values.length === 1 ? values[0] : values]);
  return parseOrThrow(schema, Object.fromEntries(entries), "query");
}

/**
 * @param rootField - The field name for errors that apply to the entire value.
 * @param toProblem - Default: a 422 listing all invalid fields.
 */
export function parseOrThrow<T extends z.ZodType>(
  schema: T,
  value: unknown,
  rootField: string,
  toProblem: (errors: readonly FieldError[]) => Problem = validationProblem,
): z.output<T> {
  const result = schema.safeParse(value);
  if (result.success) return result.data;
  throw toProblem(result.error.issues.flatMap((issue) => fieldErrors(issue, rootField)));
}

/** @throws Problem `misconfigured`, listing the option's invalid settings but not their values. */
export function checkOption<T extends z.ZodType>(schema: T, value: unknown, optionName: string): z.output<T> {
  return parseOrThrow(schema, value, "value", (errors) => {
    const messages = errors.slice(0, 5).map(({ field, detail }) => `[${field}] ${detail}`);
    return misconfigured(`${optionName} is invalid: ${messages.join(" ")}`);
  });
}

function fieldErrors(
  issue: z.core.$ZodIssue,
  rootField: string,
  parentPath: readonly PropertyKey[] = [],
): FieldError[] {
  const path = [...parentPath, ...issue.path];
  if (issue.code === "unrecognized_keys")
    return issue.keys.slice(0, 8).map((key) => {
      const truncatedKey = key.length > 64 ? `${key.slice(0, 64)}…` : key;
      return { field: [...path, truncatedKey].join("."), detail: "is not a known field." };
    });
  const closestIssues = issue.code === "invalid_union" ? closestUnionVariant(issue.errors) : undefined;
  if (closestIssues) return closestIssues.flatMap((innerIssue) => fieldErrors(innerIssue, rootField, path));
  // A non-numeric query parameter is coerced to NaN. Replace zod's "received NaN", since the caller never sent that.
  const shouldKeepZodMessage = issue.code !== "invalid_type" || !issue.message.endsWith("received NaN");
  const field = path.length > 0 ? path.join(".") : rootField;
  return [{ field, detail: shouldKeepZodMessage ? `${issue.message}.` : "must be a number." }];
}

/** Picks the closest union variant among those that share a field with the value. */
function closestUnionVariant(variants: readonly z.core.$ZodIssue[][]): z.core.$ZodIssue[] | undefined {
  return variants
    .filter((issues) => issues.some(({ path, code }) => path.length > 0 || code === "unrecognized_keys"))
    .sort((a, b) => a.length - b.length)[0];
}

/** @throws Problem `body-too-large`, before anything reads the body. */
export const bodyLimit: MiddlewareHandler = async (c, next) => {
  const bodyLength = readContentLength(c.req.raw) ?? (await bufferBody(c, LIMITS.bodyBytes))?.length;
  if (bodyLength === undefined || bodyLength > LIMITS.bodyBytes)
    throw new Problem("body-too-large", `The request body exceeds ${LIMITS.bodyBytes} bytes.`);
  await next();
};

const MAX_DRAIN_BYTES = 64 * 1_048_576;

/**
 * Reads and discards the body of a rejected request. Clients finish sending before they read the response. If the
 * service closed the connection early, they'd see a connection failure instead of the response.
 */
export const drainRejectedBody: MiddlewareHandler = async (c, next) => {
  const request = c.req.raw;
  await next();
  if (c.res.ok || (readContentLength(request) ?? MAX_DRAIN_BYTES) <= LIMITS.bodyBytes || request.body?.locked)
    return;
  const reader = request.body?.getReader();
  for (let drainedBytes = 0; drainedBytes <= MAX_DRAIN_BYTES;) {
    const chunk = await reader?.read().catch(() => undefined);
    if (chunk === undefined || chunk.done) return;
    drainedBytes += chunk.value.length;
  }
};

/** Returns the declared body length: `undefined` if unknown, or 0 if there's no body. */
function readContentLength({ method, headers }: Request): number | undefined {
  if (headers.has("transfer-encoding")) return undefined;
  const bodyLength = headers.get("content-length");
  return bodyLength === null && !["GET", "HEAD"].includes(method) ? undefined : Number(bodyLength);
}
