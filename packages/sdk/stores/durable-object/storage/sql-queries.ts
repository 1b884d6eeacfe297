import type { Storage } from "../cloudflare-types.ts";
import { addressRangeOf, MAX_ROWS_PER_RECORD } from "./record-row-ids.ts";

// An object's only SQL table. Each record is a string at an address, split across rows as needed.

/**
 * The record format version, which also covers the fields of the memory store's values. Increment it if the previous
 * version would misread a record, and keep reading older formats. Addresses and columns never change, because every
 * version must be able to find a newer record, reject it, and delete it once it expires.
 */
export const FORMAT_VERSION = 1;

/** A row holds 2 MB, and a UTF-16 unit takes up to 3 bytes. */
const MAX_ROW_TEXT_LENGTH = 600_000;

export interface StoredRecord {
  readonly version: number;
  readonly text: string;
  /** The number of rows. */
  readonly parts: number;
}

const CREATE_TABLE_SQL =
  "CREATE TABLE holdfast (id INTEGER PRIMARY KEY, version INTEGER NOT NULL, kept_until INTEGER, text TEXT NOT NULL)";

/**
 * Creates the table on demand. It's missing in a new object and after `storage.deleteAll()`, which doesn't restart the
 * instance.
 */
function runQuery<Row>({ sql }: Storage, statement: string, ...values: (string | number | null)[]): Row[] {
  try {
    return sql.exec<Row>(statement, ...values).toArray();
  } catch (error) {
    if (!String(error).includes("no such table")) throw error;
    sql.exec(CREATE_TABLE_SQL);
    return sql.exec<Row>(statement, ...values).toArray();
  }
}

export function readRecord(storage: Storage, address: number): StoredRecord | undefined {
  const rows = runQuery<{ version: number; text: string }>(
    storage,
    "SELECT version, text FROM holdfast WHERE id >= ? AND id < ? ORDER BY id",
    address,
    address + MAX_ROWS_PER_RECORD,
  );
  const [firstRow] = rows;
  return (
    firstRow && { version: firstRow.version, text: rows.map(({ text }) => text).join(""), parts: rows.length }
  );
}

export function writeRecord(
  storage: Storage,
  address: number,
  text: string,
  keptUntil: number,
  oldRowCount: number,
): void {
  const rowTexts = splitIntoRowTexts(text);
  const expiresAt = Number.isFinite(keptUntil) ? keptUntil : null;
  for (const [index, part] of rowTexts.entries())
    runQuery(
      storage,
      "REPLACE INTO holdfast VALUES (?, ?, ?, ?)",
      address + index,
      FORMAT_VERSION,
      expiresAt,
      part,
    );
  if (oldRowCount > rowTexts.length) deleteRecord(storage, address, rowTexts.length);
}

/**
 * Returns a SQL condition that matches finished tasks: rows that contain a task's entire record, with no holders or
 * waiters. These records stay among the lock records for days, so a lock listing has to skip them. An index would add
 * writes to every call. Instead, SQLite matches patterns against each row's text, which is much faster than decoding
 * the row.
 *
 * User input can't cause a false match. Each pattern contains a letter followed immediately by `":`. That
 * sequence occurs only at the end of a field name, because a quote inside a string is escaped. In the tasks section,
 * all user input is stored as strings. That isn't true of other sections, where users can choose field names, such as
 * in run metadata.
 *
 * In a pattern, `[[]` matches `[`.
 */
function finishedTaskCondition(): string {
  const { start, end } = addressRangeOf("tasks");
  return `id >= ${start} AND id < ${end} AND octet_length(text) < ${MAX_ROW_TEXT_LENGTH - 1} AND text GLOB '*tasks","key":*'
    AND text NOT GLOB '*holders":[[]{*' AND text NOT GLOB '*waiters":[[]{*'`;
}

/** Limits the rows read per page, because listing blocks other commands. */
const MAX_PAGE_ROWS = 20_000;

/**
 * Returns about `pageSize` record addresses from `startAddress` up to but excluding `endAddress`, skipping finished
 * tasks. `next` is set if more may follow.
 */
export function listAddresses(
  storage: Storage,
  startAddress: number,
  endAddress: number,
  pageSize: number,
): { readonly addresses: readonly number[]; readonly next: number | undefined } {
  const addresses: number[] = [];
  let next = startAddress;
  for (let rowsRead = 0; addresses.length < pageSize && rowsRead < MAX_PAGE_ROWS; rowsRead += pageSize) {
    const rowIdSummary = summarizeRowIds(storage, next, endAddress, pageSize);
    addresses.push(...(JSON.parse(rowIdSummary.listed) as number[]));
    if (rowIdSummary.count < pageSize) return { addresses, next: undefined };
    next = rowIdSummary.last - (rowIdSummary.last % MAX_ROWS_PER_RECORD) + MAX_ROWS_PER_RECORD;
  }
  return { addresses, next };
}

/**
 * Summarizes the first `maxRows` rows in a single result row, because passing a row to JavaScript is slower than
 * reading it in SQLite.
 */
function summarizeRowIds(storage: Storage, startAddress: number, endAddress: number, maxRows: number) {
  type RowIdSummary = { count: number; last: number; listed: string };
  const [summary] = runQuery<RowIdSummary>(
    storage,
    `SELECT count(*) AS count, max(id) AS last, json_group_array(id) FILTER (WHERE is_listed) AS listed FROM (
      SELECT id, id % ${MAX_ROWS_PER_RECORD} = 0 AND NOT (${finishedTaskCondition()}) AS is_listed
      FROM holdfast WHERE id >= ? AND id < ? ORDER BY id LIMIT ?)`,
    startAddress,
    endAddress,
    maxRows,
  );
  return summary as RowIdSummary;
}

/** `keptUntil` is `null` for records that never expire. */
export function listExpiries(storage: Storage, startAddress: number, maxRecords: number) {
  return runQuery<{ address: number; keptUntil: number | null }>(
    storage,
    "SELECT id AS address, kept_until AS keptUntil FROM holdfast WHERE id >= ? AND id % ? = 0 ORDER BY id LIMIT ?",
    startAddress,
    MAX_ROWS_PER_RECORD,
    maxRecords,
  );
}

export function deleteRecord(storage: Storage, address: number, keptRowCount = 0): void {
  runQuery(
    storage,
    "DELETE FROM holdfast WHERE id >= ? AND id < ?",
    address + keptRowCount,
    address + MAX_ROWS_PER_RECORD,
  );
}

/** Never splits a surrogate pair, since SQLite stores UTF-8. */
function splitIntoRowTexts(text: string): string[] {
  const rowTexts: string[] = [];
  for (let start = 0; start < text.length;) {
    const splitsSurrogatePair = (text.codePointAt(start + MAX_ROW_TEXT_LENGTH - 1) ?? 0) > 0xffff;
    const end = start + MAX_ROW_TEXT_LENGTH - Number(splitsSurrogatePair);
    rowTexts.push(text.slice(start, end));
    start = end;
  }
  return rowTexts;
}
