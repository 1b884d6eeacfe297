import { KEYS_PER_NAME } from "../names.ts";

/** Approximate request size limit, because proxies and servers reject large requests. */
const MAX_BYTES = 200_000;
/** Row size excluding the name: attempt ID, owner token, and numbers. */
const ROW_BYTES = 200;

/**
 * The name appears in each of the lock's keys and in the cancellation key, and takes up to 3 bytes per UTF-16 code
 * unit.
 */
function countBytes({ name }: { readonly name: string }): number {
  return 3 * name.length * (KEYS_PER_NAME + 1) + ROW_BYTES;
}

export function splitIntoChunks<Row extends { readonly name: string }>(rows: readonly Row[]): Row[][] {
  const chunks: Row[][] = [];
  let bytes = MAX_BYTES;
  for (const row of rows) {
    bytes += countBytes(row);
    if (bytes > MAX_BYTES) {
      chunks.push([]);
      bytes = countBytes(row);
    }
    chunks.at(-1)?.push(row);
  }
  return chunks;
}
