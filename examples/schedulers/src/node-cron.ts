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

/** The work. `signal` aborts if the lease is lost or the run takes too long, since another run may then begin. */
async function report({ occurrence, signal }: Run): Promise<void> {
  const answer = await fetch(REPORTS_URL, { method: "POST", body: occurrence, signal });
  if (!answer.ok) throw new Error(`the report was refused: ${answer.status}`);
}
