import { sha256 } from "../core/digest.ts";
import type { Bytes } from "./bodies.ts";

/** Returns a hex SHA-256 of the parts. Part boundaries affect the hash. */
export async function digest(parts: readonly unknown[], bytes?: Bytes): Promise<string> {
  const head = new TextEncoder().encode(JSON.stringify(parts));
  const all = new Uint8Array(head.length + (bytes?.length ?? 0));
  all.set(head);
  if (bytes) all.set(bytes, head.length);
  return sha256(all);
}
