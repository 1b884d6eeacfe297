export function toHex(bytes: Uint8Array): string {
  return Array.from(bytes, (byte) => byte.toString(16).padStart(2, "0")).join("");
}

export async function hash(
  algorithm: "SHA-1" | "SHA-256",
  data: string | Uint8Array<ArrayBuffer>,
): Promise<Uint8Array> {
  const bytes = typeof data === "string" ? new TextEncoder().encode(data) : data;
  return new Uint8Array(await crypto.subtle.digest(algorithm, bytes));
}

export async function sha256(data: string | Uint8Array<ArrayBuffer>): Promise<string> {
  return toHex(await hash("SHA-256", data));
}

/** Returns hex-encoded SHA-1, matching Redis script hashes and `redis.sha1hex`. */
export async function sha1(text: string): Promise<string> {
  return toHex(await hash("SHA-1", text));
}

/** Compares in constant time to avoid revealing where the digests differ. */
export function sameDigest(a: string, b: string): boolean {
  let difference = a.length ^ b.length;
  for (let i = 0; i < a.length; i++) difference |= a.charCodeAt(i) ^ b.charCodeAt(i);
  return difference === 0;
}
