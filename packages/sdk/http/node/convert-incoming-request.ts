import { createHash } from "node:crypto";
import type { IncomingMessage, ServerResponse } from "node:http";
import { invalid } from "../../core/errors.ts";
import { Problem } from "../problem-details.ts";
import {
  type BodyLimits,
  bodyTooLargeProblem,
  declaresBody,
  describeBody,
  isMultipart,
  type RequestBody,
  type RequestHead,
} from "../request-head-and-body.ts";
import { peekBody } from "./peek-request-body.ts";

/** Request fields used by Express and Fastify. */
export interface ParsedRequest {
  /** The URL before a router rewrote it. Missing in early Fastify 4 versions. */
  readonly originalUrl?: string;
  readonly body?: unknown;
  /** Where parsers such as multer and express-fileupload put uploads. */
  readonly file?: unknown;
  readonly files?: unknown;
}

/** @param path - The path and query as the client sent them. */
export function toRequestHead(
  { method = "GET", headers }: IncomingMessage,
  path: string,
  response: ServerResponse,
): RequestHead {
  const disconnectController = new AbortController();
  response.once("close", () => disconnectController.abort());
  return {
    method,
    // The host is a placeholder, because only the path and the query are compared.
    url: `http://localhost${path.startsWith("/") ? "" : "/"}${path}`,
    headers: { get: (name) => headers[name]?.toString() ?? null },
    signal: disconnectController.signal,
  };
}

/**
 * Bodies are compared in parsed form, or as raw bytes if reading is left to the handler.
 *
 * @throws Problem 413; HoldfastError `invalid-argument` if the parsed body can't be compared.
 */
export async function describeParsedBody(
  request: IncomingMessage,
  requestHead: RequestHead,
  { body: parsedBody, file, files }: ParsedRequest,
  limits: BodyLimits,
): Promise<RequestBody> {
  const hasBody = declaresBody(requestHead);
  // `parsed` can be set even if nothing was parsed: Express 4 sets `{}` if no parser handles the body, and a Fastify
  // parser may pass the request stream through.
  const isBodyParsed = parsedBody !== request && !isEmptyBody(parsedBody);
  const isBodyUnread =
    hasBody && !isBodyParsed && request.readableFlowing === null && !request.readableDidRead;
  const maxBytes = isBodyUnread ? limits.unread : limits.parsed;
  const contentLength = Number(requestHead.headers.get("content-length"));
  if (contentLength > maxBytes) throw bodyTooLargeProblem(maxBytes);
  if (isBodyUnread) return describeBody(requestHead, await peekBody(request, maxBytes, requestHead.signal));
  const bytes =
    parsedBody instanceof Uint8Array
      ? new Uint8Array(parsedBody)
      : new TextEncoder().encode(bodyToText(parsedBody));
  if (contentLength === 0 && hasBody && bytes.length > maxBytes) throw bodyTooLargeProblem(maxBytes);
  if (!isMultipart(requestHead)) return { bytes };
  return { bytes: new Uint8Array(), fields: [bodyToText(parsedBody), ...describeUploads([file, files])] };
}

/** Checks the length of a buffer or string directly, because `Object.keys` would allocate a string per byte. */
function isEmptyBody(parsedBody: unknown): boolean {
  const contents =
    parsedBody instanceof Uint8Array || typeof parsedBody === "string"
      ? parsedBody
      : Object.keys(parsedBody ?? {});
  return contents.length === 0;
}

/** Finds files in lists and maps. Omits on-disk paths, which change on every retry. */
function describeUploads(uploads: unknown): unknown[] {
  if (typeof uploads !== "object" || uploads === null) return [];
  const { name, originalname = name, size, data, buffer = data } = uploads as Record<string, unknown>;
  if (typeof size !== "number") return Object.values(uploads).flatMap(describeUploads);
  const hash = buffer instanceof Uint8Array ? createHash("sha256").update(buffer).digest("hex") : null;
  return [[originalname, size, hash]];
}

/** Tries without a replacer first, because a replacer would be called for every byte of an uploaded Buffer. */
function toJson(parsedBody: unknown): string | undefined {
  try {
    return JSON.stringify(parsedBody);
  } catch {
    // A validator may have produced a BigInt, which JSON doesn't support.
    return JSON.stringify(parsedBody, (_, value) => (typeof value === "bigint" ? `${value}n` : value));
  }
}

function bodyToText(parsedBody: unknown): string {
  if (typeof parsedBody === "string") return parsedBody;
  try {
    return toJson(parsedBody) ?? "";
  } catch (error) {
    // `JSON.parse` accepts any depth, but `JSON.stringify` overflows the stack.
    if (error instanceof RangeError)
      throw new Problem(
        "body-too-large",
        "The request body is nested too deeply. Use fewer levels of nesting.",
      );
    throw invalid(
      "idempotent: the parsed body isn't plain data, so it can't be compared with the first request's. Set " +
        'compareBody to false or, if you use @fastify/multipart, set attachFieldsToBody to "keyValues".',
    );
  }
}
