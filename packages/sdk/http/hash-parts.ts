import { sha256 } from "../core/sha-hashes.ts";
import type { Bytes } from "./body-streams.ts";

/** Returns a hex SHA-256 of the parts. Part boundaries affect the hash. */
export async function hashParts(parts: readonly unknown[], bytes?: Bytes): Promise<string> {
  const encodedParts = new TextEncoder().encode(JSON.stringify(parts));
  const combinedBytes = new Uint8Array(encodedParts.length + (bytes?.length ?? 0));
  combinedBytes.set(encodedParts);
  if (bytes) combinedBytes.set(bytes, encodedParts.length);
  return sha256(combinedBytes);
}
