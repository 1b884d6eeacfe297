import { randomToken as drawToken } from "../../sdk/core/commands/target.ts";
import { sha1 } from "../../sdk/core/digest.ts";
import { systemClock } from "../../sdk/core/index.ts";

/** 132 random bits as 22 characters of base64url. */
export function randomToken(): string {
  return drawToken(systemClock);
}

/** The hash that identifies holders and waiters in inspections and the history. */
export function attemptHash(attempt: string): Promise<string> {
  return sha1(attempt);
}
