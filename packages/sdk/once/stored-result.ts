import { isResponse } from "../runs/results/classify-response.ts";
import {
  decodeResult,
  encodeResult,
  type StoredResult,
  unstorableResult,
} from "../runs/results/serialize-result.ts";
import type { StoredRedirectOr404, ThrownRedirectOr404 } from "../runs/results/thrown-redirect-or-404.ts";
import { ALL_CODECS } from "../runs/results/value-codecs.ts";
import type { SucceededReply } from "./commands/piggyback-on-lock-requests.ts";
import { copyResponse } from "./copy-response.ts";

// Legacy builds may run alongside this one, so results use the legacy format when possible. A result that needs newer
// types is stored with `remembered: false`. Legacy builds then treat it as dropped instead of returning those types as
// plain JSON. This version still finds the result and its types.

export interface EncodedResult extends StoredResult {
  readonly needsFullCodecs?: boolean;
}

/** Stored in the types field to mark the result as a thrown redirect or 404. */
const THROWN_MARKER = '"thrown"';

/** Never rejects, because the work is already done regardless of what it returned. */
export async function encodeOnceResult(
  result: unknown,
  maxLength: number,
  signal: AbortSignal,
): Promise<EncodedResult> {
  if (isResponse(result)) {
    const encodeBuffered = (bufferedResponse: unknown) => encodeWithFullCodecs(bufferedResponse, maxLength);
    return copyResponse(result, maxLength, signal).then(encodeBuffered, unstorableResult);
  }
  const storedResult = encodeResult(result, maxLength);
  return storedResult.dropReason === undefined ? storedResult : encodeWithFullCodecs(result, maxLength);
}

function encodeWithFullCodecs(result: unknown, maxLength: number): EncodedResult {
  return { ...encodeResult(result, maxLength, ALL_CODECS), needsFullCodecs: true };
}

export function encodeThrown({ stored }: ThrownRedirectOr404): EncodedResult {
  return { json: JSON.stringify(stored), types: THROWN_MARKER };
}

export type DecodedResult<T> =
  | { readonly result: T; readonly resultDropped?: string }
  | { readonly thrown: StoredRedirectOr404 };

/** @throws HoldfastError `unavailable` if the result can't be decoded, which means something else wrote the record. */
export function decodeOnceResult<T>({ result, resultTypes, remembered }: SucceededReply): DecodedResult<T> {
  if (resultTypes === THROWN_MARKER) return { thrown: decodeResult(result) as StoredRedirectOr404 };
  if (!remembered && resultTypes === undefined)
    return { result: undefined as T, resultDropped: "it was too large or not serializable" };
  return { result: decodeResult(result, resultTypes) as T };
}
