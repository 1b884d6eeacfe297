// One job with two schedules. When they coincide, both run, one after the other.
import { createCron } from "holdfast/cron";

const cron = createCron();

// Each trigger passes its own expression: "0 2 * * *" or "0 2 * * MON".
export function report(firedBy: string) {
  return cron.run({ job: "report", firedBy, timeZone: "UTC" }, async () => {
    // Send the report here.
  });
}
