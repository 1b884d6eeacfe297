import { createCron } from "holdfast/cron";
import { fromVercel, requireDone, type VercelRun } from "holdfast/cron/platforms";

const cron = createCron();

export async function cleanUp(run: VercelRun) {
  const options = { schedule: "0 * * * *", whenRunning: "wait", waitMs: 60_000 } as const;
  // `fromVercel` names the job after the schedule and its Vercel namespace, such as `cleanup` or `tenant-a/cleanup`.
  // Don't override `job`, or tenants whose schedules share a name would share one run.
  const outcome = await cron.run({ ...fromVercel(run), ...options }, async () => {
    // Your work.
  });
  // If the work isn't done, this throws, and Vercel shows the run as failed.
  return requireDone(outcome);
}
