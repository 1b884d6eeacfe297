import { WHOLE_NOTATION } from "../runs/results/codecs.ts";
import { isResponse } from "../runs/results/response-rule.ts";
import { decodeResult, encodeResult, refusalFor, type StoredResult } from "../runs/results/result.ts";
import type { StoredThrow, ThrownSuccess } from "../runs/results/thrown-success.ts";
import type { Succeeded } from "./commands/once-commands.ts";
import { copyResponse } from "./response.ts";

// Legacy builds may run beside this one, and would return a value of a type that they do not know as plain JSON. So
// a result is written in their notation if it fits. Otherwise its record says `remembered: false`, from which they
// conclude that it was dropped, while this version finds the result and its types.

export interface EncodedResult extends StoredResult {
  readonly needsWholeNotation?: boolean;
}

/** In the place of a result's types: the result describes a redirect or 404 that the function has thrown. */
const THROWN = '"thrown"';

/** Never rejects: the work is done, whatever it has returned. */
export async function encode(
  result: unknown,
  maxLength: number,
  signal: AbortSignal,
): Promise<EncodedResult> {
  if (isResponse(result)) {
    const encodeRead = (read: unknown) => encodeWhole(read, maxLength);
    return copyResponse(result, maxLength, signal).then(encodeRead, refusalFor);
  }
  const stored = encodeResult(result, maxLength);
  return stored.refusal === undefined ? stored : encodeWhole(result, maxLength);
}

function encodeWhole(result: unknown, maxLength: number): EncodedResult {
  return { ...encodeResult(result, maxLength, WHOLE_NOTATION), needsWholeNotation: true };
}

export function encodeThrown({ stored }: ThrownSuccess): EncodedResult {
  return { json: JSON.stringify(stored), types: THROWN };
}

export type Decoded<T> =
  | { readonly result: T; readonly resultDropped?: string }
  | { readonly thrown: StoredThrow };

/** @throws HoldfastError `unavailable` if something else has written the record. */
export function decode<T>({ result, resultTypes, remembered }: Succeeded): Decoded<T> {
  if (resultTypes === THROWN) return { thrown: decodeResult(result) as StoredThrow };
  if (!remembered && resultTypes === undefined)
    return { result: undefined as T, resultDropped: "it was too long, or not data" };
  return { result: decodeResult(result, resultTypes) as T };
}
