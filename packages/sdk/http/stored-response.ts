import { fromBase64, toBase64 } from "../runs/results/bytes.ts";
import { headersToStore, readUpTo } from "../runs/results/read-response.ts";
import { type Bytes, isStream } from "./bodies.ts";
import { accepts, decompress } from "./encoding.ts";
import { Problem } from "./problem.ts";
import type { RequestHead } from "./request.ts";

/**
 * A stored response, or the reason why it was not stored. A format that earlier versions must not replay has a
 * `version` greater than 1, and `notKept` for b1fa972, which does not check the version.
 */
export type StoredResponse = {
  readonly status: number;
  /** Set if the handler has thrown it. Frameworks end finished work by throwing a redirect, also a 307. */
  readonly thrown?: true;
  /** The canonical fingerprint of its request. Without one, no corrected request may use the key. */
  readonly fingerprint?: string;
} & (
  | {
      readonly headers: readonly (readonly [string, string])[];
      readonly text?: string;
      readonly base64?: string;
    }
  | { readonly notKept: "too-large" | "streamed" | "interrupted" | "withheld" }
);

/** With `mayHaveWorked`, no corrected request may use the key, although the status asks for one. */
export type Kept = StoredResponse & { readonly mayHaveWorked?: true };

const MAX_HEADERS_LENGTH = 32_768;
const MAX_FIELDS_LENGTH = 1024;

/** Base64 needs four characters for three bytes. */
export function maxStoredLength(maxAnswerBytes: number): number {
  return Math.ceil(maxAnswerBytes / 3) * 4 + MAX_HEADERS_LENGTH + MAX_FIELDS_LENGTH;
}

/** What of a response is stored. */
export interface StoredParts {
  readonly maxAnswerBytes: number;
  /** What middleware in front had set before the handler, such as a request id. It sets these anew for a replay. */
  readonly inherited?: Pick<Headers, "get">;
}

/**
 * Reads a response. `unread` replaces it for the caller, even if it is a stream or too large to store.
 *
 * @param watch - Gets the body if that is going to be read, and returns the one to read in its place.
 */
export async function readResponse(
  response: Response,
  { maxAnswerBytes, inherited }: StoredParts,
  watch = (body: ReadableStream<Bytes>) => body,
): Promise<{ readonly stored: StoredResponse; readonly unread: Response }> {
  const { status } = response;
  if (isStream(response)) return { stored: { status, notKept: "streamed" }, unread: response };
  const body = await readUpTo(response.body && watch(response.body), maxAnswerBytes);
  const tooLarge = { status, notKept: "too-large" } as const;
  if ("longer" in body) return { stored: tooLarge, unread: new Response(body.longer, response) };
  // 204 and similar responses must have no body, not even an empty one.
  const unread = new Response(response.body === null ? null : body.whole, response);
  const headers = headersToStore(response).filter(([name, value]) => inherited?.get(name) !== value);
  if (JSON.stringify(headers).length > MAX_HEADERS_LENGTH) return { stored: tooLarge, unread };
  return { stored: { status, headers, ...encodeBody(body.whole) }, unread };
}

/** Returns the body as text if it is valid UTF-8 and not longer that way, otherwise as base64. */
function encodeBody(bytes: Uint8Array<ArrayBuffer>): { text?: string; base64?: string } {
  if (bytes.length === 0) return {};
  try {
    const text = new TextDecoder("utf-8", { fatal: true, ignoreBOM: true }).decode(bytes);
    if (JSON.stringify(text).length <= (bytes.length * 4) / 3) return { text };
  } catch {
    // not UTF-8
  }
  return { base64: toBase64(bytes) };
}

/** Stored if the handler has begun, but its response is not known. Only legacy builds return the status. */
export const INTERRUPTED: StoredResponse = { status: 504, notKept: "interrupted" };

/** Stands for a response that the lock service could not take. Its status is not known. */
export const TOO_LARGE: StoredResponse = { status: 0, notKept: "too-large" };

/** Stored in place of an inner wrapper's response, which may be meant for fewer callers than this key has. */
export function withheld({ status }: { readonly status: number }): Kept {
  return { status, notKept: "withheld", mayHaveWorked: true };
}

/** @throws Problem 409 if the response was not stored. */
export async function replay(kept: StoredResponse, request: Pick<RequestHead, "headers">): Promise<Response> {
  const { version = 1 } = kept as { readonly version?: unknown };
  if (version !== 1)
    throw new Problem(
      "answer-not-kept",
      "The request with this key was completed. A newer version of Holdfast stored its response, which this version cannot read.",
    );
  if ("notKept" in kept) {
    if (kept.notKept === "interrupted")
      throw new Problem(
        "answer-not-kept",
        "The first request with this key was interrupted, so it may or may not have taken effect. It is not repeated. " +
          "Check whether it took effect, and use a new key if not.",
      );
    // This is stored when the stream begins.
    if (kept.notKept === "streamed")
      throw new Problem(
        "answer-not-kept",
        `The request with this key got a stream with status ${kept.status}, which cannot be repeated. ` +
          "It is not known whether the stream was completed. Check whether the request took effect.",
      );
    const why = kept.notKept === "too-large" ? "was too large to store" : "was not stored";
    const withStatus = kept.status > 0 ? ` with status ${kept.status}` : "";
    throw new Problem(
      "answer-not-kept",
      `The request with this key was completed${withStatus}. Its response ${why}, so it cannot be repeated.`,
    );
  }
  const { status, text, base64 } = kept;
  const headers = new Headers(kept.headers.map(([name, value]) => [name, value]));
  // Legacy builds have stored the copy that Next.js makes of a cookie.
  headers.delete("x-middleware-set-cookie");
  headers.set("idempotent-replayed", "true");
  if (status === 204 || status === 205 || status === 304) return new Response(null, { status, headers });
  const bytes = base64 === undefined ? new TextEncoder().encode(text) : fromBase64(base64);
  const encoding = headers.get("content-encoding")?.toLowerCase();
  const isUnwanted = encoding !== undefined && !accepts(request.headers.get("accept-encoding"), encoding);
  const plain = isUnwanted ? await decompress(bytes, encoding) : undefined;
  if (plain) headers.delete("content-encoding");
  // Some servers add a content type to an empty body.
  const body = bytes.length === 0 ? null : (plain ?? bytes);
  if (status < 600) return new Response(body, { status, headers });
  // Node's server allows statuses up to 999, which the constructor refuses.
  return Object.defineProperty(new Response(body, { headers }), "status", { value: status });
}
