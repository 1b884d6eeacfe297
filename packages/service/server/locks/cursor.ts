import { decodeName, encodeName } from "@holdfast/sdk/commands";
import { base64url } from "jose";
import { type Problem, unprocessable } from "../problem.ts";

/**
 * Cursors for sorted lists. If the list is sorted by name, the cursor is the name of the page's last lock, so the next
 * page skips nothing if earlier locks disappear. In other sort orders, locks change position anyway, so the cursor is
 * an offset.
 */

const AFTER = "after-";

export function cursorAfter(name: string): string {
  return AFTER + base64url.encode(encodeName(name));
}

export function isAfterName(cursor: string): boolean {
  return cursor.startsWith(AFTER);
}

export function findStart(sorted: readonly { readonly name: string }[], cursor: string): number {
  if (/^\d{1,15}$/.test(cursor)) return Number(cursor);
  const last = readName(cursor);
  return sorted.findLastIndex(({ name }) => name <= last) + 1;
}

function readName(cursor: string): string {
  if (!isAfterName(cursor)) throw wrongCursor();
  try {
    return decodeName(
      new TextDecoder("utf-8", { ignoreBOM: true }).decode(base64url.decode(cursor.slice(AFTER.length))),
    );
  } catch {
    throw wrongCursor();
  }
}

export function wrongCursor(): Problem {
  return unprocessable([{ field: "cursor", detail: "must be the cursor returned with the previous page." }]);
}
