// A monthly job with a second Cron Trigger that delivers the same occurrence again. The job uses `step`, so a failed or
// abandoned run resumes where it stopped.
//
// List both triggers in wrangler.jsonc: "crons": ["0 0 1 * *", "*/15 1-19 1 * *"].
import { createCron } from "holdfast/cron";
import { cloudflareCron, step } from "holdfast/cron/platforms";

const job = "billing";
const mainTrigger = "0 0 1 * *";
// If the job has a namespace, set it here, so that `look` finds the job's runs. If you pass a `store` to
// `cloudflareCron`, pass the same store to `createCron` in place of `env`.
const shared: { namespace?: string } = {};

const billing = cloudflareCron(
  job,
  async (run) => {
    // Keep this period shorter than the time your provider remembers an idempotency key.
    if (Date.now() - run.scheduledTime > 20 * 3_600_000)
      throw new Error(`It's too late to retry ${run.occurrence} safely. Check your provider before billing.`);
    const failures: unknown[] = [];
    for (const tenant of ["acme", "globex"])
      await step(run, `charge:${tenant}`, async ({ idempotencyKey, signal }) => {
        const request = {
          method: "POST",
          headers: { "idempotency-key": idempotencyKey },
          body: tenant,
          signal: AbortSignal.any([signal, AbortSignal.timeout(60_000)]),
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
    // Every trigger delivers the start of the month, so a charge has the same key whichever one fires.
    const month = new Date(new Date(controller.scheduledTime).toISOString().slice(0, 7));
    const isRecovery = controller.cron !== mainTrigger;
    // A month without a record may have been billed another way, such as by an earlier deployment.
    if (isRecovery && !(await createCron({ env, ...shared }).look(job, month)))
      throw new Error(`No run is recorded for ${month.toISOString()}. Check your provider before billing.`);
    await billing({ cron: "0 0 1 * *", scheduledTime: +month }, env, ctx);
  },
} satisfies ExportedHandler<object>;
