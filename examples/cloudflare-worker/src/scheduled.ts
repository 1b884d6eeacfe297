import type { Run } from "holdfast/cron";
import { cloudflareCron } from "holdfast/cron/platforms";

interface Env {
  readonly REPORTS_URL: string;
}

async function sendReport(env: Env, { occurrence }: Run) {
  const response = await fetch(env.REPORTS_URL, { method: "POST", body: occurrence });
  if (!response.ok) throw new Error(`the report was rejected: ${response.status}`);
}

export default {
  scheduled: cloudflareCron("report", (run, env: Env) => sendReport(env, run)),
} satisfies ExportedHandler<Env>;
