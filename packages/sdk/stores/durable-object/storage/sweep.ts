import { DAY_MS, HOUR_MS } from "../../../runs/check.ts";
import type { Storage } from "../platform.ts";
import { deleteExpired, listAddresses } from "./rows.ts";

// Commands ignore what has expired, so the alarm only frees storage. It reads all rows: a row that is read costs a
// thousandth of one that is written, and an index by time would add writes to every command. Setting the alarm is a
// write too, so commands leave one that is set as it is.

const MIN_PAUSE_MS = HOUR_MS;
/** Rows that are written during a pause may expire long before those that the sweep has seen. */
const MAX_PAUSE_MS = DAY_MS;
/** Commands wait while this many rows are swept. */
const BATCH_ROWS = 2000;
const END = Number.MAX_SAFE_INTEGER;

/** Call this after a write. */
export async function ensureSweep(storage: Storage, now: number): Promise<void> {
  if ((await storage.getAlarm()) === null) await storage.setAlarm(now + MIN_PAUSE_MS);
}

/** Deletes the records that have expired, and sets the alarm if others will. */
export async function sweep(storage: Storage, now: number): Promise<void> {
  let firstExpiry = Number.POSITIVE_INFINITY;
  for (let start = 0; start < END; ) {
    const end = listAddresses(storage, start, END, BATCH_ROWS).next ?? END;
    firstExpiry = Math.min(firstExpiry, deleteExpired(storage, start, end, now));
    // Lets commands run. One that writes sets the alarm, since a running alarm counts as none.
    await storage.sync();
    start = end;
  }
  if (Number.isFinite(firstExpiry))
    await storage.setAlarm(Math.min(Math.max(firstExpiry + 1, now + MIN_PAUSE_MS), now + MAX_PAUSE_MS));
}
