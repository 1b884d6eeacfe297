import { invalid } from "../core/errors.ts";
import { DEFAULT_NAMESPACE } from "../core/store/env-vars.ts";
import { hashParts } from "./hash-parts.ts";
import { parseIdempotencyKey } from "./validate-key-and-caller.ts";

/** Only the hash is stored, because `caller` may contain a bearer token. */
export function hashCallerAndKey(caller: string | number, key: string): Promise<string> {
  return hashParts([caller, key]);
}

/** 128 bits. Some providers limit keys to 36 characters. */
const SCOPED_KEY_LENGTH = 32;

/** Apps in different namespaces may share a provider account, where equal keys would be one payment. */
export async function scopedKeyOf(callerKeyHash: string, namespace = DEFAULT_NAMESPACE): Promise<string> {
  const hash = namespace === DEFAULT_NAMESPACE ? callerKeyHash : await hashParts([namespace, callerKeyHash]);
  return hash.slice(0, SCOPED_KEY_LENGTH);
}

/** @param nestingDepth - Number of outer wrappers with the same key. */
export function onceKeyOf(callerKeyHash: string, nestingDepth: number): string {
  return `http:${callerKeyHash}${":inner".repeat(nestingDepth)}`;
}

/**
 * Returns the `once` key that `idempotent` and `idempotency` use for a request, so you can pass it to `once.peek` or
 * `once.forget`. The key is a hash, so it's safe to log. A wrapper nested in another with the same key appends
 * `:inner`. Performs no I/O.
 *
 * @param caller - The `scope` option's result.
 * @param key - The `key` option's result, or else the unquoted `Idempotency-Key` header.
 * @throws HoldfastError `invalid-argument` if either argument is empty or isn't a string or number.
 * @example
 * ```ts
 * console.log(await onceKeyOfRequest("stripe", "evt_1"));
 * ```
 */
export async function onceKeyOfRequest(caller: string | number, key: string | number): Promise<string> {
  for (const [name, value] of Object.entries({ caller, key }))
    if (typeof value === "string" ? value === "" : !Number.isFinite(value))
      throw invalid(`onceKeyOfRequest needs the ${name} as a number or a non-empty string.`);
  return onceKeyOf(await hashCallerAndKey(caller, String(key)), 0);
}

/** The nesting depths to try, since an app, a router, and a route can each have a wrapper. */
const NESTING_DEPTHS = [0, 1, 2];

/**
 * Returns the `once` keys that a manually entered caller and key could refer to. There are several, because the input
 * doesn't show whether `scope` returned a number, whether quotes are part of the key, or whether wrappers are nested.
 */
export async function possibleOnceKeys(caller: string, key: string): Promise<string[]> {
  const callerVariants = String(Number(caller)) === caller ? [caller, Number(caller)] : [caller];
  const keyVariants = [...new Set([key, tryParseKeyHeader(key)])];
  const hashes = await Promise.all(
    callerVariants.flatMap((callerId) =>
      keyVariants.map((candidateKey) => hashCallerAndKey(callerId, candidateKey)),
    ),
  );
  return hashes.flatMap((callerKeyHash) =>
    NESTING_DEPTHS.map((nestingDepth) => onceKeyOf(callerKeyHash, nestingDepth)),
  );
}

function tryParseKeyHeader(key: string): string {
  try {
    return parseIdempotencyKey(key);
  } catch {
    // The `key` option can return values that aren't valid in the header.
    return key;
  }
}
