import { DAY_MS, HOUR_MS } from "../../../runs/limits-and-validation.ts";
import type { Storage } from "../cloudflare-types.ts";
import { MAX_ROWS_PER_RECORD } from "./record-row-ids.ts";
import { deleteRecord, listExpiries } from "./sql-queries.ts";

// An alarm periodically deletes expired records. This only frees storage, because commands already ignore expired data.
//
// Each sweep scans all rows instead of using an expiration index. An index would add writes to every command, and a
// write costs a thousand times as much as a read. Setting the alarm is also a write, so commands leave an existing
// alarm alone.

/**
 * The minimum time between sweeps. A sweep reads each row once, so at four sweeps a day, the free plan's read quota
 * covers a million rows.
 */
const MIN_SWEEP_INTERVAL_MS = 6 * HOUR_MS;
/** The maximum time between sweeps. Rows written after a sweep may expire long before any row that the sweep saw. */
const MAX_SWEEP_INTERVAL_MS = DAY_MS;
/** Commands are blocked while a batch is swept. */
const BATCH_SIZE = 1000;

/** Call after a write. */
export async function ensureSweepScheduled(storage: Storage, now: number): Promise<void> {
  if ((await storage.getAlarm()) === null) await storage.setAlarm(now + MIN_SWEEP_INTERVAL_MS);
}

export async function sweepExpiredRecords(storage: Storage, now: number): Promise<void> {
  let earliestExpiry = Number.POSITIVE_INFINITY;
  for (let nextAddress = 0, hasMoreRecords = true; hasMoreRecords;) {
    const recordExpiries = listExpiries(storage, nextAddress, BATCH_SIZE);
    for (const { address, keptUntil } of recordExpiries) {
      if (keptUntil !== null && keptUntil < now) deleteRecord(storage, address);
      else earliestExpiry = Math.min(earliestExpiry, keptUntil ?? earliestExpiry);
      nextAddress = address + MAX_ROWS_PER_RECORD;
    }
    hasMoreRecords = recordExpiries.length === BATCH_SIZE;
    // Let commands run between batches. While the alarm handler is running, `getAlarm()` reports no alarm, so any
    // command that writes in the meantime will schedule the next sweep.
    await storage.sync();
  }
  if (Number.isFinite(earliestExpiry))
    await storage.setAlarm(
      Math.min(Math.max(earliestExpiry + 1, now + MIN_SWEEP_INTERVAL_MS), now + MAX_SWEEP_INTERVAL_MS),
    );
}
