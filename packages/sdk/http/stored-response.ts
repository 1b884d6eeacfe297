import { fromBase64, toBase64 } from "../runs/results/base64.ts";
import { headersToStore, readBodyUpTo } from "../runs/results/read-response.ts";
import { isStreamingResponse } from "./body-streams.ts";
import { acceptsEncoding, decompress } from "./content-encoding.ts";
import { Problem } from "./problem-details.ts";
import type { RequestHead } from "./request-head-and-body.ts";

/**
 * A stored response, or the reason it wasn't stored.
 *
 * If you add a format that older versions must not replay, give it a `version` greater than 1.
 */
export type StoredResponse = {
  readonly status: number;
  /** The request's canonical fingerprint. */
  readonly fingerprint?: string;
} & (
  | {
      readonly headers: readonly (readonly [string, string])[];
      readonly text?: string;
      readonly base64?: string;
    }
  | { readonly notKept: "too-large" | "streamed" | "interrupted" | "withheld" }
);

const MAX_HEADERS_LENGTH = 32_768;
const MAX_OTHER_FIELDS_LENGTH = 1024;

/** Base64 needs four characters for three bytes. */
export function maxStoredLength(maxAnswerBytes: number): number {
  return Math.ceil(maxAnswerBytes / 3) * 4 + MAX_HEADERS_LENGTH + MAX_OTHER_FIELDS_LENGTH;
}

export interface StorageOptions {
  readonly maxAnswerBytes: number;
  /** Headers set by upstream middleware, such as a request ID. The middleware sets them again on replay. */
  readonly inheritedHeaders?: Pick<Headers, "get">;
}

/** Consumes the body, unless it's marked as a stream. */
export async function readResponse(
  { status, headers, body }: Pick<Response, "status" | "headers" | "body">,
  { maxAnswerBytes, inheritedHeaders }: StorageOptions,
): Promise<StoredResponse> {
  if (isStreamingResponse({ headers })) return { status, notKept: "streamed" };
  const readResult = await readBodyUpTo(body, maxAnswerBytes);
  // Cancel the rest, or a clone would buffer everything that's read from the original.
  if ("longer" in readResult) readResult.longer.cancel().catch(() => {});
  const ownHeaders = headersToStore({ headers, url: "" }).filter(
    ([name, value]) => inheritedHeaders?.get(name) !== value,
  );
  if ("longer" in readResult || JSON.stringify(ownHeaders).length > MAX_HEADERS_LENGTH)
    return { status, notKept: "too-large" };
  return { status, headers: ownHeaders, ...encodeBody(readResult.whole) };
}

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

/** Stored if the handler started but its response is unknown. Clients get a 409 on replay, not this status. */
export const INTERRUPTED_RESPONSE: StoredResponse = { status: 504, notKept: "interrupted" };

/** Placeholder for a response too large for the lock service. Its status is unknown. */
export const TOO_LARGE_RESPONSE: StoredResponse = { status: 0, notKept: "too-large" };

/** Stored instead of an inner wrapper's response, which may be meant for only some of this key's callers. */
export function withheldResponse({ status }: { readonly status: number }): StoredResponse {
  return { status, notKept: "withheld" };
}

/** @throws Problem 409 if the response was not stored. */
export async function replayResponse(
  storedResponse: StoredResponse,
  request: Pick<RequestHead, "headers">,
): Promise<Response> {
  const { version = 1 } = storedResponse as { readonly version?: unknown };
  if (version !== 1)
    throw new Problem(
      "answer-not-kept",
      "The request with this key completed, but its response was stored by a newer version of Holdfast and can't be read.",
    );
  if ("notKept" in storedResponse) {
    if (storedResponse.notKept === "interrupted")
      throw new Problem(
        "answer-not-kept",
        "The first request with this key was interrupted, so it may or may not have taken effect. It won't be rerun. " +
          "If it timed out, it may still be running. Use a new key only once you know that it had no effect.",
      );
    // `streamed` is stored when the stream begins, so it doesn't mean the stream finished.
    if (storedResponse.notKept === "streamed")
      throw new Problem(
        "answer-not-kept",
        `The request with this key got a streamed response with status ${storedResponse.status}, which can't be replayed. ` +
          "The stream may not have finished. Check whether the request took effect.",
      );
    const reason = storedResponse.notKept === "too-large" ? "was too large to store" : "was not stored";
    const statusPhrase = storedResponse.status > 0 ? ` with status ${storedResponse.status}` : "";
    throw new Problem(
      "answer-not-kept",
      `The request with this key completed${statusPhrase}. The response ${reason}, so it can't be replayed.`,
    );
  }
  const { status, text, base64 } = storedResponse;
  const headers = new Headers(storedResponse.headers.map(([name, value]) => [name, value]));
  // Some stored responses have this header, which is Next.js's copy of a cookie. Cookies must not be replayed.
  headers.delete("x-middleware-set-cookie");
  // Waiting won't change the answer for this key, so the header would make clients retry forever.
  if (status >= 400) headers.delete("retry-after");
  headers.set("idempotent-replayed", "true");
  if (status === 204 || status === 205 || status === 304) return new Response(null, { status, headers });
  const bytes = base64 === undefined ? new TextEncoder().encode(text) : fromBase64(base64);
  const encoding = headers.get("content-encoding")?.toLowerCase();
  const needsDecompression =
    encoding !== undefined && !acceptsEncoding(request.headers.get("accept-encoding"), encoding);
  const decompressedBytes = needsDecompression ? await decompress(bytes, encoding) : undefined;
  if (decompressedBytes) headers.delete("content-encoding");
  // Use `null` when there are no bytes, because some servers add a content type to an empty body.
  const body = bytes.length === 0 ? null : (decompressedBytes ?? bytes);
  if (status < 600) return new Response(body, { status, headers });
  // Node's server allows statuses up to 999, but the constructor rejects them.
  return Object.defineProperty(new Response(body, { headers }), "status", { value: status });
}
