import { matchTime } from "./derive-time.ts";
import { parseSchedule, parseStored } from "./schedule.ts";

/**
 * Reads a schedule as a Cron Trigger's delivery does. V8 compiles croner's methods and each pattern at their first use.
 * If that happens while a Worker is loaded, it does not count against the 10 ms of CPU of its first delivery.
 */
export function warmUpSchedules(): void {
  const schedule = parseSchedule("*/30 3 * * *", { dialect: "cloudflare" });
  parseStored({ schedule: schedule.text, timeZone: schedule.timeZone });
  matchTime(schedule, Date.UTC(2026, 0, 1, 3, 30, 1));
}
