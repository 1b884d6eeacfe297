import { hashParts } from "./hash-parts.ts";
import type { RequestBody, RequestHead } from "./request-head-and-body.ts";

export interface RequestFingerprints {
  /** Hashes of the request as sent, which all versions compare. The first is stored with the key. */
  readonly exact: readonly string[];
  /** Identical for every spelling of the content type. Stored with the response. */
  readonly canonical: string;
}

/** @param headerNames - Names of the headers that distinguish requests. */
export async function computeFingerprints(
  request: RequestHead,
  headerNames: readonly string[],
  { bytes, fields, partial }: RequestBody,
): Promise<RequestFingerprints> {
  const { pathname, search } = new URL(request.url);
  const methodAndPath = [request.method, pathname + search];
  const rawHeaderValues = headerNames.map((name) => request.headers.get(name));
  const hashBytes = (headerValues: HeaderValues) => hashParts([...methodAndPath, ...headerValues], bytes);
  // Each form submission uses a different boundary, in both the body and the content type.
  const hashFields = (headerValues: HeaderValues) =>
    hashParts([...methodAndPath, ...headerValues.map(withoutBoundary), fields]);
  const computeHash = fields ? hashFields : hashBytes;

  const exactHash = await computeHash(rawHeaderValues);
  const normalizedValues = rawHeaderValues.map((value, i) =>
    value && headerNames[i] === "content-type" ? normalizeContentType(value) : value,
  );
  const canonical = normalizedValues.every((value, i) => value === rawHeaderValues[i])
    ? exactHash
    : await computeHash(normalizedValues);
  const exact = [exactHash];
  // b1fa972's format identifies a form by its bytes, so a stored response may have that fingerprint.
  if (fields && bytes.length > 0) exact.push(await hashBytes(rawHeaderValues));
  if (partial) exact.push(...(await computeFingerprints(request, headerNames, partial)).exact);
  return { exact, canonical };
}

type HeaderValues = readonly (string | null)[];

function withoutBoundary(value: string | null): string | null {
  return value?.replace(/; *boundary=("[^"]*"|[^;]*)/i, "") ?? null;
}

/** `Application/JSON; charset="UTF-8"` means the same as `application/json`. */
function normalizeContentType(type: string): string {
  const parts = type.toLowerCase().split(";");
  return parts
    .map((part) => part.trim())
    .filter((part) => !/^(charset="?utf-?8"?)?$/.test(part))
    .join(";");
}
