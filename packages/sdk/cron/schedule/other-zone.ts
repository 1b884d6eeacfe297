import { DAY_MS, HOUR_MS, MINUTE_MS } from "../../runs/check.ts";
import { deriveFiring } from "./derive-time.ts";
import type { Occurrence } from "./occurrence.ts";
import { type Schedule, timesBetween } from "./schedule.ts";

// Only for calls that name no time zone, which have relied on this since earlier releases. Their scheduler may fire in
// another zone than the default one. With `0 9-17 * * *` fired an hour late, the deliveries of 17:00 and of 18:00 would
// both count for 17:00, so the second delivery is named after its own time. This is a guess: a duplicate at 18:00 runs too.

/** Time zones differ by multiples of this. */
const ZONE_STEP_MS = 15 * MINUTE_MS;
/** Two days of a schedule that has every minute. */
const MAX_NEARBY_TIMES = 2 * 24 * 60;

/**
 * Returns an occurrence for a delivery that would be lost if it counted for the scheduled time `latest`. That occurrence
 * has no scheduled time, since the schedule does not fire at that time.
 */
export function occurrenceInOtherZone(
  schedule: Schedule,
  nowMs: number,
  latest: number,
  skewMs: number | undefined,
): Occurrence | undefined {
  const firing = deriveFiring(schedule, nowMs, skewMs);
  if (firing <= latest || !mayFollowOtherFiring(schedule, firing, latest)) return undefined;
  return { id: new Date(firing).toISOString(), scheduledAt: undefined };
}

/**
 * Whether a scheduler in some time zone would fire at `firing`, and its previous delivery would already have counted for
 * the scheduled time `latest`.
 */
function mayFollowOtherFiring(schedule: Schedule, firing: number, latest: number): boolean {
  const nearby = timesBetween(schedule, firing - DAY_MS, firing + DAY_MS, MAX_NEARBY_TIMES);
  return nearby.some((time, i) => {
    const previous = nearby[i - 1];
    const offsetMs = firing - time;
    // When clocks in the other zone go forward, a punctual firing becomes an hour early, and lands on the previous one.
    if (offsetMs === -HOUR_MS) return true;
    return previous !== undefined && offsetMs % ZONE_STEP_MS === 0 && previous + offsetMs >= latest;
  });
}
