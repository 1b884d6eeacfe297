import { sha256 } from "../core/digest.ts";
import type { Bytes } from "./bodies.ts";

/** Returns the SHA-256 of the parts, in hex. The boundaries between parts matter. */
export async function digest(parts: readonly unknown[], bytes?: Bytes): Promise<string> {
  const head = new TextEncoder().encode(JSON.stringify(parts));
  const all = new Uint8Array(head.length + (bytes?.length ?? 0));
  all.set(head);
  if (bytes) all.set(bytes, head.length);
  return sha256(all);
}
