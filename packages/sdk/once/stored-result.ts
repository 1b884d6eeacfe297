import { FULL_CODECS } from "../runs/results/codecs.ts";
import { isResponse } from "../runs/results/response-rule.ts";
import { decodeResult, encodeResult, type StoredResult, unstorableResult } from "../runs/results/result.ts";
import type { StoredThrow, ThrownSuccess } from "../runs/results/thrown-success.ts";
import type { Succeeded } from "./commands/once-commands.ts";
import { copyResponse } from "./response.ts";

// Legacy builds may run alongside this one, so results use the legacy format when possible. A result that needs newer
// types is stored with `remembered: false`. Legacy builds then treat it as dropped instead of returning those types as
// plain JSON. This version still finds the result and its types.

export interface EncodedResult extends StoredResult {
  readonly needsFullCodecs?: boolean;
}

/** Stored in the types field to mark the result as a thrown redirect or 404. */
const THROWN = '"thrown"';

/** Never rejects, because the work is already done regardless of what it returned. */
export async function encode(
  result: unknown,
  maxLength: number,
  signal: AbortSignal,
): Promise<EncodedResult> {
  if (isResponse(result)) {
    const encodeRead = (read: unknown) => encodeFull(read, maxLength);
    return copyResponse(result, maxLength, signal).then(encodeRead, unstorableResult);
  }
  const stored = encodeResult(result, maxLength);
  return stored.refusal === undefined ? stored : encodeFull(result, maxLength);
}

function encodeFull(result: unknown, maxLength: number): EncodedResult {
  return { ...encodeResult(result, maxLength, FULL_CODECS), needsFullCodecs: true };
}

export function encodeThrown({ stored }: ThrownSuccess): EncodedResult {
  return { json: JSON.stringify(stored), types: THROWN };
}

export type Decoded<T> =
  | { readonly result: T; readonly resultDropped?: string }
  | { readonly thrown: StoredThrow };

/** @throws HoldfastError `unavailable` if the result can't be decoded, which means something else wrote the record. */
export function decode<T>({ result, resultTypes, remembered }: Succeeded): Decoded<T> {
  if (resultTypes === THROWN) return { thrown: decodeResult(result) as StoredThrow };
  if (!remembered && resultTypes === undefined)
    return { result: undefined as T, resultDropped: "it was too large or not serializable" };
  return { result: decodeResult(result, resultTypes) as T };
}
