import { createCron, type Run } from "holdfast/cron";
import { fromDeno, requireDone } from "holdfast/cron/platforms";

const { REPORTS_URL = "" } = Deno.env.toObject();
const cron = createCron({ host: "deno" });

const schedule = "* * * * *";

// Deno Deploy triggers this once per branch. With `deno run`, every process triggers it.
Deno.cron("report", schedule, async () => {
  const options = { overlap: "queue", whenRunning: "wait", ttlMs: 10_000 } as const;
  requireDone(await cron.run({ ...fromDeno("report", schedule), ...options }, report));
});

/**
 * `signal` aborts if the lease is lost or the run times out, because another run may then start.
 *
 * The job's short `ttlMs` covers only five seconds of work that blocks the thread. If you call `once` here, pass the
 * job's `ttlMs` as both its `ttlMs` and `waitMs`. Otherwise, a run that takes over after a crash can time out waiting
 * for the interrupted call.
 */
async function report({ occurrence, signal }: Run): Promise<void> {
  const response = await fetch(REPORTS_URL, { method: "POST", body: occurrence, signal });
  if (!response.ok) throw new Error(`the report service returned ${response.status}`);
}
