import type { LockPageBody } from "../../../protocol/index.ts";
import { formatElapsed } from "./time-and-lock-labels.tsx";

/** If the last scan was at least this long ago, the list warns that locks may be missing. */
const STALE_AFTER_MS = 30_000;

export function StaleListNotice({ page: { complete = true, scannedAt, asOf } }: { page: LockPageBody }) {
  if (!complete)
    return (
      <p class="notice" data-tone="warn">
        This list is incomplete. Either the database is still being scanned for locks acquired directly with
        the SDK, or it has more than 50,000 locks. "Held by" also stops at 1,000 shared locks, and 1,000
        holders of each.
      </p>
    );
  if (scannedAt === undefined || asOf - scannedAt < STALE_AFTER_MS) return null;
  return (
    <p class="muted small">
      The database was last scanned {formatElapsed(scannedAt)} ago. Locks acquired directly with the SDK since
      then may be missing.
    </p>
  );
}
