// A monthly job with a second Cron Trigger that reruns its failed and abandoned occurrences of the last 20 hours. The
// job uses `step`, so a rerun resumes where it stopped.
//
// List both triggers in wrangler.jsonc: "crons": ["0 2 1 * *", "*/15 * * * *"].
import { createCron } from "holdfast/cron";
import { cloudflareCron, step } from "holdfast/cron/platforms";

const schedule = "0 2 1 * *";
const recoverySchedule = "*/15 * * * *";
// If the job has a namespace, set it here, so that `missed` looks where the job records its runs. If you pass a `store`
// to `cloudflareCron`, pass the same store to `createCron` in place of `env`.
const shared: { namespace?: string } = {};

const billing = cloudflareCron(
  "billing",
  async (run) => {
    const failures: unknown[] = [];
    for (const tenant of ["acme", "globex"])
      await step(run, `charge:${tenant}`, async ({ idempotencyKey, signal }) => {
        const request = {
          method: "POST",
          headers: { "idempotency-key": idempotencyKey },
          body: tenant,
          signal,
        };
        const { ok, status } = await fetch("https://payments.example.com/charges", request);
        if (!ok) throw new Error(`the charge was rejected: ${status}`);
      }).catch((error) => failures.push(error)); // One tenant's failure mustn't block the others.
    if (failures.length > 0) throw failures[0];
  },
  shared,
);

export default {
  async scheduled(controller, env, ctx) {
    if (controller.cron === schedule) return billing(controller, env, ctx);
    if (controller.cron !== recoverySchedule) throw new Error(`Unexpected trigger: ${controller.cron}`);
    // Keep this period shorter than the time your provider remembers an idempotency key, and at most 1,000 scheduled
    // times long.
    const since = new Date(Date.now() - 20 * 3_600_000);
    const cron = createCron({ env, ...shared });
    const missed = await cron.missed("billing", {
      schedule,
      dialect: "cloudflare",
      since,
      graceMs: 5 * 60_000,
    });
    const errors: unknown[] = [];
    for (const { occurrence, scheduledAt } of missed) {
      // Only resume an occurrence that started. Another may have been billed under an earlier schedule, or manually.
      if (await cron.look("billing", occurrence))
        await billing({ cron: schedule, scheduledTime: +scheduledAt }, env, ctx).catch((error) =>
          errors.push(error),
        );
      else
        errors.push(
          new Error(`No run is recorded for ${occurrence}. Check the job's history before you start one.`),
        );
    }
    if (errors.length > 0) throw errors[0];
  },
} satisfies ExportedHandler<object>;
