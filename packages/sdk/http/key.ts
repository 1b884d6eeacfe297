import { invalid } from "../core/errors.ts";
import { Problem } from "./problem.ts";

// draft-ietf-httpapi-idempotency-key-header §2.1: an Item Structured Header (RFC 9651 §3.3.3) whose value is a String.
// Items can have parameters, but none is defined.
const STRING = /^"((?:[ !#-[\]-~]|\\["\\])*)"(?: *;.*)?$/;
/** Many clients send their UUID without quotes, which is unambiguous. */
const BARE = /^[A-Za-z0-9_.:~+/=-]+$/;

const LONGEST = 255;

/** What a template makes of a missing header or field, between separators. Not NaN, which random keys do contain. */
const MISSING_VALUE = /(?<![\p{L}\p{N}])(null|undefined|\[object \w+\])(?![\p{L}\p{N}])/u;

/** @throws Problem 400 unless it is a string of 1 to 255 characters. */
export function parseIdempotencyKey(header: string): string {
  const value = header.trim();
  const quoted = STRING.exec(value)?.[1]?.replaceAll(/\\(["\\])/g, "$1");
  const key = quoted ?? (BARE.test(value) ? value : undefined);
  if (key === undefined || key.length === 0 || key.length > LONGEST)
    throw new Problem(
      "key-malformed",
      `Idempotency-Key must be a string in double quotes with 1 to ${LONGEST} ASCII characters, such as "8e03978e-40d5-43e8-bc93-6894a57f9324".`,
    );
  return key;
}

/**
 * Checks what the option `key` has returned. Returns `undefined` for a request without a key.
 *
 * @throws HoldfastError `invalid-argument` for a value that would give different requests one key, like an object or
 * `order:null`.
 */
export function checkOwnKey(key: unknown): string | undefined {
  if (key === undefined || key === null || key === "") return undefined;
  const missing = typeof key === "string" && MISSING_VALUE.exec(key)?.[0];
  if (missing)
    throw invalid(
      `idempotency: key has returned a text with "${missing}", so it was probably made from a missing header or field. ` +
        "Unrelated requests would get each other's response. Return undefined if the request has no key.",
    );
  if (typeof key === "string" || Number.isSafeInteger(key)) return String(key);
  throw invalid(
    "idempotency: key must return a string or a whole number, or undefined if the request has no key.",
  );
}

/** @throws HoldfastError `invalid-argument` without that header. */
export function callerByAuthorization(headers: Pick<Headers, "get">): string {
  const authorization = headers.get("authorization");
  if (authorization !== null) return authorization;
  throw invalid(
    "idempotency: this request has no Authorization header. Set the option scope to a function that returns the " +
      "user's id, or a constant if all callers may see all responses.",
  );
}

/** @throws HoldfastError `invalid-argument` without a caller: all such requests would get each other's responses. */
export function checkCaller(caller: string | null | undefined): string {
  if (caller !== undefined && caller !== null) return caller;
  throw invalid(
    `idempotency: scope returned ${caller}. Let only requests of an authenticated caller come this far, or return a ` +
      "constant if all callers may see all responses.",
  );
}
