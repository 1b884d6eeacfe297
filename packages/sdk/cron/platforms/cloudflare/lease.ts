import { MINUTE_MS } from "../../../runs/check.ts";
import { parseSchedule } from "../../schedule/schedule.ts";
import type { CloudflareTrigger } from "./occurrence.ts";

// A crashed run blocks its job until its lease ends, so the lease should be short. But each renewal is a subrequest,
// of which the free plan allows 50, so it should be no shorter than the job's schedule needs.

/** Cloudflare ends a trigger after this time. */
export const TRIGGER_LIMIT_MS = 15 * MINUTE_MS;
/** The most subrequests with which a delivery waits for another run. */
export const MAX_WAIT_REQUESTS = 9;

/** A run of 15 minutes renews this 9 times. */
const MAX_TTL_MS = 5 * MINUTE_MS;
const MIN_TTL_MS = 30_000;
/** The lease of a crashed run then delays the next run or two. Every minute, that is 90 s and two renewals a minute. */
const INTERVALS_PER_TTL = 1.5;

/** Returns the default of `ttlMs` for a trigger. */
export function chooseTtlMs(trigger: CloudflareTrigger, lockAtMostForMs = TRIGGER_LIMIT_MS): number {
  const wantedMs = Math.min(INTERVALS_PER_TTL * untilNextMs(trigger), lockAtMostForMs / 3, MAX_TTL_MS);
  return Math.min(Math.max(Math.ceil(wantedMs), MIN_TTL_MS), lockAtMostForMs);
}

function untilNextMs({ cron, scheduledTime }: CloudflareTrigger): number {
  const next = cron ? parseSchedule(cron, { dialect: "cloudflare" }).after(scheduledTime) : undefined;
  return next === undefined
    ? Number.POSITIVE_INFINITY
    : Math.ceil((next - scheduledTime) / MINUTE_MS) * MINUTE_MS;
}
