import { KEYS_PER_NAME } from "../lock-names-and-keys.ts";

/** Approximate request size limit, because proxies and servers reject large requests. */
const MAX_CHUNK_BYTES = 200_000;
/** Row size excluding the name: attempt ID, owner token, and numbers. */
const ROW_OVERHEAD_BYTES = 200;

/**
 * The name appears in each of the lock's keys and in the cancellation key, and takes up to 3 bytes per UTF-16 code
 * unit.
 */
function estimateRowBytes({ name }: { readonly name: string }): number {
  return 3 * name.length * (KEYS_PER_NAME + 1) + ROW_OVERHEAD_BYTES;
}

export function splitIntoChunks<Row extends { readonly name: string }>(rows: readonly Row[]): Row[][] {
  const chunks: Row[][] = [];
  let chunkBytes = MAX_CHUNK_BYTES;
  for (const row of rows) {
    chunkBytes += estimateRowBytes(row);
    if (chunkBytes > MAX_CHUNK_BYTES) {
      chunks.push([]);
      chunkBytes = estimateRowBytes(row);
    }
    chunks.at(-1)?.push(row);
  }
  return chunks;
}
