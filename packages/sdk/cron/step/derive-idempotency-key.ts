import { sha256 } from "../../core/sha-hashes.ts";

/**
 * Hashes a step's key into a version 8 UUID, because providers limit a key's length and characters. The namespace keeps
 * apps that share a provider account apart. Never change this: a retry after an upgrade would get another key.
 */
export async function deriveIdempotencyKey(namespace: string, stepKey: string): Promise<string> {
  const hex = await sha256(`${namespace} ${stepKey}`);
  return hex.replace(/^(.{8})(.{4}).(.{3}).(.{3})(.{12}).*/, "$1-$2-8$3-8$4-$5");
}
