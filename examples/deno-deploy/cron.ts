import { createCron, type Run } from "holdfast/cron";
import { fromDeno, requireDone } from "holdfast/cron/platforms";

const { REPORTS_URL = "" } = Deno.env.toObject();
const cron = createCron({ host: "deno" });

const schedule = "* * * * *";

// Deno Deploy fires once for all regions, but also for each branch; `deno run` fires in each process.
Deno.cron("report", schedule, async () => {
  const terms = { overlap: "queue", whenRunning: "wait", ttlMs: 10_000 } as const;
  requireDone(await cron.run({ ...fromDeno("report", schedule), ...terms }, report));
});

/** The work. `signal` aborts if the lease is lost or the run takes too long, since another run may then begin. */
async function report({ occurrence, signal }: Run): Promise<void> {
  const answer = await fetch(REPORTS_URL, { method: "POST", body: occurrence, signal });
  if (!answer.ok) throw new Error(`the report was refused: ${answer.status}`);
}
