import { taskLock } from "../../../runs/commands/keys.ts";
import type { TableName } from "../../memory/database/database.ts";
import { parseTaskKey } from "../../memory/jobs/task.ts";
import { digest } from "../digest.ts";

// Where a value is stored. Cloudflare bills each row that is written, and each entry of an index as another one. So
// values that change together share a record, and the address of a record is the id of its row, which needs no index.
//
// An address has these decimal digits:   2 123456789012 000
//                                  section     hash     part
//
// Values whose hashes are equal share a record too, which does no harm. An address is also the cursor of a list.

/** A record may take this many rows, from its address on. */
export const MAX_PARTS = 1000;
const HASHES = 1e12;
const SECTION_SIZE = 1e15;

/** A list reads one section only. */
const SECTIONS: Readonly<Record<TableName, number>> = {
  names: 1,
  tasks: 1,
  jobs: 2,
  histories: 2,
  values: 3,
  fences: 3,
  receipts: 4,
  firsts: 5,
};

export function addressOf(table: TableName, key: string): number {
  // A key of `once` begins with the grant of its lock, and finishes with the release.
  const name = table === "tasks" ? taskLock(parseTaskKey(key)) : key;
  const hash = Number.parseInt(digest(name).slice(0, 12), 16) % HASHES;
  return sectionOf(table).start + hash * MAX_PARTS;
}

/** The addresses of a table are from `start` to before `end`. */
export function sectionOf(table: TableName): { readonly start: number; readonly end: number } {
  const start = SECTIONS[table] * SECTION_SIZE;
  return { start, end: start + SECTION_SIZE };
}
