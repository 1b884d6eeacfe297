import { MINUTE_MS } from "../../../runs/limits-and-validation.ts";
import { parseSchedule } from "../../schedule/parse-schedule.ts";
import type { CloudflareTrigger } from "./identify-occurrence.ts";

// A crashed run blocks its job until the lease expires, so the lease should be short. But each renewal uses one of the
// free plan's 50 subrequests, so it should be no shorter than the schedule requires.

/** Cloudflare's time limit for a trigger. */
export const TRIGGER_TIME_LIMIT_MS = 15 * MINUTE_MS;

/** A 15-minute run renews this lease 9 times. */
const MAX_TTL_MS = 5 * MINUTE_MS;
const MIN_TTL_MS = 30_000;
/**
 * At this ratio, a crashed run delays the next run or two. An every-minute job gets a 90 s TTL and two renewals per
 * minute.
 */
const SCHEDULE_INTERVALS_PER_TTL = 1.5;

export function chooseTtlMs(trigger: CloudflareTrigger, lockAtMostForMs = TRIGGER_TIME_LIMIT_MS): number {
  const preferredTtlMs = Math.min(
    SCHEDULE_INTERVALS_PER_TTL * nextTriggerIntervalMs(trigger),
    lockAtMostForMs / 3,
    MAX_TTL_MS,
  );
  return Math.min(Math.max(Math.ceil(preferredTtlMs), MIN_TTL_MS), lockAtMostForMs);
}

function nextTriggerIntervalMs({ cron, scheduledTime }: CloudflareTrigger): number {
  const nextScheduledAt = cron
    ? parseSchedule(cron, { dialect: "cloudflare" }).after(scheduledTime)
    : undefined;
  return nextScheduledAt === undefined
    ? Number.POSITIVE_INFINITY
    : Math.ceil((nextScheduledAt - scheduledTime) / MINUTE_MS) * MINUTE_MS;
}
