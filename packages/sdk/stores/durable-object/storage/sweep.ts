import { DAY_MS, HOUR_MS } from "../../../runs/check.ts";
import type { Storage } from "../platform.ts";
import { MAX_PARTS } from "./addresses.ts";
import { deleteRecord, listExpiries } from "./rows.ts";

// Commands ignore expired data, so the alarm only frees storage. It scans all rows because a read costs a thousandth of
// a write, and an expiration index would add writes to every command. Setting the alarm is also a write, so commands
// leave an existing alarm alone.

/** A sweep reads each row once. At four sweeps a day, the free plan's read quota covers a million rows. */
const MIN_PAUSE_MS = 6 * HOUR_MS;
/** Limits the pause, because new rows may expire long before those the last sweep saw. */
const MAX_PAUSE_MS = DAY_MS;
/** Commands are blocked while a batch is swept. */
const BATCH_RECORDS = 1000;

/** Schedules a sweep if none is pending. Call after a write. */
export async function ensureSweep(storage: Storage, now: number): Promise<void> {
  if ((await storage.getAlarm()) === null) await storage.setAlarm(now + MIN_PAUSE_MS);
}

/** Deletes expired records, and sets the alarm if others will expire later. */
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
    // Let commands run between batches. The alarm appears unset while it's running, so any command that writes in the
    // meantime will schedule the next sweep.
    await storage.sync();
  }
  if (Number.isFinite(firstExpiry))
    await storage.setAlarm(Math.min(Math.max(firstExpiry + 1, now + MIN_PAUSE_MS), now + MAX_PAUSE_MS));
}
