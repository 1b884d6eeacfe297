import { invalid } from "./errors.ts";
import { MAX_NAME_LENGTH } from "./limits.ts";

/**
 * Characters that a key must not contain unescaped: the escape character, braces (the hash tag), whitespace, control
 * characters and lone surrogates.
 */
const UNSAFE = /[%{}\s\p{Cc}\p{Cs}]/gu;
/** Names of these characters only need no search for unsafe ones, which takes longer than the rest of a key. */
const PLAIN = /^[\w.:/-]*$/;

/**
 * Escapes each unsafe UTF-16 unit as `%` and four hex digits. All escapes have the same length, so no two names
 * collide.
 */
export function encodeName(name: string): string {
  if (PLAIN.test(name)) return name;
  return name.replace(UNSAFE, (unit) => `%${unit.charCodeAt(0).toString(16).padStart(4, "0")}`);
}

/** The reverse of `encodeName`. */
export function decodeName(encoded: string): string {
  return encoded.replace(/%([0-9a-f]{4})/g, (_, hex: string) =>
    String.fromCharCode(Number.parseInt(hex, 16)),
  );
}

/**
 * Checks the name of a lock.
 *
 * @throws HoldfastError `invalid-argument` unless `name` is a string of 1 to 512 UTF-16 units.
 */
export function checkName(name: unknown): asserts name is string {
  if (typeof name !== "string") throw invalid(`a lock name must be a string, not ${describe(name)}.`);
  if (name.length === 0) throw invalid("a lock name must not be empty.");
  if (name.length > MAX_NAME_LENGTH)
    throw invalid(`a lock name has at most ${MAX_NAME_LENGTH} UTF-16 units; this one has ${name.length}.`);
}

export const NAMESPACE_RULE = "1 to 64 of the characters A-Z a-z 0-9 _ . : -";

export function isNamespace(value: unknown): value is string {
  return typeof value === "string" && /^[\w.:-]{1,64}$/.test(value);
}

/** Throws `invalid-argument` unless the namespace is 1 to 64 of the characters A-Z a-z 0-9 _ . : - */
export function checkNamespace(namespace: unknown): asserts namespace is string {
  if (!isNamespace(namespace)) throw invalid(`namespace must be ${NAMESPACE_RULE}`);
}

/** @throws HoldfastError `invalid-argument` for a prefix or cursor that `locks.list` cannot use. */
export function checkListStart(prefix: unknown, cursor: unknown): void {
  if (typeof prefix !== "string" || prefix.length > MAX_NAME_LENGTH)
    throw invalid(`prefix must be a string of at most ${MAX_NAME_LENGTH} UTF-16 units.`);
  if (typeof cursor !== "string" || !/^[\d.]{1,64}$/.test(cursor))
    throw invalid("cursor must be the one that the previous page returned.");
}

/**
 * The keys of a name: its record, its queue, its holders by attempt and by expiry, and its cancelled attempts. The
 * braces are a hash tag, so all of them are in one cluster slot.
 */
export function buildKeys(namespace: string, name: string): string[] {
  const key = `${namespace}:{${encodeName(name)}}`;
  return [key, `${key}:queue`, `${key}:holders`, `${key}:expiries`, `${key}:gone`];
}

/**
 * The keys that say whether an attempt was cancelled, one for each name. A script that reads or writes them gets them
 * after all keys of `buildKeys`, since key locking refuses a key that is not in KEYS.
 */
export function cancellationKeys(namespace: string, names: readonly string[], attempt: string): string[] {
  return names.map((name) => `${buildKeys(namespace, name).at(-1)}:${attempt}`);
}

/** The key that keeps the answer to an attempt's write (`lib/write-once.lua`). A script gets it as its last key. */
export function receiptKey(namespace: string, name: string, attempt: string): string {
  return `${buildKeys(namespace, name)[0]}:receipt:${attempt}`;
}

/** The number of keys that `buildKeys` returns. */
export const KEYS_PER_NAME = 5;

/** A SCAN pattern for the record keys of all names with this prefix. */
export function keyPattern(namespace: string, prefix: string): string {
  const start = `${namespace}:{${encodeName(prefix)}`;
  return `${start.replace(/[*?[\]\\]/g, "\\$&")}*}`;
}

/** The name whose record key is given. */
export function parseName(namespace: string, key: string): string {
  return decodeName(key.slice(namespace.length + 2, -1));
}

function describe(value: unknown): string {
  return value === null ? "null" : typeof value;
}
