import { KEYS_PER_NAME } from "../lock-names-and-keys.ts";

/** Approximate request size limit, because proxies and servers reject large requests. */
const MAX_CHUNK_BYTES = 200_000;
/** Row size excluding the name: attempt ID, owner token, and numbers. */
const PER_LOCK_OVERHEAD_BYTES = 200;

/**
 * The name appears in each of the lock's keys and in the cancellation key, and takes up to 3 bytes per UTF-16 code
 * unit.
 */
function estimateLockBytes({ name }: { readonly name: string }): number {
  return 3 * name.length * (KEYS_PER_NAME + 1) + PER_LOCK_OVERHEAD_BYTES;
}

export function splitIntoChunks<LockItem extends { readonly name: string }>(
  lockItems: readonly LockItem[],
): LockItem[][] {
  const chunks: LockItem[][] = [];
  let chunkBytes = MAX_CHUNK_BYTES;
  for (const lockItem of lockItems) {
    chunkBytes += estimateLockBytes(lockItem);
    if (chunkBytes > MAX_CHUNK_BYTES) {
      chunks.push([]);
      chunkBytes = estimateLockBytes(lockItem);
    }
    chunks.at(-1)?.push(lockItem);
  }
  return chunks;
}
