import type { Storage } from "../platform.ts";
import { MAX_PARTS, sectionOf } from "./addresses.ts";

// The one SQL table of an object. A record is a text at an address, in as many rows as it needs.

/**
 * The version of the records, which includes the fields of the memory store's values. Increase it if the earlier
 * version would misread a record, and go on reading the earlier ones. The addresses and the columns never change: every
 * version must find a newer record to refuse it, and deletes it once it has expired.
 */
export const FORMAT_VERSION = 1;

/** A row holds 2 MB, and a UTF-16 unit takes up to 3 bytes. */
const PART_LENGTH = 600_000;

export interface StoredRecord {
  readonly version: number;
  readonly text: string;
  /** How many rows it has. */
  readonly parts: number;
}

const CREATE_TABLE =
  "CREATE TABLE holdfast (id INTEGER PRIMARY KEY, version INTEGER NOT NULL, kept_until INTEGER, text TEXT NOT NULL)";

/** Runs a statement. The table is missing in a new object, and again after `storage.deleteAll()`, which ends no instance. */
function query<Row>({ sql }: Storage, statement: string, ...values: (string | number | null)[]): Row[] {
  try {
    return sql.exec<Row>(statement, ...values).toArray();
  } catch (error) {
    if (!String(error).includes("no such table")) throw error;
    sql.exec(CREATE_TABLE);
    return sql.exec<Row>(statement, ...values).toArray();
  }
}

export function readRecord(storage: Storage, address: number): StoredRecord | undefined {
  const rows = query<{ version: number; text: string }>(
    storage,
    "SELECT version, text FROM holdfast WHERE id >= ? AND id < ? ORDER BY id",
    address,
    address + MAX_PARTS,
  );
  const [first] = rows;
  return first && { version: first.version, text: rows.map(({ text }) => text).join(""), parts: rows.length };
}

/** `oldParts`: how many rows the record had before. */
export function writeRecord(
  storage: Storage,
  address: number,
  text: string,
  keptUntil: number,
  oldParts: number,
): void {
  const parts = split(text);
  const until = Number.isFinite(keptUntil) ? keptUntil : null;
  for (const [index, part] of parts.entries())
    query(storage, "REPLACE INTO holdfast VALUES (?, ?, ?, ?)", address + index, FORMAT_VERSION, until, part);
  if (oldParts > parts.length) deleteRecord(storage, address, parts.length);
}

/**
 * SQL for whether a row is the whole record of a task, without holder or waiter. Such records stay for days among those of
 * locks, and an index would add writes to every call. So SQLite finds them by their text, which is far quicker than
 * decoding it. In a pattern, `[[]` stands for `[`.
 *
 * Each pattern has a quote after a letter and before a colon, so it matches only the name of a field: in a string, that
 * quote would be escaped. In the section of tasks, all that users pass is stored as strings. Elsewhere they choose names
 * of fields too, as in the metadata of a job's runs.
 */
function isFinishedTask(): string {
  const { start, end } = sectionOf("tasks");
  return `id >= ${start} AND id < ${end} AND octet_length(text) < ${PART_LENGTH - 1} AND text GLOB '*tasks","key":*'
    AND text NOT GLOB '*holders":[[]{*' AND text NOT GLOB '*waiters":[[]{*'`;
}

/** Commands wait while a page of a list is read, so it ends after this many rows. */
const MAX_PAGE_ROWS = 20_000;

/**
 * The addresses of about `count` records from `start` to before `end`, without those of finished tasks. `next` is set if
 * more may follow.
 */
export function listAddresses(
  storage: Storage,
  start: number,
  end: number,
  count: number,
): { readonly addresses: readonly number[]; readonly next: number | undefined } {
  const addresses: number[] = [];
  let next = start;
  for (let read = 0; addresses.length < count && read < MAX_PAGE_ROWS; read += count) {
    const rows = readIds(storage, next, end, count);
    addresses.push(...(JSON.parse(rows.listed) as number[]));
    if (rows.count < count) return { addresses, next: undefined };
    next = rows.last - (rows.last % MAX_PARTS) + MAX_PARTS;
  }
  return { addresses, next };
}

/** Sums up the first `count` rows in one, since handing a row to JavaScript takes longer than reading it. */
function readIds(storage: Storage, start: number, end: number, count: number) {
  type Summary = { count: number; last: number; listed: string };
  const [summary] = query<Summary>(
    storage,
    `SELECT count(*) AS count, max(id) AS last, json_group_array(id) FILTER (WHERE is_listed) AS listed FROM (
      SELECT id, id % ${MAX_PARTS} = 0 AND NOT (${isFinishedTask()}) AS is_listed
      FROM holdfast WHERE id >= ? AND id < ? ORDER BY id LIMIT ?)`,
    start,
    end,
    count,
  );
  return summary as Summary;
}

/** The first `count` records from `start` on. `keptUntil` is `null` for one that never expires. */
export function listExpiries(storage: Storage, start: number, count: number) {
  return query<{ address: number; keptUntil: number | null }>(
    storage,
    "SELECT id AS address, kept_until AS keptUntil FROM holdfast WHERE id >= ? AND id % ? = 0 ORDER BY id LIMIT ?",
    start,
    MAX_PARTS,
    count,
  );
}

/** Deletes the rows of a record, except for its first `keptParts`. */
export function deleteRecord(storage: Storage, address: number, keptParts = 0): void {
  query(storage, "DELETE FROM holdfast WHERE id >= ? AND id < ?", address + keptParts, address + MAX_PARTS);
}

/** Never splits a surrogate pair, since SQLite stores UTF-8. */
function split(text: string): string[] {
  const parts: string[] = [];
  for (let start = 0; start < text.length; ) {
    const endsInPair = (text.codePointAt(start + PART_LENGTH - 1) ?? 0) > 0xffff;
    const end = start + PART_LENGTH - Number(endsInPair);
    parts.push(text.slice(start, end));
    start = end;
  }
  return parts;
}
