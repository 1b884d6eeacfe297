import { DAY_MS, HOUR_MS, MINUTE_MS } from "../../runs/limits-and-validation.ts";
import { deriveTriggerTime } from "./derive-scheduled-time.ts";
import type { Occurrence } from "./occurrence.ts";
import { type Schedule, timesBetween } from "./parse-schedule.ts";

// Handles calls that pass no time zone, although their scheduler may fire in a zone other than the default.
//
// If `0 9-17 * * *` fires in a zone that's an hour behind, the deliveries at 17:00 and 18:00 would both be attributed
// to 17:00, and the second would be skipped. So the second gets its own occurrence, named after 18:00. This is a
// heuristic: a real duplicate that arrives at 18:00 also runs.

/** Time zones differ by multiples of this. */
const ZONE_OFFSET_UNIT_MS = 15 * MINUTE_MS;
/** Two days of an every-minute schedule. */
const MAX_NEARBY_TIMES = 2 * 24 * 60;

/**
 * Returns a separate occurrence for a delivery that may have been fired in another time zone. Without one, the delivery
 * would be skipped as a duplicate of `latestScheduledAt`. The occurrence has no scheduled time, because in the default
 * zone, the job isn't due at that time.
 */
export function occurrenceInOtherZone(
  schedule: Schedule,
  nowMs: number,
  latestScheduledAt: number,
  skewMs: number | undefined,
): Occurrence | undefined {
  const triggerTime = deriveTriggerTime(schedule, nowMs, skewMs);
  if (triggerTime <= latestScheduledAt || !mayCollideInOtherZone(schedule, triggerTime, latestScheduledAt))
    return undefined;
  return { id: new Date(triggerTime).toISOString(), scheduledAt: undefined };
}

/**
 * Whether there's a time zone in which the schedule would fire at `triggerTime`, and in which the delivery before that
 * one would already have been attributed to `latestScheduledAt`.
 */
function mayCollideInOtherZone(schedule: Schedule, triggerTime: number, latestScheduledAt: number): boolean {
  const nearbyTimes = timesBetween(schedule, triggerTime - DAY_MS, triggerTime + DAY_MS, MAX_NEARBY_TIMES);
  return nearbyTimes.some((time, i) => {
    const previousTime = nearbyTimes[i - 1];
    const offsetMs = triggerTime - time;
    // A delivery that's exactly an hour early also counts. When the other zone's clocks go forward, an on-time delivery
    // appears an hour early and collides with the previous delivery.
    if (offsetMs === -HOUR_MS) return true;
    return (
      previousTime !== undefined &&
      offsetMs % ZONE_OFFSET_UNIT_MS === 0 &&
      previousTime + offsetMs >= latestScheduledAt
    );
  });
}
