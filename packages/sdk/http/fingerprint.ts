import { digest } from "./digest.ts";
import type { RequestBody, RequestHead } from "./request.ts";

/** The hashes by which a repeated request is recognized. The first one is stored. */
export type Fingerprints = readonly string[];

/** @param headers - The names of the headers that distinguish requests. */
export async function fingerprintsOf(
  request: RequestHead,
  headers: readonly string[],
  { bytes, fields }: RequestBody,
): Promise<Fingerprints> {
  const { pathname, search } = new URL(request.url);
  const target = [request.method, pathname + search];
  const values = headers.map((name) => request.headers.get(name));
  const byBytes = await digest([...target, ...values], bytes);
  if (!fields) return [byBytes];
  // Each attempt to send a form has another boundary, in the body and in the content type.
  const withoutBoundary = values.map((value) => value?.replace(/; *boundary=("[^"]*"|[^;]*)/i, "") ?? null);
  const byFields = await digest([...target, ...withoutBoundary, fields]);
  // Legacy: b1fa972 compared forms by their bytes, and may have stored the response.
  return bytes.length > 0 ? [byFields, byBytes] : [byFields];
}
