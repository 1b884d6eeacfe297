import type { Context } from "hono";
import { type Bytes, readBodyUpTo } from "../body-streams.ts";

/** Reads the request body, leaving it readable for later handlers. Returns `undefined` if it's too large. */
export async function bufferBody(c: Context, maxBytes: number): Promise<Bytes | undefined> {
  const { raw } = c.req;
  const result = await readBodyUpTo(raw.body, maxBytes);
  if ("longer" in result) return undefined;
  if (raw.body) c.req.raw = withBody(raw, result.whole);
  return result.whole;
}

function withBody(rawRequest: Request, body: Bytes): Request {
  try {
    return new Request(rawRequest, { body });
  } catch {
    // Some servers use custom request objects that the `Request` constructor rejects, such as @hono/node-server with
    // `overrideGlobalObjects: false`.
    const { url, method, headers, signal } = rawRequest;
    return new Request(url, { method, headers: [...headers], signal, body });
  }
}
