import { MAX_NAME_LENGTH } from "./argument-limits.ts";
import { invalid } from "./errors.ts";

/**
 * Characters that must be escaped in keys: the escape character, hash tag braces, whitespace, control characters, and
 * lone surrogates.
 */
const UNSAFE_CHARS = /[%{}\s\p{Cc}\p{Cs}]/gu;
/**
 * Matches names that need no escaping, so they can skip `UNSAFE_CHARS`. That regex is slower than building the rest of
 * the key.
 */
const SAFE_NAME_PATTERN = /^[\w.:/-]*$/;

/**
 * Escapes each unsafe UTF-16 code unit as `%` plus four hex digits. Escapes are fixed-length, so names never collide.
 */
export function encodeName(name: string): string {
  if (SAFE_NAME_PATTERN.test(name)) return name;
  return name.replace(UNSAFE_CHARS, (codeUnit) => `%${codeUnit.charCodeAt(0).toString(16).padStart(4, "0")}`);
}

/** Reverses `encodeName`. */
export function decodeName(encodedName: string): string {
  return encodedName.replace(/%([0-9a-f]{4})/g, (_, hex: string) =>
    String.fromCharCode(Number.parseInt(hex, 16)),
  );
}

/**
 * Validates a lock name.
 *
 * @throws HoldfastError `invalid-argument` unless `name` is a string of 1 to 512 UTF-16 code units.
 */
export function checkName(name: unknown): asserts name is string {
  if (typeof name !== "string") throw invalid(`a lock name must be a string, not ${describeType(name)}.`);
  if (name.length === 0) throw invalid("a lock name must not be empty.");
  if (name.length > MAX_NAME_LENGTH)
    throw invalid(`a lock name must be at most ${MAX_NAME_LENGTH} UTF-16 code units, not ${name.length}.`);
}

export const NAMESPACE_FORMAT_TEXT = "1 to 64 characters from A-Z a-z 0-9 _ . : -";

export function isNamespace(value: unknown): value is string {
  return typeof value === "string" && /^[\w.:-]{1,64}$/.test(value);
}

/** Throws `invalid-argument` unless the namespace is 1 to 64 characters from A-Z a-z 0-9 _ . : - */
export function checkNamespace(namespace: unknown): asserts namespace is string {
  if (!isNamespace(namespace)) throw invalid(`namespace must be ${NAMESPACE_FORMAT_TEXT}`);
}

/** @throws HoldfastError `invalid-argument` if the `locks.list` prefix or cursor is invalid. */
export function checkPrefixAndCursor(prefix: unknown, cursor: unknown): void {
  if (typeof prefix !== "string" || prefix.length > MAX_NAME_LENGTH)
    throw invalid(`prefix must be a string of at most ${MAX_NAME_LENGTH} UTF-16 code units.`);
  if (typeof cursor !== "string" || !/^[\d.]{1,64}$/.test(cursor))
    throw invalid("cursor must come from the previous page.");
}

/**
 * Returns a lock's keys: record, queue, holders by attempt, holders by expiration, and canceled attempts. The braces
 * form a hash tag that keeps them in one cluster slot.
 */
export function buildLockKeys(namespace: string, name: string): string[] {
  const key = `${namespace}:{${encodeName(name)}}`;
  return [key, `${key}:queue`, `${key}:holders`, `${key}:expiries`, `${key}:gone`];
}

/**
 * Returns the keys that mark the attempt as canceled, one per lock. If a script uses these keys, pass them in KEYS
 * after the keys from `buildLockKeys`. Under Upstash's key locking, a script can't access a key that isn't in KEYS.
 */
export function cancellationKeys(namespace: string, names: readonly string[], attemptId: string): string[] {
  return names.map((name) => `${buildLockKeys(namespace, name).at(-1)}:${attemptId}`);
}

/** The key that stores the result of an attempt's write (`lib/write-once.lua`). Passed last in KEYS. */
export function writeReceiptKey(namespace: string, name: string, attemptId: string): string {
  return `${buildLockKeys(namespace, name)[0]}:receipt:${attemptId}`;
}

export const KEYS_PER_NAME = 5;

export function lockKeyScanPattern(namespace: string, prefix: string): string {
  const keyPrefix = `${namespace}:{${encodeName(prefix)}`;
  return `${keyPrefix.replace(/[*?[\]\\]/g, "\\$&")}*}`;
}

export function parseLockName(namespace: string, key: string): string {
  return decodeName(key.slice(namespace.length + 2, -1));
}

function describeType(value: unknown): string {
  return value === null ? "null" : typeof value;
}
