import { randomToken as drawToken } from "../../sdk/core/commands/target.ts";
import { systemClock } from "../../sdk/core/index.ts";

/** 132 random bits as 22 characters of base64url. */
export function randomToken(): string {
  return drawToken(systemClock);
}

/** The hash that identifies holders and waiters in inspections and the history. */
export async function attemptHash(attempt: string): Promise<string> {
  return toHex(await digest(attempt, "SHA-1"));
}

/** In hex. */
export async function sha256(data: string | Uint8Array<ArrayBuffer>): Promise<string> {
  return toHex(await digest(data));
}

export async function digest(
  data: string | Uint8Array<ArrayBuffer>,
  algorithm = "SHA-256",
): Promise<Uint8Array> {
  const bytes = typeof data === "string" ? new TextEncoder().encode(data) : data;
  return new Uint8Array(await crypto.subtle.digest(algorithm, bytes));
}

function toHex(bytes: Uint8Array): string {
  return Array.from(bytes, (byte) => byte.toString(16).padStart(2, "0")).join("");
}

/** Compares all digits, so that the duration does not reveal where they differ. */
export function sameDigest(a: string, b: string): boolean {
  let difference = a.length ^ b.length;
  for (let i = 0; i < a.length; i++) difference |= a.charCodeAt(i) ^ b.charCodeAt(i);
  return difference === 0;
}
