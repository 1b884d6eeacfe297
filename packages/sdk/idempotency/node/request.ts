import type { IncomingMessage, ServerResponse } from "node:http";
import { invalid } from "../../core/errors.ts";
import { bodyTooLarge, declaresBody, isMultipart, type RequestBody, type RequestHead } from "../request.ts";

/** @param path - With its query, as the caller has sent it. */
export function headOf(
  { method = "GET", headers }: IncomingMessage,
  path: string,
  response: ServerResponse,
): RequestHead {
  const disconnected = new AbortController();
  response.once("close", () => disconnected.abort());
  return {
    method,
    // Only the path and the query are compared.
    url: `http://localhost${path.startsWith("/") ? "" : "/"}${path}`,
    headers: { get: (name) => headers[name]?.toString() ?? null },
    signal: disconnected.signal,
  };
}

/**
 * The framework's parser has read the bytes, so a body is compared as it was parsed.
 *
 * @throws Problem 413; HoldfastError `invalid-argument` if no parser has read the body.
 */
export function describeParsed(
  request: IncomingMessage,
  head: RequestHead,
  parsed: unknown,
  maxBytes: number,
): RequestBody {
  const length = Number(head.headers.get("content-length"));
  if (length > maxBytes) throw bodyTooLarge(maxBytes);
  const hasBody = declaresBody(head);
  // Express 4 sets the body to `{}` if no parser takes it.
  if (hasBody && !request.readableEnded && Object.keys(parsed ?? {}).length === 0)
    throw invalid(
      "idempotent: no parser has read the body of this request, so it cannot be compared with the first one. Put a " +
        "parser for its content type in front, such as express.json(), or set the option compareBody to false.",
    );
  const bytes =
    parsed instanceof Uint8Array ? new Uint8Array(parsed) : new TextEncoder().encode(asText(parsed));
  if (length === 0 && hasBody && bytes.length > maxBytes) throw bodyTooLarge(maxBytes);
  return isMultipart(head) ? { bytes: new Uint8Array(), fields: [asText(parsed)] } : { bytes };
}

function asText(parsed: unknown): string {
  if (typeof parsed === "string") return parsed;
  // A validator may have made a BigInt, which JSON does not have.
  return JSON.stringify(parsed, (_, value) => (typeof value === "bigint" ? `${value}n` : value)) ?? "";
}
