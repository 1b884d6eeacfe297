// A job that runs once a day, even on a day when its schedule changes, because the local date is its occurrence.
//
// A delivery that slips past midnight claims the next day, so take the date from the scheduled time if your scheduler
// provides it. Switch an existing job to dates before that day's run. Don't use a wrapper, `firedBy`, or a helper that
// sets it, such as `fromCloudflare`, because those give each schedule its own run.
import { createCron } from "holdfast/cron";

const cron = createCron();
const timeZone = "Europe/Berlin";

export function sendDigest(schedule: string) {
  const today = new Date().toLocaleDateString("sv-SE", { timeZone }); // Such as 2026-11-21
  return cron.run({ job: "digest", occurrence: today, schedule, timeZone }, async () => {
    // Send the emails here.
  });
}
