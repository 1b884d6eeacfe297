import { hostname } from "node:os";
import { Cron } from "croner";
import { createCron, type Run } from "holdfast/cron";

const { REPORTS_URL = "" } = process.env;
const cron = createCron({ host: hostname() });

const everySecond = "* * * * * *";

// Croner doesn't pass the scheduled time, so Holdfast derives it from the schedule.
new Cron(everySecond, { timezone: "UTC", catch: (error) => console.error(error) }, async () => {
  await cron.run({ job: "report", schedule: everySecond, timeZone: "UTC" }, report);
});

/** `signal` aborts if the lock is lost or the run takes too long, because another run may then start. */
async function report({ occurrence, signal }: Run): Promise<void> {
  const response = await fetch(REPORTS_URL, { method: "POST", body: occurrence, signal });
  if (!response.ok) throw new Error(`the report was rejected: ${response.status}`);
}
