// Forces a rerun of one occurrence of a `cloudflareCron` job. Call it only from an admin-only route, and use the same
// job name, store, namespace, and options as `cloudflareCron`.
//
// `work` must await everything that it starts. Never pass a `scheduled` handler, because only `cloudflareCron` awaits the
// handler's `ctx.waitUntil` promises.
import { createCron, type Run } from "holdfast/cron";
import { answerFor } from "holdfast/cron/platforms";

export async function rerun(
  occurrence: string,
  work: (run: Run) => Promise<void>,
  env: object,
  ctx: ExecutionContext,
) {
  const cron = createCron({ env, waitUntil: (promise) => ctx.waitUntil(promise) });
  return answerFor(await cron.run({ job: "report", occurrence, force: true }, work));
}
