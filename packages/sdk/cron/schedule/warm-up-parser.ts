import { matchScheduledTime } from "./derive-scheduled-time.ts";
import { parseSchedule, parseStoredSchedule } from "./parse-schedule.ts";

/**
 * Parses a schedule the way a Cron Trigger invocation does. V8 compiles croner's methods and each pattern on first use.
 * Doing that at Worker startup keeps it out of the first invocation's 10 ms CPU budget.
 */
export function warmUpScheduleParser(): void {
  const schedule = parseSchedule("*/30 3 * * *", { dialect: "cloudflare" });
  parseStoredSchedule({ schedule: schedule.text, timeZone: schedule.timeZone });
  matchScheduledTime(schedule, Date.UTC(2026, 0, 1, 3, 30, 1));
}
