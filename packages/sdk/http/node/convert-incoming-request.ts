import type { IncomingMessage, ServerResponse } from "node:http";
import type { Bytes } from "../body-streams.ts";
import {
  type BodyLimits,
  bodyTooLargeProblem,
  declaresBody,
  describeBody,
  isMultipart,
  type RequestBody,
  type RequestHead,
} from "../request-head-and-body.ts";
import { bodyToText, describeUploads, incomparableBodyError } from "./describe-parsed-values.ts";
import { peekBody } from "./peek-request-body.ts";

/** Request fields used by Express and Fastify. */
export interface ParsedRequest {
  /** The URL before a router rewrote it. Missing in early Fastify 4 versions. */
  readonly originalUrl?: string;
  readonly body?: unknown;
  /** Where signature checks keep the bytes. */
  readonly rawBody?: unknown;
  /** Where express-formidable puts a form's text. */
  readonly fields?: unknown;
  /** Where parsers such as multer and express-fileupload put uploads. */
  readonly file?: unknown;
  readonly files?: unknown;
}

export function toRequestHead(
  request: IncomingMessage,
  parsedRequest: ParsedRequest,
  response: ServerResponse,
): RequestHead {
  const { method = "GET", headers } = request;
  const path = parsedRequest.originalUrl ?? request.url ?? "/";
  const disconnectController = new AbortController();
  response.once("close", () => disconnectController.abort());
  const requestHead: RequestHead = {
    method,
    // The host is a placeholder, because only the path and the query are compared.
    url: `http://localhost${path.startsWith("/") ? "" : "/"}${path}`,
    headers: { get: (name) => headers[name]?.toString() ?? null },
    signal: disconnectController.signal,
  };
  // A client that has already left may never retry, so its request still runs. But if its body was lost, the handler
  // could only fail and use up the key.
  if (request.destroyed && hasUnreadBody(request, requestHead, parsedRequest.body))
    disconnectController.abort();
  return requestHead;
}

/**
 * `parsedBody` can be set even if nothing was parsed: Express 4 sets `{}` if no parser handles the body, and a Fastify
 * parser may pass the request stream through.
 */
function isParsed(request: IncomingMessage, parsedBody: unknown): boolean {
  return parsedBody !== request && !isEmptyBody(parsedBody);
}

function hasUnreadBody(request: IncomingMessage, requestHead: RequestHead, parsedBody: unknown): boolean {
  const isUntouched = request.readableFlowing === null && !request.readableDidRead;
  return declaresBody(requestHead) && isUntouched && !isParsed(request, parsedBody);
}

/** Bodies that a wrapper has put back. To an inner wrapper, they look as if middleware had read them. */
const peekedBodies = /* @__PURE__ */ new WeakMap<IncomingMessage, Bytes>();

/**
 * Bodies are compared in parsed form, or as raw bytes if reading is left to the handler.
 *
 * @throws Problem 413; HoldfastError `invalid-argument` if the parsed body can't be compared.
 */
export async function describeParsedBody(
  request: IncomingMessage,
  requestHead: RequestHead,
  { body: parsedBody, rawBody, fields, file, files }: ParsedRequest,
  limits: BodyLimits,
): Promise<RequestBody> {
  const hasBody = declaresBody(requestHead);
  const isBodyParsed = isParsed(request, parsedBody);
  const isBodyUnread = hasUnreadBody(request, requestHead, parsedBody);
  const maxBytes = isBodyUnread ? limits.unread : limits.parsed;
  const contentLength = Number(requestHead.headers.get("content-length"));
  if (contentLength > maxBytes) throw bodyTooLargeProblem(maxBytes);
  if (isBodyUnread) {
    const bytes = await peekBody(request, maxBytes, requestHead.signal);
    peekedBodies.set(request, bytes);
    return describeBody(requestHead, bytes);
  }
  const uploads = await describeUploads(isMultipart(requestHead) ? [file, files] : []);
  if (fields && uploads.whole.length > 0) uploads.whole.push(bodyToText(fields, true).whole);
  const hasRawBody = typeof rawBody === "string" || rawBody instanceof Uint8Array;
  // An empty object may be Express 4's placeholder, so prefer the bytes. A form's bytes change on every retry.
  const isBodyHidden =
    hasBody &&
    !isBodyParsed &&
    uploads.whole.length === 0 &&
    ((hasRawBody && !isMultipart(requestHead)) || !mayBeEmpty(request, requestHead, parsedBody));
  const texts = bodyToText(parsedBody, isMultipart(requestHead));
  const describe = (contents: string | Uint8Array, uploadFields: readonly unknown[]): RequestBody =>
    isMultipart(requestHead) && typeof contents === "string"
      ? { bytes: new Uint8Array(), fields: [contents, ...uploadFields] }
      : {
          bytes: typeof contents === "string" ? new TextEncoder().encode(contents) : new Uint8Array(contents),
        };
  if (isBodyHidden && !hasRawBody) {
    const bytes = peekedBodies.get(request);
    if (!bytes) throw incomparableBodyError("middleware read the body without setting request.body");
    return { ...(await describeBody(requestHead, bytes)), partial: describe(texts.partial, []) };
  }
  const contents = isBodyHidden ? (rawBody as string | Uint8Array) : texts.whole;
  if (contentLength === 0 && hasBody && Buffer.byteLength(contents) > maxBytes)
    throw bodyTooLargeProblem(maxBytes);
  const body = describe(contents, uploads.whole);
  const isUnchanged = contents === texts.partial && String(uploads.whole) === String(uploads.partial);
  return isUnchanged ? body : { ...body, partial: describe(texts.partial, uploads.partial) };
}

/** Whether an empty `parsedBody` can be what the client sent, rather than a sign that the body went somewhere else. */
function mayBeEmpty(request: IncomingMessage, { headers }: RequestHead, parsedBody: unknown): boolean {
  if (request.readableEnded && !request.readableDidRead) return true;
  if (parsedBody === undefined || parsedBody === request) return false;
  // Express 4 sets a plain `{}` even if no parser handles the body.
  const isPlaceholder = Object.getPrototypeOf(parsedBody ?? 0) === Object.prototype;
  return !isPlaceholder || /json|urlencoded/i.test(headers.get("content-type") ?? "");
}

/** Checks the length of a buffer or string directly, because `Object.keys` would allocate a string per byte. */
function isEmptyBody(parsedBody: unknown): boolean {
  const contents =
    parsedBody instanceof Uint8Array || typeof parsedBody === "string"
      ? parsedBody
      : Object.keys(parsedBody ?? {});
  return contents.length === 0;
}
