import type { Clock } from "./clock.ts";

const ALPHABET = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789_-";

const TOKEN_LENGTH = 22;

/**
 * Returns a token of 22 base64url characters (132 random bits), or `count` tokens concatenated. Getting random bytes is
 * slow, so one call for multiple tokens is faster.
 */
export function randomToken(clock: Clock, count = 1): string {
  let token = "";
  const bytes = clock.randomBytes(count * TOKEN_LENGTH);
  for (let i = 0; i < count * TOKEN_LENGTH; i++) token += ALPHABET[(bytes[i] as number) & 63];
  return token;
}
