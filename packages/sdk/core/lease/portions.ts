import { KEYS_PER_NAME } from "../names.ts";

/** The approximate size limit of one request, since proxies and servers refuse large ones. */
const MAX_BYTES = 200_000;
/** Bytes of a row without the name: an attempt, an owner, numbers. */
const ROW_BYTES = 200;

/** The most bytes that a name adds to a request: up to 3 per UTF-16 unit, in its keys and a cancellation key. */
function countBytes({ name }: { readonly name: string }): number {
  return 3 * name.length * (KEYS_PER_NAME + 1) + ROW_BYTES;
}

/** Splits rows into requests of limited size, in the same order. */
export function portions<Row extends { readonly name: string }>(rows: readonly Row[]): Row[][] {
  const parts: Row[][] = [];
  let bytes = MAX_BYTES;
  for (const row of rows) {
    bytes += countBytes(row);
    if (bytes > MAX_BYTES) {
      parts.push([]);
      bytes = countBytes(row);
    }
    parts.at(-1)?.push(row);
  }
  return parts;
}
