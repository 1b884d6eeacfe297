import { DAY_MS, HOUR_MS, MINUTE_MS } from "../../../runs/limits-and-validation.ts";

const RATE_PATTERN = /^\s*rate\(\s*(\d+)\s*(minute|hour|day)s?\s*\)\s*$/;
const UNIT_MS: Readonly<Record<string, number>> = { minute: MINUTE_MS, hour: HOUR_MS, day: DAY_MS };

/**
 * Returns the time until a `rate(…)` schedule next fires, or `Infinity` for other schedules and for extra runs. A rate
 * has no fixed times, so the intervals are counted from the event's time.
 */
export function msUntilNextRateRun(schedule: string | undefined, scheduledAt: number | undefined): number {
  const [, unitCount, unit = ""] = RATE_PATTERN.exec(String(schedule).toLowerCase()) ?? [];
  const intervalMs = Number(unitCount) * (UNIT_MS[unit] ?? 0);
  if (!intervalMs || scheduledAt === undefined) return Number.POSITIVE_INFINITY;
  // An event can arrive early, or after later ones were due.
  return intervalMs - ((Date.now() - scheduledAt) % intervalMs);
}
