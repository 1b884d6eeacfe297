// A monthly job with a second Cron Trigger that delivers the same occurrence again. The job uses `step`, so a failed or
// abandoned run resumes where it stopped.
//
// List both triggers in wrangler.jsonc: "crons": ["0 0 1 * *", "*/15 1-19 1 * *"].
import { createCron, type StepRun } from "holdfast/cron";
import { cloudflareCron, step } from "holdfast/cron/platforms";

const job = "billing";
const mainTrigger = "0 0 1 * *";
// If the job has a namespace, set it here, so that `look` finds the job's runs. If you pass a `store` to
// `cloudflareCron`, pass the same store to `createCron` in place of `env`.
const shared: { namespace?: string } = {};

const CHARGES_URL = "https://payments.example.com/charges";

async function charge(tenant: string, { attempt, idempotencyKey, signal: stepSignal }: StepRun) {
  const signal = AbortSignal.any([stepSignal, AbortSignal.timeout(60_000)]);
  // An earlier attempt may have charged the card, and the provider may have forgotten its key since then.
  if (attempt > 1) {
    const { ok, status } = await fetch(`${CHARGES_URL}?reference=${idempotencyKey}`, { signal });
    if (ok) return "charged";
    if (status !== 404) throw new Error(`the charge couldn't be looked up: ${status}`);
  }
  const headers = { "idempotency-key": idempotencyKey };
  const body = JSON.stringify({ tenant, reference: idempotencyKey });
  const { ok, status } = await fetch(CHARGES_URL, { method: "POST", headers, body, signal });
  if (ok) return "charged";
  // A declined card is a final answer, so it's a result.
  if (status === 402) return "declined";
  throw new Error(`the charge failed: ${status}`);
}

const billing = cloudflareCron(
  job,
  async (run) => {
    // One tenant's error mustn't block the others. The run still fails, so the next trigger retries that tenant.
    for (const tenant of ["acme", "globex"])
      await step(run, `charge:${tenant}`, (stepRun) => charge(tenant, stepRun)).catch(console.error);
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
