import { invalid } from "../../core/errors.ts";
import { cloneOf } from "../../runs/results/clone.ts";
import { type Bytes, readUpTo } from "../bodies.ts";
import { bodyTooLarge } from "../request.ts";

// The handler gets the very request that the framework has made, and the framework the handler's very response. So
// only clones are read. The one exception is in `correctEncoding`.

/** @throws Problem 413 if the body is longer; HoldfastError `invalid-argument` if it has been read. */
export async function readBytes(request: Request, maxBytes: number): Promise<Bytes> {
  if (request.bodyUsed)
    throw invalid(
      "idempotent: the body of the request was already read. Before the handler, read it from request.clone().",
    );
  const body = await readUpTo(cloneOf(request).body, maxBytes);
  if ("whole" in body) return body.whole;
  throw bodyTooLarge(maxBytes);
}

/** Not a clone, which would let its reader take a body of any length into memory. */
export async function copyRequest(request: Request, maxBytes: number): Promise<Request> {
  const { url, method, headers } = request;
  return new Request(url, { method, headers: [...headers], body: await readBytes(request, maxBytes) });
}
