import { taskLock } from "../../../runs/commands/redis-key-names.ts";
import type { TableName } from "../../memory/database/database.ts";
import { parseTaskKey } from "../../memory/jobs/task-state.ts";
import { sha1Hex } from "../sha1-hex.ts";

// Cloudflare bills for each row written, and counts each index entry as another row. To reduce writes, values that
// change together share a record, and a record's address is its row ID, which needs no index.
//
// An address has these decimal digits:   2 123456789012 000
//                                  section     hash     part
//
// Values with colliding hashes also share a record, which is harmless. Addresses double as list cursors.

/** Maximum rows per record, starting at its address. */
export const MAX_ROWS_PER_RECORD = 1000;
const HASH_RANGE = 1e12;
const ADDRESSES_PER_SECTION = 1e15;

/** Each list operation reads only one section. */
const ADDRESS_SECTION_BY_TABLE: Readonly<Record<TableName, number>> = {
  names: 1,
  tasks: 1,
  jobs: 2,
  histories: 2,
  values: 3,
  fences: 3,
  receipts: 4,
  firsts: 5,
};

export function recordAddressOf(table: TableName, key: string): number {
  // Store a `once` task in the same record as its lock. The task changes when the lock is acquired and released, so one
  // write covers both.
  const recordName = table === "tasks" ? taskLock(parseTaskKey(key)) : key;
  const hash = Number.parseInt(sha1Hex(recordName).slice(0, 12), 16) % HASH_RANGE;
  return addressRangeOf(table).start + hash * MAX_ROWS_PER_RECORD;
}

/** `end` is exclusive. */
export function addressRangeOf(table: TableName): { readonly start: number; readonly end: number } {
  const start = ADDRESS_SECTION_BY_TABLE[table] * ADDRESSES_PER_SECTION;
  return { start, end: start + ADDRESSES_PER_SECTION };
}
