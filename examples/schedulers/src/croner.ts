import { hostname } from "node:os";
import { Cron } from "croner";
import { createCron, type Run } from "holdfast/cron";

const { REPORTS_URL = "" } = process.env;
const cron = createCron({ host: hostname() });

const everySecond = "* * * * * *";

// Croner does not pass the scheduled time, so it is derived from the schedule.
new Cron(everySecond, { catch: (error) => console.error(error) }, async () => {
  await cron.run({ job: "report", schedule: everySecond }, report);
});

/** The work. `signal` aborts if the lease is lost or the run takes too long, since another run may then begin. */
async function report({ occurrence, signal }: Run): Promise<void> {
  const answer = await fetch(REPORTS_URL, { method: "POST", body: occurrence, signal });
  if (!answer.ok) throw new Error(`the report was refused: ${answer.status}`);
}
