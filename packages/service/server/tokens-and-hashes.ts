import { systemClock } from "@holdfast/sdk";
import { randomToken as generateToken, sha1 } from "@holdfast/sdk/internal";

/** Returns 132 random bits as 22 base64url characters. */
export function randomToken(): string {
  return generateToken(systemClock);
}

/** The hash that identifies holders and waiters in inspections and the history. */
export function attemptHash(attempt: string): Promise<string> {
  return sha1(attempt);
}
