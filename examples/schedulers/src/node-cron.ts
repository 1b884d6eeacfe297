import { hostname } from "node:os";
import { createCron, type Run } from "holdfast/cron";
import { schedule } from "node-cron";

const { REPORTS_URL = "" } = process.env;
const cron = createCron({ host: hostname() });

const everySecond = "* * * * * *";

// `date` is the scheduled time.
schedule(everySecond, async ({ date }) => {
  await cron.run({ job: "report", occurrence: date, schedule: everySecond }, report);
});

/** `signal` aborts if the lock is lost or the run takes too long, because another run may then start. */
async function report({ occurrence, signal }: Run): Promise<void> {
  const response = await fetch(REPORTS_URL, { method: "POST", body: occurrence, signal });
  if (!response.ok) throw new Error(`the report was rejected: ${response.status}`);
}
