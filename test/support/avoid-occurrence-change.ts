import { setTimeout as sleep } from "node:timers/promises";

const MINUTE_MS = 60_000;
const LATEST_START_MS = 45_000;

/**
 * Waits, if necessary, so that a cron job's deliveries in the next 10 seconds all belong to the same occurrence. With a
 * daily, hourly, or every-minute schedule, the occurrence only changes in the last 5 seconds of a minute.
 */
export async function avoidOccurrenceChange(): Promise<void> {
  const elapsedMs = Date.now() % MINUTE_MS;
  if (elapsedMs >= LATEST_START_MS) await sleep(MINUTE_MS - elapsedMs + 100);
}
