import { decodeName, encodeName } from "@holdfast/sdk/commands";
import { base64url } from "jose";
import { type Problem, validationProblem } from "../problem-response.ts";

/**
 * Cursors for sorted lists. If the list is sorted by name, the cursor is the name of the page's last lock, so the next
 * page skips nothing if earlier locks disappear. In other sort orders, locks change position anyway, so the cursor is
 * an offset.
 */

const NAME_CURSOR_PREFIX = "after-";

export function cursorAfter(name: string): string {
  return NAME_CURSOR_PREFIX + base64url.encode(encodeName(name));
}

export function isNameCursor(cursor: string): boolean {
  return cursor.startsWith(NAME_CURSOR_PREFIX);
}

export function findStartIndex(sortedLocks: readonly { readonly name: string }[], cursor: string): number {
  if (/^\d{1,15}$/.test(cursor)) return Number(cursor);
  const lastName = decodeNameCursor(cursor);
  let [low, high] = [0, sortedLocks.length];
  while (low < high) {
    const middle = (low + high) >>> 1;
    if ((sortedLocks[middle]?.name ?? "") <= lastName) low = middle + 1;
    else high = middle;
  }
  return low;
}

function decodeNameCursor(cursor: string): string {
  if (!isNameCursor(cursor)) throw invalidCursorProblem();
  try {
    return decodeName(
      new TextDecoder("utf-8", { ignoreBOM: true }).decode(
        base64url.decode(cursor.slice(NAME_CURSOR_PREFIX.length)),
      ),
    );
  } catch {
    throw invalidCursorProblem();
  }
}

export function invalidCursorProblem(): Problem {
  return validationProblem([
    { field: "cursor", detail: "must be the cursor returned with the previous page." },
  ]);
}
