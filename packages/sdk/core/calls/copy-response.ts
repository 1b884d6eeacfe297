export type Body = ReadableStream<Uint8Array<ArrayBuffer>>;

/** The arguments for `new Response(body, head)`. */
export interface ResponseParts {
  readonly body: Body;
  readonly head: Pick<Response, "status" | "statusText" | "headers">;
}

/** The bodies of copies, which may have lost their Transfer-Encoding. Bodies survive when middleware copies a response. */
const chunkedBodies = /* @__PURE__ */ new WeakSet<object>();

/** Whether the response, or the original that it was copied from, may be sent in pieces over time. */
export function isChunked({ headers, body }: Response): boolean {
  return headers.has("transfer-encoding") || (body !== null && chunkedBodies.has(body));
}

/** Builds a copy of `original` that `isChunked` still recognizes. */
export function copyResponse(original: Response, { body, head }: ResponseParts): Response {
  if (isChunked(original)) chunkedBodies.add(body);
  return new Response(body, head);
}
