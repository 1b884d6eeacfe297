import { invalid } from "../../core/errors.ts";
import { cloneAndRetain } from "../../runs/results/clone-request-or-response.ts";
import { type Bytes, readBodyUpTo } from "../body-streams.ts";
import { bodyTooLargeProblem } from "../request-head-and-body.ts";

// Holdfast reads only clones, so that the handler gets the framework's original request and the framework gets the
// handler's original response. `fixEncodingHeaders` is the one exception.

/** @throws Problem 413 if the body exceeds `maxBytes`; HoldfastError `invalid-argument` if it was already read. */
export async function readBodyBytes(request: Request, maxBytes: number): Promise<Bytes> {
  if (request.bodyUsed)
    throw invalid(
      "idempotent: the request body was already read. To read it before the handler, use request.clone().",
    );
  const body = await readBodyUpTo(cloneAndRetain(request).body, maxBytes);
  if ("whole" in body) return body.whole;
  throw bodyTooLargeProblem(maxBytes);
}

/**
 * Copies a request, or throws if its body exceeds `maxBytes`. With `clone()`, code that reads the copy could load a
 * body of any size into memory.
 */
export async function copyRequest(request: Request, maxBytes: number): Promise<Request> {
  const { url, method, headers } = request;
  return new Request(url, { method, headers: [...headers], body: await readBodyBytes(request, maxBytes) });
}
