import { DAY_MS, HOUR_MS } from "../../../runs/check.ts";
import type { Storage } from "../platform.ts";
import { MAX_PARTS } from "./addresses.ts";
import { deleteRecord, listExpiries } from "./rows.ts";

// Commands ignore what has expired, so the alarm only frees storage. It reads all rows: a row that is read costs a
// thousandth of one that is written, and an index by time would add writes to every command. Setting the alarm is a
// write too, so commands leave one that is set as it is.

/** A sweep reads each row once. With four sweeps a day, the reads of the free plan are enough for a million rows. */
const MIN_PAUSE_MS = 6 * HOUR_MS;
/** Rows that are written during a pause may expire long before those that the sweep has seen. */
const MAX_PAUSE_MS = DAY_MS;
/** Commands wait while this many records are swept. */
const BATCH_RECORDS = 1000;

/** Call this after a write. */
export async function ensureSweep(storage: Storage, now: number): Promise<void> {
  if ((await storage.getAlarm()) === null) await storage.setAlarm(now + MIN_PAUSE_MS);
}

/** Deletes the records that have expired, and sets the alarm if others will. */
export async function sweep(storage: Storage, now: number): Promise<void> {
  let firstExpiry = Number.POSITIVE_INFINITY;
  for (let start = 0, hasMore = true; hasMore; ) {
    const records = listExpiries(storage, start, BATCH_RECORDS);
    for (const { address, keptUntil } of records) {
      if (keptUntil !== null && keptUntil < now) deleteRecord(storage, address);
      else firstExpiry = Math.min(firstExpiry, keptUntil ?? firstExpiry);
      start = address + MAX_PARTS;
    }
    hasMore = records.length === BATCH_RECORDS;
    // Lets commands run. One that writes sets the alarm, since a running alarm counts as none.
    await storage.sync();
  }
  if (Number.isFinite(firstExpiry))
    await storage.setAlarm(Math.min(Math.max(firstExpiry + 1, now + MIN_PAUSE_MS), now + MAX_PAUSE_MS));
}
