import { cloudflareCron } from "holdfast/cron/platforms";

interface Env {
  readonly REPORTS_URL: string;
}

async function scheduled(controller: ScheduledController, env: Env, ctx: ExecutionContext) {
  ctx.waitUntil(sendReport(env, new Date(controller.scheduledTime)));
}

async function sendReport(env: Env, time: Date) {
  const answer = await fetch(env.REPORTS_URL, { method: "POST", body: time.toISOString() });
  if (!answer.ok) throw new Error(`the report was refused: ${answer.status}`);
}

export default { scheduled: cloudflareCron("report", scheduled) } satisfies ExportedHandler<Env>;
